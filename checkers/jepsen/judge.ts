/** Judges one history of Jepsen: reads it, chooses the model, and says what was left out. */
import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { impliedSettings } from './implied.ts';
import { type Answer, type ModelFinding, noteOn, placeOf } from './model.ts';
import { lackingModel } from './models/lacking.ts';
import { functionOf, MODELS, obviousModel } from './models/list.ts';
import type { Call } from './reading/calls.ts';
import { SyntaxProblem } from './reading/edn.ts';
import { type Recording, readRecording } from './reading/read.ts';
import { copiedWith, judgeReadings, keysOf } from './readings.ts';
import { type Limits, MODEL_NAMES, type ModelName, type Settings, settingsIn } from './settings.ts';

export interface Judgement {
  /** Null if the input is no history, or not one of the model. */
  readonly valid: boolean | 'unknown' | null;
  /** Why `valid` is `unknown` or null; otherwise null. */
  readonly reason: string | null;
  readonly model: ModelName | null;
  /** The promise that was checked, such as an isolation level. */
  readonly claim: string | null;
  /** The operations of clients; an invocation and its completion are one. */
  readonly operations: number;
  readonly findings: readonly ModelFinding[];
  readonly notes: readonly string[];
}

export interface Input {
  /** The text in UTF-8. */
  readonly bytes: Buffer;
  /** True if the bytes are all that could be unpacked of a file that is cut off. */
  readonly isCutOff: boolean;
}

const NAMES_MAX = 5;

export function unjudged(valid: 'unknown' | null, reason: string): Judgement {
  return { valid, reason, model: null, claim: null, operations: 0, findings: [], notes: [] };
}

/**
 * Judges the text of a history.
 * @param flags settings that take precedence over those in the history
 */
export async function judge(input: Input, flags: Settings, limits: Limits): Promise<Judgement> {
  const deadline = performance.now() + limits.timeLimitMs;
  let unit = 'line';
  try {
    const recording = readRecording(input.bytes);
    unit = recording.unit;
    const settings = { ...impliedSettings(recording), ...settingsIn(recording.settings), ...flags };
    const timeLimitMs = Math.max(0, deadline - performance.now());
    return await judgeRecording(recording, input, settings, { ...limits, timeLimitMs });
  } catch (error) {
    if (error instanceof SyntaxProblem) return unjudged(null, `${unit} ${error.line}: ${error.message}`);
    throw error;
  }
}

async function judgeRecording(
  recording: Recording,
  input: Input,
  settings: Settings,
  limits: Limits,
): Promise<Judgement> {
  const cut = cutText(recording, input);
  const { ignore } = settings;
  const calls = ignore ? recording.calls.filter(({ f }) => f === null || !ignore.includes(f)) : recording.calls;
  if (calls.length === 0) return unjudged('unknown', withoutOperations(recording, cut));
  const model = settings.model ?? inferredModel(calls, settings);
  if (model === undefined) return unjudged(null, whyNoModel(calls));
  const { functions } = MODELS[model];
  const isKnown = (call: Call) => functions.includes(functionOf(call));
  const foreign = calls.filter((call) => !isKnown(call));
  const known = foreign.length === 0 ? calls : calls.filter(isKnown);
  const mistake = whyLacking(model, calls, foreign) ?? whyWrongModel(model, known, foreign, settings);
  if (mistake !== undefined) return unjudged(null, mistake);
  const obstacle = settings.run?.doubt ?? whyNotJudged(recording, model, foreign, settings);
  const answer =
    obstacle === undefined
      ? await judgeReadings({ model, calls: known, recording, isWhole: cut === undefined, settings, limits })
      : { findings: [], doubt: obstacle, notes: [] };
  const notes = [
    ...(settings.model === undefined ? ['the model was inferred from the operations'] : []),
    ...answer.notes,
    ...notesOn(recording, calls, obstacle === undefined ? foreign : []),
  ];
  const lacksTimes = recording.invocations === 0 && !MODELS[model].ignoresRealTime?.(settings);
  return { ...concluded({ ...answer, notes }, cut, lacksTimes), model, operations: calls.length };
}

function concluded({ findings, doubt, notes, claim }: Answer, cut: string | undefined, lacksTimes: boolean) {
  const common = { claim: claim ?? null, findings };
  if (findings.length > 0)
    return { valid: false, reason: null, ...common, notes: cut === undefined ? notes : [cut, ...notes] };
  const reasons = [
    cut && `${cut}; nothing before that is certainly wrong`,
    doubt,
    lacksTimes && 'the history has no invocations, so it does not show which operation came after which',
  ].filter(Boolean);
  if (reasons.length === 0) return { valid: true, reason: null, ...common, notes };
  return { valid: 'unknown' as const, reason: reasons.join('; '), ...common, notes };
}

/**
 * Infers the model from copies of the calls, because separating the keys changes a call, and may only be done once the
 * model is known.
 */
