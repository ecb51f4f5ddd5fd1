/** Checks that the events for which faults wait can happen in the system. */
import { messageOf } from '../../../basics/message_of.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { LEADER } from '../../model/bridge.ts';
import type { FaultEvent } from '../../model/fault_events.ts';
import type { Problem } from '../../model/problems.ts';
import type { CheckInput } from './check_input.ts';

export function* eventProblems({ scenario, manifest, at }: CheckInput): Iterable<Problem> {
  for (const [index, { when, withinMs, calmMs, untilMs, atMs, repeat }] of scenario.faults.entries()) {
    const mistake = when && eventMistake(when.event, manifest);
    if (mistake !== undefined) yield at.problem(['faults', index, 'when'], mistake);
    if (calmMs !== undefined && repeat !== undefined)
      yield at.problemOfName(
        ['faults', index, 'calm'],
        '`calm` is for a fault that is injected once: it cannot be used with `every`, or after a repeating fault',
      );
    if (untilMs !== undefined && calmMs === undefined)
      yield at.problemOfName(
        ['faults', index, 'until'],
        '`until` needs `calm`: it limits how long the fault waits for its turn',
      );
    else if (untilMs !== undefined && untilMs <= atMs + calmMs!)
      yield at.problem(
        ['faults', index, 'until'],
        '`until` leaves no time for `calm` after `at`: expected a later time',
      );
    if (withinMs === 0) yield at.problem(['faults', index, 'within'], '`within` is 0s: expected more');
  }
}

function eventMistake(event: FaultEvent, { name, roles = {} }: CheckInput['manifest']): string | undefined {
  if (event.type === 'ready') return undefined;
  if (event.type === 'log') return patternMistake(event.pattern);
  const known = [...new Set([...Object.keys(roles), ...(LEADER in roles ? ['follower'] : [])])];
  if (known.length === 0)
    return `${name} has no roles: give its manifest \`roles\`, or wait for \`ready\` or a \`log\` line`;
  if (event.type === 'role_change' || known.includes(event.role)) return undefined;
  return `unknown role "${event.role}": expected ${known.join(', ')}${suggestion(event.role, known)}`;
}

function patternMistake(pattern: string): string | undefined {
  try {
    new RegExp(pattern);
    return undefined;
  } catch (error) {
    return `\`log\` is not a valid regular expression (${messageOf(error).split(': ').at(-1)}): put \\ before a character such as ( or [`;
  }
}
