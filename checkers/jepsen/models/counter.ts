/** Jepsen's `counter`: each read lies between the least and the most that the counter can have held while it ran. */
import {
  type Answer,
  byKey,
  type Case,
  describeCaller,
  keyPrefix,
  type ModelInput,
  noteOn,
  summarizeCases,
  valueError,
} from '../model.ts';
import type { Call } from '../reading/calls.ts';
import type { Value } from '../reading/value.ts';

export function checkCounter({ calls, unit }: ModelInput): Answer {
  const judged = calls.filter((call) => (call.f === 'add' ? call.outcome !== 'fail' : call.result !== null));
  const cases = [...byKey(judged).values()].flatMap((ofCounter) => impossibleReads(ofCounter, unit));
  const leftOut = calls.length - judged.length;
  return {
    findings: summarizeCases('impossible-read', cases, 'read is not possible', 'reads are not possible'),
    notes: [
      ...(judged.some(({ f }) => f === 'read') ? [] : ['the counter was never read, so nothing could be wrong']),
      ...noteOn(leftOut, 'failed or unanswered operation is left out', 'failed or unanswered operations are left out'),
    ],
  };
}

/** Sums of the amounts that were added, and of those that were subtracted. */
interface Sums {
  up: bigint;
  down: bigint;
}

/** An add counts for certain once it is acknowledged before the read begins, and possibly if it begins before the read ends. */
function impossibleReads(calls: readonly Call[], unit: ModelInput['unit']): Case[] {
  const moments = calls
    .flatMap((call) => [
      { call, at: call.start, isEnd: false },
      ...(call.outcome === 'ok' ? [{ call, at: call.end, isEnd: true }] : []),
    ])
    .sort((a, b) => a.at - b.at);
  const begun: Sums = { up: 0n, down: 0n };
  const acknowledged: Sums = { up: 0n, down: 0n };
  const certain = new Map<Call, Sums>();
  const cases: Case[] = [];
  for (const { call, isEnd } of moments) {
    if (call.f === 'add') add(isEnd ? acknowledged : begun, toInteger(call, call.argument));
    else if (!isEnd) certain.set(call, { ...acknowledged });
    else {
      const { up, down } = certain.get(call)!;
      certain.delete(call);
      const [least, most, read] = [up + begun.down, begun.up + down, toInteger(call, call.result)];
      if (read >= least && read <= most) continue;
      const range = least === most ? `${least}` : `${least} to ${most}`;
      const describe = () =>
        `${keyPrefix(call.key)}${describeCaller(call, unit)} read ${read}, but the counter held ${range}`;
      cases.push({ calls: [call], describe });
    }
  }
  return cases;
}

function add(sums: Sums, amount: bigint): void {
  if (amount > 0n) sums.up += amount;
  else sums.down += amount;
}

export function toInteger(call: Call, value: Value): bigint {
  if (typeof value === 'number' ? Number.isInteger(value) : typeof value === 'string' && /^-?\d+$/.test(value))
    return BigInt(value as number | string);
  throw valueError(call, value, 'a whole number');
}
