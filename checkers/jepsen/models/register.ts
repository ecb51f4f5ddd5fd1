/** Knossos' registers and its mutex: the operations must have one order that agrees with their times. */
import { counted } from '../../../basics/counted.ts';
import { checkLinearizability, checkLinearizabilityAtOnce } from '../../algorithms/linearizability.ts';
import { type History, HistoryBuilder } from '../../history/history.ts';
import type { LinearizabilityResult, Operation, Violation } from '../../types/findings.ts';
import {
  type Answer,
  byKey,
  describeCaller,
  keyPrefix,
  linesOf,
  type ModelFinding,
  type ModelInput,
  noteOn,
  placeOf,
  valueError,
  writtenBy,
} from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { isPair, shownValue, textOf, type Value } from '../reading/value.ts';
import { DEFAULTS } from '../settings.ts';
import { firstValuesOf, newValueOf } from './first_values.ts';

const NIL = 'nil';
const FREE = ':free';
const HELD = ':held';
/** The `node` of the write that gives a register its first value. That of any other operation is the number of its call. */
const INITIAL = -1;
const BEFORE_ALL = -2;

/** Returns the first value of the register with a key, in EDN. */
type Initial = (key: string) => string;

/** Without `--initial` a register begins empty. A violation then counts only if no other first value explains it. */
export async function checkRegister(input: ModelInput): Promise<Answer> {
  const { initial, run } = input.settings;
  const deadline = performance.now() + input.limits.timeLimitMs;
  const { answer, mayBeWrong } = await check(input, () => initial ?? DEFAULTS.initial);
  if (initial !== undefined || run !== undefined || answer.findings.length === 0) return answer;
  const isModelGiven = input.settings.model !== undefined;
  const suspects = byKey(input.calls.filter(({ key }) => mayBeWrong(key)));
  const lenient = (await withFirstValues(input, suspects, isModelGiven, deadline)) ?? answer;
  if (!isModelGiven || lenient.findings.length === 0) return lenient;
  // The model begins empty, as in Knossos, but its user may not have thought of that.
  const doubt = (await withFirstValues(input, suspects, false, deadline))?.doubt;
  return doubt === undefined ? lenient : { ...lenient, notes: [doubt, ...lenient.notes] };
}

/**
 * Judges the registers with the first values that suit them best. Resolves with undefined if those are all nil.
 * @param suspects the calls of each register that may be wrong if it begins empty
 */
async function withFirstValues(
  input: ModelInput,
  suspects: ReadonlyMap<string, readonly Call[]>,
  prefersNil: boolean,
  deadline: number,
): Promise<Answer | undefined> {
  const assumed = new Map<string, string>();
  for (const [key, calls] of suspects) {
    const value = bestFirstValue({ ...input, calls }, prefersNil, deadline);
    if (value !== NIL) assumed.set(key, value);
  }
  if (assumed.size === 0) return undefined;
  const limits = { ...input.limits, timeLimitMs: Math.max(0, deadline - performance.now()) };
  const { answer: lenient } = await check({ ...input, limits }, (key) => assumed.get(key) ?? NIL);
  const [key, value] = [...assumed][0]!;
  const assumption = `${keyPrefix(key)}the register may have begun with ${shownValue(value)}`;
  if (lenient.findings.length > 0)
    return { ...lenient, doubt: undefined, notes: [...lenient.notes, `${assumption} (see --initial)`] };
  const remedy = `pass --initial ${shownValue(value)} if it did, or --initial nil if it began empty`;
  return {
    ...lenient,
    doubt: [`${assumption}: ${remedy}`, lenient.doubt].filter(Boolean).join('; '),
  };
}

/** Returns a first value with which one register is not found wrong; if there is none, the one that it seems to have had. */
function bestFirstValue(input: ModelInput, prefersNil: boolean, deadline: number): string {
  const { possible, unexplained } = firstValuesOf(input.calls, prefersNil);
  if (possible.length === 0) return NIL;
  const mayFit = (value: string) => {
    const options = { ...input.limits, timeLimitMs: Math.max(0, deadline - performance.now()), describe: false };
    return (
      checkLinearizabilityAtOnce(
        registerHistory(input, () => value),
        options,
      ).linearizable !== false
    );
  };
  return [NIL, ...possible].find(mayFit) ?? unexplained ?? NIL;
}

/** A mutex is a register that `acquire` changes from free to held, and `release` back. */
export async function checkMutex(input: ModelInput): Promise<Answer> {
  return (await check(input, () => FREE)).answer;
}

