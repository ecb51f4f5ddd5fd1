/** Checks scenarios with `judge: recovery`, which compare how clients are served before and after one fault. */

import { CALM_MS } from '../../model/clients.ts';
import type { Problem } from '../../model/problems.ts';
import { durationLiteral } from '../../model/units.ts';
import type { CheckInput } from './check_input.ts';

export function* recoveryProblems({ source, scenario, at }: CheckInput): Iterable<Problem> {
  const { judge, faults, objectives, load } = scenario;
  if (judge !== 'recovery') {
    if (source.may_go_unnoticed) yield at.problemOfName(['may_go_unnoticed'], 'this field needs `judge: recovery`');
    return;
  }
  const needs = (what: string) => at.problem(['judge'], `\`judge: recovery\` needs ${what}`);
  const [fault] = faults;
  if (source.version === 1) yield needs('`version: 2`');
  if (scenario.simulator || load.segmentMs || load.ofPeak || load.closed)
    yield needs('one k6 that runs for a time: leave out `simulator`, `segment`, `of_peak` and `count`');
  if (fault === undefined || faults.length > 1 || fault.repeat || fault.isPermanent)
    yield needs('exactly one fault, which is injected once and healed');
  else if (objectives.recovery?.unit !== 'seconds') yield needs('the objective `recovery`, such as 30s');
  else {
    const leastMs = fault.atMs + fault.healAfterMs + objectives.recovery.value * 1000 + CALM_MS;
    if (load.durationMs < leastMs)
      yield needs(`a load of ${durationLiteral(leastMs)}; it ends sooner if the clients are served again`);
  }
}
