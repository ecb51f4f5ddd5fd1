/** Checks a history that Jepsen or Maelstrom wrote, within limits of time and memory. */
import { type Judgement, judge } from './judge.ts';
import { EdnReader, END, SyntaxProblem } from './reading/edn.ts';
import { MEGABYTE, readInput, type Source } from './reading/source.ts';
import { nameOf, textOf } from './reading/value.ts';
import { CHOICES, DEFAULTS, type Settings } from './settings.ts';

export interface JepsenOptions extends Omit<Settings, 'run'> {
  /** Default: a minute. */
  readonly timeLimitMs?: number;
  /** Default: 2 GB. */
  readonly memoryLimitBytes?: number;
  /** Is called with the size of the text when it has been read and the check begins. */
  onRead?(bytes: number): void;
}

/**
 * A thread that can be ended is needed only where reading may come near a limit, since a search keeps to the limits by
 * itself. These are cautious figures of what a byte of text costs.
 */
const MEMORY_PER_BYTE = 64;
const BYTES_PER_MS = 512;
/**
 * Judges a history in EDN, JSON or log lines, which may be compressed with gzip. A source that cannot be read gives
 * `valid: null` and a reason. Rejects with a RangeError if an option is wrong.
 */
export async function checkJepsen(source: Source, options: JepsenOptions = {}): Promise<Judgement> {
  const {
    timeLimitMs = DEFAULTS.timeLimitMs,
    memoryLimitBytes = DEFAULTS.memoryLimitBytes,
    onRead,
    ...given
  } = options;
  const settings = normalized(given);
  const input = await readInput(source, memoryLimitBytes);
  if ('valid' in input) return input;
  onRead?.(input.bytes.length);
  const { length } = input.bytes;
  const limits = { timeLimitMs, memoryLimitBytes, usesThreads: length > MEGABYTE };
  if (length <= Math.max(MEGABYTE, Math.min(memoryLimitBytes / MEMORY_PER_BYTE, timeLimitMs * BYTES_PER_MS)))
    return judge(input, settings, limits);
  return (await import('./thread.ts')).judgeOnThread(input, settings, limits);
}

/** Returns the usual spelling of one value in EDN, or undefined if the text is not exactly one value. */
export function canonicalEdn(text: string): string | undefined {
  const reader = new EdnReader(Buffer.from(text), 'edn');
  try {
    const value = reader.read();
    if (reader.peek() === END) return textOf(value);
  } catch (error) {
    if (!(error instanceof SyntaxProblem)) throw error;
  }
  return undefined;
}

/** Validates the settings. Those that are undefined are dropped, so that they do not hide the history's own. */
function normalized(given: Settings): Settings {
  for (const [name, choices] of Object.entries<readonly string[]>(CHOICES)) {
    const value = given[name as keyof typeof CHOICES];
    if (value !== undefined && !choices.includes(value))
      throw new RangeError(`${name} ${value}: requires one of ${choices.join(', ')}`);
  }
  const initial = given.initial === undefined ? undefined : canonicalEdn(given.initial);
  if (given.initial !== undefined && initial === undefined)
    throw new RangeError(`initial ${given.initial}: requires one value in EDN, such as 0 or "text"`);
  if (!Number.isSafeInteger(given.totalAmount ?? 0))
    throw new RangeError(`totalAmount ${given.totalAmount}: requires a whole number`);
  const settings = { ...given, initial, ignore: given.ignore?.map(nameOf), accounts: given.accounts?.map(nameOf) };
  return Object.fromEntries(Object.entries(settings).filter(([, value]) => value !== undefined));
}