async function check(
  input: ModelInput,
  initial: Initial,
): Promise<{ answer: Answer; mayBeWrong(key: string): boolean }> {
  const { timeLimitMs, memoryLimitBytes, usesThreads } = input.limits;
  const history = registerHistory(input, initial);
  const options = { timeLimitMs, memoryLimitBytes };
  const result = usesThreads
    ? await checkLinearizability(history, { ...options, sharesMemory: true })
    : checkLinearizabilityAtOnce(history, options);
  const { violations, violatingKeys } = result;
  const findings = violations.map((violation) => explained(violation, input, initial(violation.key)));
  return {
    answer: { findings, doubt: whyUndecided(result), notes: notesOn(input, result) },
    // A result names only the first of the wrong keys.
    mayBeWrong: (key) => violations.length < violatingKeys || violations.some((violation) => violation.key === key),
  };
}

type Recorded = Pick<ModelInput, 'calls' | 'settings'>;

/** Returns the history that Gameday's own checker takes. */
export function registerHistory(input: Recorded, initial: Initial = () => DEFAULTS.initial): History {
  return new Translation(input, initial).history();
}

class Translation {
  readonly #input: Recorded;
  readonly #initial: Initial;
  /** True if nil is an absent entry. Where nil is written, or is not the first value, it is a value like any other. */
  readonly #isNilAbsent: boolean;

  constructor(input: Recorded, initial: Initial) {
    this.#input = input;
    this.#initial = initial;
    this.#isNilAbsent = !input.calls.some((call) => initial(call.key) !== NIL || writesNil(call));
  }

