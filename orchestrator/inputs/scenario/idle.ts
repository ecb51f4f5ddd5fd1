/** Checks `load.idle`: that the times lie in the load, and that nothing is judged which they would spoil. */
import { formatDuration } from '../../model/duration.ts';
import type { Problem } from '../../model/problems.ts';
import type { CheckInput } from './check_input.ts';

export function* idleProblems({ scenario, source, at }: CheckInput): Iterable<Problem> {
  const { idle = [], clients, durationMs } = scenario.load;
  if (idle.length === 0) return;
  const refusal = (message: string) => at.problemOfName(['load', 'idle'], message);
  if (!scenario.ignores?.includes('objective'))
    yield refusal('objectives and alerts on rates cannot be judged while the clients are idle: add `judge: safety`');
  if (clients === undefined)
    yield refusal('only the clients of a closed loop can be idle: give the load `concurrency` and `duration`');
  else if (source.load.segment !== undefined)
    yield refusal('a load with `idle` has one k6 process: leave `segment` out');
  if (clients === undefined) return;
  let lastEndMs = 0;
  for (const [index, { atMs, forMs }] of idle.entries()) {
    const problem = (field: string, message: string) => at.problem(['load', 'idle', index, field], message);
    if (forMs === 0) yield problem('for', 'an idle time of no length: expected more than 0s');
    else if (atMs < lastEndMs)
      yield problem('at', `the idle time before this one lasts until ${formatDuration(lastEndMs)}: begin later`);
    else if (atMs + forMs > durationMs)
      yield problem('for', `this idle time ends after the load, which lasts ${formatDuration(durationMs)}: shorten it`);
    lastEndMs = atMs + forMs;
  }
  if (idle.reduce((sum, { forMs }) => sum + forMs, 0) === durationMs)
    yield refusal('the clients would be idle for the whole load: shorten `idle`');
}
