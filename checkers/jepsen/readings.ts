/**
 * Judges calls whose meaning is partly guessed. Where a history can be read in two ways, an answer counts only if both
 * give it. Otherwise it is a doubt that names the flag which decides.
 */
import type { Answer, ModelInput } from './model.ts';
import { MODELS } from './models/list.ts';
import { whyUnsure } from './models/unsure.ts';
import type { Call } from './reading/calls.ts';
import { SyntaxProblem } from './reading/edn.ts';
import { guessKeys, type KeysGuess, separateKeys } from './reading/keys.ts';
import type { Recording } from './reading/read.ts';
import type { ModelName, Settings } from './settings.ts';

export interface Question extends Omit<ModelInput, 'unit'> {
  readonly model: ModelName;
  readonly recording: Recording;
}

type Judge = (calls: readonly Call[]) => Promise<Answer>;

/** The calls may be changed. */
export async function judgeReadings(question: Question): Promise<Answer> {
  const { model, recording, settings, limits, isWhole } = question;
  const deadline = performance.now() + limits.timeLimitMs;
  const check = await MODELS[model].load();
  const byModel: Judge = async (calls) => {
    const left = { ...limits, timeLimitMs: Math.max(0, deadline - performance.now()) };
    const answer = await check({ calls, unit: recording.unit, isWhole, settings, limits: left });
    const sign = settings.model === undefined && isWrong(answer) ? whyUnsure(model, calls, recording) : undefined;
    if (sign === undefined) return answer;
    return doubted(`the operations may not be those of a ${model}: ${sign}. If they are, pass --model ${model}`);
  };
  return inEitherOrder(question, (calls) => withEitherKeys(calls, settings, byModel));
}

export function keysOf(calls: readonly Call[], { keys }: Settings): KeysGuess {
  return keys === undefined ? guessKeys(calls) : { keys, isCertain: true };
}

/** Returns the calls as they are meant with these keys, and leaves the given ones as they are. */
export function copiedWith(keys: KeysGuess['keys'], calls: readonly Call[]): readonly Call[] {
  return keys === 'none' ? calls : separateKeys(calls.map((call) => ({ ...call })));
}

async function inEitherOrder(
  { model, calls, recording: { clock }, settings }: Question,
  judge: Judge,
): Promise<Answer> {
  if (settings.order === 'time') return judge(clock.sorted(calls));
  if (settings.order === 'file' || clock.backAt === 0 || MODELS[model].ignoresRealTime?.(settings)) return judge(calls);
  const back = `the :time goes back in line ${clock.backAt}`;
  const remedy =
    'pass --order time if all times come from one clock, or --order file if the entries are in their true order';
  if (clock.contradictedAt !== 0) return doubted(`${back}, as when files are joined: ${remedy}`);
  const byTime = await unlessImpossible(() => judge(clock.sorted(calls)));
  const byFile = await judge(calls);
  // Times that are incomplete give no second order.
  if (byTime === undefined || verdictOf(byTime) === verdictOf(byFile) || verdictOf(byFile) === 'unknown') return byFile;
  return doubted(
    `${back}; the history is ${verdictOf(byFile)} as written, and ${verdictOf(byTime)} by its times: ${remedy}`,
  );
}

async function withEitherKeys(calls: readonly Call[], settings: Settings, judge: Judge): Promise<Answer> {
  const { keys, isCertain } = keysOf(calls, settings);
  if (isCertain || settings.run !== undefined) return judge(keys === 'none' ? calls : separateKeys(calls));
  const answer = await judge(copiedWith(keys, calls));
  const otherKeys = keys === 'none' ? 'independent' : 'none';
  // What is valid for one object that holds pairs is also valid key by key.
  if (keys === 'none' && verdictOf(answer) === 'valid') return answer;
  const other = await unlessImpossible(() => judge(copiedWith(otherKeys, calls)));
  if (other === undefined ? keys === 'independent' : verdictOf(other) === verdictOf(answer)) return answer;
  const remedy = 'pass --keys independent if they are [key value], or else --keys none';
  return doubted(
    [answer.doubt, `the values are pairs, and the answer depends on what they mean: ${remedy}`]
      .filter(Boolean)
      .join('; '),
  );
}

/** Resolves with undefined if the history cannot be read in that way. */
async function unlessImpossible(judge: () => Promise<Answer>): Promise<Answer | undefined> {
  try {
    return await judge();
  } catch (error) {
    if (error instanceof SyntaxProblem) return undefined;
    throw error;
  }
}

function isWrong({ findings }: Answer): boolean {
  return findings.length > 0;
}

function verdictOf(answer: Answer): 'valid' | 'not valid' | 'unknown' {
  return isWrong(answer) ? 'not valid' : answer.doubt === undefined ? 'valid' : 'unknown';
}

function doubted(doubt: string): Answer {
  return { findings: [], doubt, notes: [] };
}
