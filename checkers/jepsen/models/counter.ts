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
import { SyntaxProblem } from '../reading/edn.ts';
import type { Value } from '../reading/value.ts';
import type { Settings } from '../settings.ts';

export function checkCounter({ calls, unit, settings }: ModelInput): Answer {
  const judged = calls.filter((call) => (call.f === 'add' ? call.outcome !== 'fail' : call.result !== null));
  const given = initialSum(settings);
  let doubt: string | undefined;
  const hints: string[] = [];
  const cases = [...byKey(judged)].flatMap(([key, ofCounter]) => {
    const initial = given ?? sumBeforeAdds(ofCounter);
    if (given === undefined && initial !== 0n)
      doubt ??= `${keyPrefix(key)}the counter held ${initial} before any add: pass --initial ${initial} if it began with that, or --initial 0`;
    const reads = boundedReads(ofCounter, initial);
    const fitting = initial + surplusOf(reads);
    if (given === undefined && fitting !== initial)
      hints.push(
        `${keyPrefix(key)}every read fits if the counter began with ${fitting}: if it did, pass --initial ${fitting}`,
      );
    return reads.filter(({ read, least, most }) => read < least || read > most).map((each) => toCase(each, unit));
  });
  const leftOut = calls.length - judged.length;
  return {
    findings: summarizeCases('impossible-read', cases, 'read is not possible', 'reads are not possible'),
    doubt,
    notes: [
      ...hints.slice(0, 1),
      ...(judged.some(({ f }) => f === 'read') ? [] : ['the counter was never read, so nothing could be wrong']),
      ...noteOn(leftOut, 'failed or unanswered operation is left out', 'failed or unanswered operations are left out'),
    ],
  };
}

/** @throws SyntaxProblem if `--initial` is no whole number */
export function initialSum({ initial }: Settings): bigint | undefined {
  if (initial === undefined || initial === 'nil') return undefined;
  if (/^-?\d+$/.test(initial)) return BigInt(initial);
  throw new SyntaxProblem(`a counter cannot begin with ${initial}: give a whole number as --initial`, 1);
}

/** Returns what was read before the first add began, or 0 without such a read. */
function sumBeforeAdds(calls: readonly Call[]): bigint {
  const firstAdd = calls.find(({ f }) => f === 'add')?.start ?? Number.POSITIVE_INFINITY;
  const read = calls.find(({ f, end }) => f === 'read' && end < firstAdd);
  return read === undefined ? 0n : toInteger(read, read.result);
}

/** Sums of the amounts that were added, and of those that were subtracted. */
interface Sums {
  up: bigint;
  down: bigint;
}

/** A read, and what the counter can have held meanwhile. */
interface Bounded {
  readonly call: Call;
  readonly read: bigint;
  readonly least: bigint;
  readonly most: bigint;
}

/** Returns the least amount which, added to the first value, makes every read possible; 0 if there is none. */
function surplusOf(reads: readonly Bounded[]): bigint {
  let surplus = 0n;
  for (const { read, most } of reads) if (read > most + surplus) surplus = read - most;
  return reads.every(({ read, least }) => read >= least + surplus) ? surplus : 0n;
}

function toCase({ call, read, least, most }: Bounded, unit: ModelInput['unit']): Case {
  const range = least === most ? `${least}` : `${least} to ${most}`;
  const describe = () =>
    `${keyPrefix(call.key)}${describeCaller(call, unit)} read ${read}, but the counter held ${range}`;
  return { calls: [call], describe };
}

/** An add counts for certain once it is acknowledged before the read begins, and possibly if it begins before the read ends. */
function boundedReads(calls: readonly Call[], initial: bigint): Bounded[] {
  const moments = calls
    .flatMap((call) => [
      { call, at: call.start, isEnd: false },
      ...(call.outcome === 'ok' ? [{ call, at: call.end, isEnd: true }] : []),
    ])
    .sort((a, b) => a.at - b.at);
  const begun: Sums = { up: initial, down: 0n };
  const acknowledged: Sums = { up: initial, down: 0n };
  const certain = new Map<Call, Sums>();
  const reads: Bounded[] = [];
  for (const { call, isEnd } of moments) {
    if (call.f === 'add') add(isEnd ? acknowledged : begun, toInteger(call, call.argument));
    else if (!isEnd) certain.set(call, { ...acknowledged });
    else {
      const { up, down } = certain.get(call)!;
      certain.delete(call);
      reads.push({ call, read: toInteger(call, call.result), least: up + begun.down, most: begun.up + down });
    }
  }
  return reads;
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