  history() {
    const { calls } = this.#input;
    const builder = new HistoryBuilder(calls.length);
    if (!this.#isNilAbsent)
      for (const key of new Set(calls.map((call) => call.key))) builder.add(this.#firstWrite(key));
    for (let node = 0; node < calls.length; node++)
      if (isJudged(calls[node]!, this.#input)) builder.addValid(this.#operationOf(calls[node]!, node));
    return builder.finish();
  }

  #firstWrite(key: string): Operation {
    const times = { start: BEFORE_ALL, end: BEFORE_ALL };
    return { process: 0, operation: 'create', key, value: this.#initial(key), ...times, outcome: 'ok', node: INITIAL };
  }

  #operationOf(call: Call, node: number): Operation {
    const { client: process, key, start } = call;
    const end = call.outcome === 'info' ? null : call.end;
    const outcome = call.outcome === 'info' ? 'unknown' : call.outcome === 'ok' ? 'ok' : 'refused';
    if (call.f === 'read') {
      const value = this.#stored(call.result);
      return { process, operation: 'read', key, value, start, end, outcome: value === null ? 'absent' : 'ok', node };
    }
    if (call.f === 'write') {
      const value = this.#stored(writtenBy(call));
      const operation = value === null ? 'delete' : call.ifPresent ? 'update' : 'create';
      return { process, operation, key, value, start, end, outcome, node };
    }
    const [from, to] = changeOf(call);
    const expected = this.#stored(from);
    return { process, operation: 'compare_and_set', key, value: textOf(to), expected, start, end, outcome, node };
  }

  #stored(value: Value): string | null {
    return value === null && this.#isNilAbsent ? null : textOf(value);
  }
}

function isJudged(call: Call, { settings }: Recorded): boolean {
  if (call.f === 'read') return call.outcome === 'ok' && (call.result !== null || settings.nilRead !== 'ignored');
  return call.outcome !== 'fail' || (settings.failedCas === 'mismatch' && mayBeMismatch(call));
}

function mayBeMismatch({ f, outcome, error }: Call): boolean {
  return f === 'cas' && outcome === 'fail' && error === null;
}

function writesNil(call: Call): boolean {
  if (call.outcome === 'fail' || call.f === 'read') return false;
  return call.f === 'write' ? writtenBy(call) === null && !call.ifPresent : changeOf(call)[1] === null;
}

/** Returns the expected and the new value. */
function changeOf(call: Call): readonly [Value, Value] {
  if (call.f === 'acquire') return [FREE, HELD];
  if (call.f === 'release') return [HELD, FREE];
  if (isPair(call.argument)) return call.argument;
  if (isPair(call.result)) return call.result;
  throw valueError(call, call.argument, '[expected new]');
}

function whyUndecided({ linearizable, reason }: LinearizabilityResult): string | undefined {
  if (linearizable !== 'unknown') return undefined;
  const limit = reason?.endsWith('memory') ? '--memory-limit' : '--time-limit';
  return `${reason?.replace(/^1 of 1 keys not decided, e\.g\. : /, '')}: raise ${limit}`;
}

function notesOn({ calls, settings }: ModelInput, { violatingKeys, violations }: LinearizabilityResult): string[] {
  const { failed, mismatches, nilReads, writes, others } = tally(calls);
  const areJudged = settings.failedCas === 'mismatch';
  const leftOut = failed - (areJudged ? mismatches : 0);
  const hint = mismatches > 0 && !areJudged && violatingKeys === 0 ? ' (see --failed-cas)' : '';
  const blamesNil = violations.some(({ window, impossible }) => {
    const call = calls[window[impossible]!.node];
    return call?.f === 'read' && call.result === null;
  });
  const needsMismatch = violations.some(({ window }) => window.some(({ outcome }) => outcome === 'refused'));
  // An exported run says what its reads and refusals mean, so no other reading is suggested.
  const isOpenToReading = settings.run === undefined;
  const isUnread = writes > 0 && others === 0;
  return [
    ...(isUnread && violatingKeys === 0
      ? ['only writes succeeded, so the history shows nothing about the system']
      : []),
    ...noteOn(violatingKeys - violations.length, 'more key is not linearizable', 'more keys are not linearizable'),
    ...noteOn(leftOut, `failed operation is left out${hint}`, `failed operations are left out${hint}`),
    ...noteOn(settings.nilRead === 'ignored' ? nilReads : 0, 'read of nil is left out', 'reads of nil are left out'),
    ...(blamesNil && isOpenToReading ? ['Knossos ignores reads of nil: --nil-read ignored does the same'] : []),
    ...(needsMismatch && isOpenToReading ? ['Knossos ignores a failed :cas: --failed-cas ignored does the same'] : []),
  ];
}

/** Counts the calls. `writes` and `others` are those that succeeded. */
function tally(calls: readonly Call[]) {
  const counts = { failed: 0, mismatches: 0, nilReads: 0, writes: 0, others: 0 };
  calls.forEach((call) => {
    if (call.outcome === 'fail') counts.failed++;
    if (mayBeMismatch(call)) counts.mismatches++;
    if (call.outcome !== 'ok') return;
    if (call.f === 'write') counts.writes++;
    else counts.others++;
    if (call.f === 'read' && call.result === null) counts.nilReads++;
  });
  return counts;
}

function explained(violation: Violation, input: ModelInput, initial: string): ModelFinding {
  const { calls, unit } = input;
  const window = violation.window.flatMap(({ node }) => calls[node] ?? []);
  const blamed = calls[violation.window[violation.impossible]!.node] ?? window.at(-1)!;
  const isFromStart = violation.before === 'absent' || window.length < violation.window.length;
  const places = window.map((call) => placeOf(call, unit));
  const width = Math.max(...places.map(({ length }) => length));
  const rows = window.map((call, at) => {
    const mark = call === blamed ? '  <- not possible' : '';
    return `${places[at]!.padEnd(width)}  process ${textOf(call.process)} ${describeCall(call)}${mark}`;
  });
  const first = initial === FREE ? 'the lock is free' : `the register holds ${initial}`;
  return {
    type: 'not-linearizable',
    text: `${keyPrefix(violation.key)}${describeCaller(blamed, unit)} ${describeCall(blamed)}, ${whyNot(blamed, violation, input, initial)}`,
    details: [isFromStart ? `at first ${first}, then:` : earlierText(blamed, window, input), ...rows],
    lines: linesOf(window),
  };
}

/** Says what came before a window, and where the value that is missed in it was written last. */
function earlierText(blamed: Call, window: readonly Call[], { calls, unit }: ModelInput): string {
  const wanted = textOf(blamed.f === 'read' ? blamed.result : blamed.f === 'write' ? null : changeOf(blamed)[0]);
  const write = calls.findLast(
    (call) =>
      call.end < window[0]!.start && call.outcome === 'ok' && call.key === blamed.key && newValueOf(call) === wanted,
  );
  const any = 'whatever value the earlier operations left';
  return write === undefined ? `${any}:` : `${any} (${shownValue(wanted)} was written in ${placeOf(write, unit)}):`;
}

function whyNot(blamed: Call, { window, reason, omitted }: Violation, { calls }: ModelInput, initial: string): string {
  if (blamed.f === 'read' && blamed.result !== null) {
    const value = textOf(blamed.result);
    const writes = calls.filter((call) => call.key === blamed.key && newValueOf(call) === value);
    if (value !== initial && writes.every(({ outcome }) => outcome === 'fail'))
      return writes.length === 0
        ? 'which nobody wrote (see --initial)'
        : 'but every write of that value failed (see --initial)';
  }
  if (omitted !== undefined) return `and ${reason}`;
  const count = window.filter(({ node }) => node !== INITIAL).length;
  return count === 1
    ? 'which nothing before it explains'
    : `but no order of these ${counted(count, 'operation')} allows that`;
}

function describeCall(call: Call): string {
  if (call.f === 'read') return `read ${shownValue(call.result)}`;
  const maybe = call.outcome === 'info' ? 'may have ' : '';
  if (call.f === 'write') return `${maybe === '' ? 'wrote' : 'may have written'} ${shownValue(writtenBy(call))}`;
  if (call.f !== 'cas') return `${maybe}${call.f}d the lock`;
  const [from, to] = changeOf(call).map(shownValue);
  return call.outcome === 'fail' ? `found a value other than ${from}` : `${maybe}changed ${from} to ${to}`;
}
