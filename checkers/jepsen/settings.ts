/** The settings by which a history is judged. They come from the caller, or from the first entry of an exported run. */
import { type Claims, ISOLATION_LEVELS, type IsolationLevel } from '../../api/claims.ts';
import { isMap, nameOf, type Value } from './reading/value.ts';

export const MODEL_NAMES = [
  'cas-register',
  'register',
  'mutex',
  'list-append',
  'set',
  'set-full',
  'broadcast',
  'counter',
  'pn-counter',
  'queue',
  'bank',
] as const;
export type ModelName = (typeof MODEL_NAMES)[number];

/** The allowed values of each setting that is a choice. */
export const CHOICES = {
  model: MODEL_NAMES,
  isolation: ISOLATION_LEVELS,
  keys: ['independent', 'none'],
  order: ['file', 'time'],
  failedCas: ['ignored', 'mismatch'],
  nilRead: ['empty', 'ignored'],
  delivery: ['at-least-once', 'exactly-once'],
  negativeBalances: ['allowed', 'forbidden'],
} as const;

export interface Settings {
  /** Default: the model that the operations show. */
  readonly model?: ModelName;
  readonly isolation?: IsolationLevel;
  /** `independent`: each value is `[key value]`. Default: what the values show. */
  readonly keys?: (typeof CHOICES.keys)[number];
  /** What says which entry came first: its place in the file, or its `:time`. Needed only if they disagree. */
  readonly order?: (typeof CHOICES.order)[number];
  /** Whether an element of a set must show in every read that begins after it is known. */
  readonly linearizable?: boolean;
  /** What a register or a counter holds at first, in EDN. */
  readonly initial?: string;
  /** `mismatch`: a compare-and-set that failed without an error found another value. */
  readonly failedCas?: (typeof CHOICES.failedCas)[number];
  readonly nilRead?: (typeof CHOICES.nilRead)[number];
  readonly delivery?: NonNullable<Claims['delivery']>;
  readonly ordered?: boolean;
  /** Whether the queue was emptied at the end, where the history does not show it. */
  readonly drained?: boolean;
  /** What the accounts of a bank hold together. Like the next two it has no default, since tests differ in it. */
  readonly totalAmount?: number;
  readonly negativeBalances?: (typeof CHOICES.negativeBalances)[number];
  readonly accounts?: readonly string[];
  /** The functions whose operations are left out. */
  readonly ignore?: readonly string[];
  /** Set for an exported run. `doubt` says why that run has no result. */
  readonly run?: { readonly doubt: string | undefined };
}

/**
 * The defaults are those of Jepsen's checkers, except that Knossos takes a read of nil for one of unknown value.
 * `implied.ts` overrides some.
 */
export const DEFAULTS = {
  isolation: 'strict-serializable',
  initial: 'nil',
  failedCas: 'ignored',
  nilRead: 'empty',
  delivery: 'at-least-once',
  timeLimitMs: 60_000,
  memoryLimitBytes: 2 ** 31,
} as const satisfies Settings & Partial<Limits>;

export interface Limits {
  readonly timeLimitMs: number;
  readonly memoryLimitBytes: number;
  /** Whether a search may start threads, which pays only for a large history. */
  readonly usesThreads: boolean;
}

/** Returns the settings in the first entry of an exported run. Their names are those of the flags. */
export function settingsIn(value: Value): Settings {
  if (!isMap(value)) return {};
  const given = new Map(value.entries.map(([name, setting]) => [nameOf(name), setting]));
  const choice = <T extends string>(name: string, choices: readonly T[]) =>
    choices.find((each) => each === nameOf(given.get(name) ?? null));
  const doubt = given.get('doubt');
  const isText = typeof doubt === 'string' && doubt.startsWith('"');
  return {
    model: choice('model', CHOICES.model),
    isolation: choice('isolation', CHOICES.isolation),
    failedCas: choice('failed-cas', CHOICES.failedCas),
    delivery: choice('delivery', CHOICES.delivery),
    negativeBalances: choice('negative-balances', CHOICES.negativeBalances),
    ordered: given.get('ordered') === true,
    run: { doubt: isText ? `the run has no result: ${JSON.parse(doubt)}` : undefined },
  };
}
