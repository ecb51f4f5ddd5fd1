/** The small record of a run or a gate, `history/<id>.json`. It outlives the folder of the run. */
import type { Commit } from '../../model/commit.ts';
import type { Result } from '../../model/verdict.ts';
import { type Mark, OUTCOMES } from '../../print/document.ts';

/** A figure, and the range in which the samples of its run leave it. */
export type Measure = readonly [value: number, low: number, high: number];

export const PERCENTILES = ['p50', 'p95', 'p99'] as const;

/** What the clients got, in all or from one route. Percentiles are in seconds. */
export interface Served extends Readonly<Partial<Record<(typeof PERCENTILES)[number], Measure>>> {
  readonly count: number;
  /** Absent if the load cannot tell failures. */
  readonly failed?: number | undefined;
  readonly perSecond: number;
}

export interface MemberUsage {
  readonly name: string;
  /** The mean during the load. */
  readonly cores?: number | undefined;
  /** The peak. */
  readonly memoryBytes?: number | undefined;
}

export interface HistoryEntry {
  readonly version: 1;
  readonly kind: 'run' | 'gate';
  readonly id: string;
  /** In epoch milliseconds. */
  readonly startedAt: number;
  readonly outcome: Mark;
  /** Stands in place of the outcome's word, as `skipped` does for a gate. */
  readonly word?: string | undefined;
  readonly headline: string;
  readonly system: string;
  /** The id of the scenario, or `gate`. */
  readonly scenario: string;
  /** Tells apart the systems that share `GAMEDAY_DIRECTORY`. */
  readonly manifestFile?: string | undefined;
  readonly commit?: Commit | undefined;
  readonly settings: readonly (readonly [name: string, value: string])[];
  /** The reason is empty for a criterion that passed. */
  readonly criteria: readonly (readonly [alert: string, expected: string, result: Result, reason: string])[];
  readonly served?: Served | undefined;
  /** The requests a second that `--capacity` has found. */
  readonly capacity?: number | undefined;
  readonly routes: readonly (Served & { readonly name: string })[];
  readonly members: readonly MemberUsage[];
  /** The sum of the peaks of all members. */
  readonly memoryBytes?: number | undefined;
  /** The mean share of the machine's CPUs that other programs took during the load. */
  readonly othersShare?: number | undefined;
  /** The seconds are null if the recovery was not measured. */
  readonly recoveries: readonly (readonly [name: string, seconds: number | 'never' | null])[];
}

type Check = (value: unknown) => boolean;

const text: Check = (value) => typeof value === 'string';
const number: Check = Number.isFinite;
const maybe = (check: Check) => (value: unknown) => value === undefined || check(value);
const among =
  (...values: unknown[]) =>
  (value: unknown) =>
    values.includes(value);
const listOf = (check: Check) => (value: unknown) => Array.isArray(value) && value.every(check);
const tuple =
  (...checks: Check[]) =>
  (value: unknown) =>
    Array.isArray(value) && checks.every((check, place) => check(value[place]));

function fields(checks: Record<string, Check>): Check {
  const named = Object.entries(checks);
  return (value) =>
    typeof value === 'object' &&
    value !== null &&
    named.every(([name, check]) => check((value as Record<string, unknown>)[name]));
}

const measure = maybe(tuple(number, number, number));
const SERVED = { count: number, failed: maybe(number), perSecond: number, p50: measure, p95: measure, p99: measure };

/** A file from a cache may hold anything. Unknown fields are allowed, since a later release may add some. */
export const isEntry = fields({
  version: among(1),
  kind: among('run', 'gate'),
  id: text,
  startedAt: (value) => number(value) && !Number.isNaN(new Date(value as number).getTime()),
  outcome: among(...Object.keys(OUTCOMES)),
  word: maybe(text),
  headline: text,
  system: text,
  scenario: text,
  manifestFile: maybe(text),
  commit: maybe(fields({ hash: text })),
  settings: listOf(tuple(text, text)),
  criteria: listOf(tuple(text, text, among('pass', 'fail', 'inconclusive'), text)),
  served: maybe(fields(SERVED)),
  capacity: maybe(number),
  routes: listOf(fields({ ...SERVED, name: text })),
  members: listOf(fields({ name: text, cores: maybe(number), memoryBytes: maybe(number) })),
  memoryBytes: maybe(number),
  othersShare: maybe(number),
  recoveries: listOf(tuple(text, (value) => value === null || value === 'never' || number(value))),
} satisfies Record<keyof HistoryEntry, Check>) as (value: unknown) => value is HistoryEntry;

/** Returns a text such as `1a2b3c4d`, or `1a2b3c4d-dirty` as Git has it for uncommitted changes. */
export function commitText({ commit }: Pick<HistoryEntry, 'commit'>): string {
  return commit === undefined ? '–' : `${commit.hash.slice(0, 8)}${commit.isDirty ? '-dirty' : ''}`;
}