function inferredModel(calls: readonly Call[], settings: Settings): ModelName | undefined {
  const needsValues = calls.some(({ f }) => f === 'add' || f === 'txn' || f === null);
  const model = obviousModel(needsValues ? copiedWith(keysOf(calls, settings).keys, calls) : calls);
  return model === 'set' && settings.linearizable ? 'set-full' : model;
}

function whyNoModel(calls: readonly Call[]): string {
  const unclear = `its operations (${functionsText(calls)}) do not identify the model`;
  return lackingText(calls) ?? `${unclear}: pass --model, one of ${MODEL_NAMES.join(', ')}`;
}

/** Looks for a lacking model only where this one does not fit, or may not. */
function whyLacking(model: ModelName, calls: readonly Call[], foreign: readonly Call[]): string | undefined {
  return foreign.length > 0 || model === 'list-append' ? lackingText(calls) : undefined;
}

function lackingText(calls: readonly Call[]): string | undefined {
  const name = lackingModel(calls);
  return name && `its operations are those of ${name}, and Gameday has no such model`;
}

function cutText({ cutAt }: Recording, { isCutOff }: Input): string | undefined {
  if (cutAt !== null) return `the file is cut off in line ${cutAt}`;
  return isCutOff ? 'the compressed file is cut off' : undefined;
}

function withoutOperations({ calls, nemesisEntries, format }: Recording, cut: string | undefined): string {
  if (calls.length > 0) return 'no operation is left: --ignore names them all';
  if (cut !== undefined) return `no operation: ${cut}`;
  if (nemesisEntries > 0)
    return `no client operations, only ${counted(nemesisEntries, 'nemesis entry', 'nemesis entries')}`;
  if (format !== 'log') return 'no operation: the history is empty';
  return 'no operation: expected maps in EDN or JSON with nothing before them, or lines such as "0 :invoke :read nil"';
}

function whyWrongModel(
  model: ModelName,
  known: readonly Call[],
  foreign: readonly Call[],
  settings: Settings,
): string | undefined {
  if (model === 'set' && settings.linearizable)
    return 'the model set judges only the last read: --linearizable needs --model set-full';
  if (foreign.length === 0) return undefined;
  const other = inferredModel([...known, ...foreign], settings);
  const fitsOther = other !== undefined && foreign.every((call) => MODELS[other].functions.includes(functionOf(call)));
  if (!fitsOther && known.some(({ f }) => f !== 'read')) return undefined;
  return `the model ${model} has no ${functionsText(foreign)}${fitsOther ? `: try --model ${other}` : ''}`;
}

/** Returns why the history can be called neither valid nor invalid, if there is such a reason. */
function whyNotJudged(
  recording: Recording,
  model: ModelName,
  foreign: readonly Call[],
  { order }: Settings,
): string | undefined {
  const { unit, uninvoked, invocations, disordered } = recording;
  const effective = foreign.filter(({ outcome }) => outcome !== 'fail');
  if (effective.length > 0) {
    const which = `${counted(effective.length, 'operation')}, first in ${placeOf(effective[0]!, unit)}`;
    const names = [...new Set(effective.map(({ f }) => f))].slice(0, NAMES_MAX).join(',');
    return `the model ${model} has no ${functionsText(effective)} (${which}): if that changes nothing, pass --ignore ${names}`;
  }
  if (uninvoked.count > 0 && invocations > 0) {
    const which = counted(uninvoked.count, 'completion has', 'completions have');
    return `${which} no invocation, first in line ${uninvoked.line}: a part of the history is missing`;
  }
  if (disordered.count === 0 || order !== undefined) return undefined;
  return `the :index in line ${disordered.line} is not above the one before: the file must be one history in its order, unless you pass --order`;
}

function notesOn(recording: Recording, calls: readonly Call[], foreign: readonly Call[]): string[] {
  const { nemesisEntries, uncompleted, mayBeCut } = recording;
  const ignored = recording.calls.length - calls.length;
  const isEmpty = calls.every(({ outcome }) => outcome !== 'ok');
  return [
    ...(isEmpty ? ['no operation succeeded, so the history shows nothing about the system'] : []),
    ...noteOn(
      uncompleted,
      'operation has no completion, and may have happened',
      'operations have no completion, and may have happened',
    ),
    ...noteOn(nemesisEntries, 'nemesis entry is left out', 'nemesis entries are left out'),
    ...noteOn(ignored, 'operation is left out by --ignore', 'operations are left out by --ignore'),
    ...(foreign.length > 0 ? [`${functionsText(foreign)} always failed, and is left out`] : []),
    ...(mayBeCut ? ['the last line has no newline, and is assumed to be complete'] : []),
  ];
}

function functionsText(calls: readonly Call[]): string {
  const names = [...new Set(calls.map((call) => `:${functionOf(call)}`))];
  return listText(names.length > NAMES_MAX ? [...names.slice(0, NAMES_MAX), 'others'] : names);
}
