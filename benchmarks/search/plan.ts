/** Turns the flags into the list of searches to make. */
import { createHash } from 'node:crypto';
import { suggestion } from '../../basics/suggestion.ts';
import type { BenchSettings } from '../../orchestrator/model/benchmark.ts';
import { GamedayError } from '../../orchestrator/model/error.ts';
import { type Bug, HALVES, type Half, type Parameters, type Symptom } from './bug.ts';
import { OLD_COMMIT } from './checkouts.ts';

/** This search; that of an older checkout; and this one with `--strategy random`. */
export const CONTENDERS = ['current', 'old', 'random'] as const;
export type Contender = (typeof CONTENDERS)[number];

const DEFAULTS = {
  affected: { minutes: 5, seeds: 5, contenders: CONTENDERS },
  mended: { minutes: 30, seeds: 1, contenders: ['current'] },
} as const;
const DEFAULT_HALVES: readonly Half[] = ['tuning', 'unseen', 'known'];

/** What is searched: the affected version of one bug, or the mended version of one or more. */
export interface Subject extends Pick<Bug, 'id' | 'half' | 'title' | 'manifest' | 'nodes'> {
  readonly parameters: Parameters;
  /** Absent for a mended version, where every finding counts. */
  readonly symptoms?: readonly Symptom[];
}

export interface Task {
  /** Names the task in the file of results. It changes with all that is searched or looked for. */
  readonly key: string;
  readonly subject: Subject;
  readonly contender: Contender;
  readonly seed: number;
  readonly minutes: number;
}

/**
 * Returns the searches in the order in which they begin. All bugs get a seed before any gets the next. The contenders of one bug and
 * seed follow each other, and take turns at being first, so that whatever slows the machine for a while slows them all.
 * @throws USAGE for an unknown name, and for a new bug without its half
 */
export function planTasks(all: readonly Bug[], settings: BenchSettings): Task[] {
  const defaults = DEFAULTS[settings.mended ? 'mended' : 'affected'];
  const { minutes = defaults.minutes, seeds = defaults.seeds } = settings;
  const contenders = chosen('contenders', settings.contenders ?? defaults.contenders, CONTENDERS);
  const bugs = chosenBugs(all, settings);
  const subjects = settings.mended ? mendedVersions(bugs) : bugs.map(affectedVersion);
  return Array.from({ length: seeds }, (_, round) =>
    subjects.flatMap((subject, place) =>
      contenders.map((_, turn) => {
        const task = {
          subject,
          contender: contenders[(round + place + turn) % contenders.length]!,
          seed: round + 1,
          minutes,
        };
        return { key: keyOf(task), ...task };
      }),
    ),
  ).flat();
}

function chosenBugs(all: readonly Bug[], { half, bugs }: BenchSettings): Bug[] {
  const halves = chosen('half', half ?? DEFAULT_HALVES, HALVES);
  const ids =
    bugs &&
    chosen(
      'bugs',
      bugs,
      all.map(({ id }) => id),
    );
  const wanted = all.filter((bug) => ids?.includes(bug.id) ?? halves.includes(bug.half));
  const outside = wanted.find((bug) => !halves.includes(bug.half));
  if (outside !== undefined)
    throw new GamedayError('USAGE', `--bugs ${outside.id}: it is searched only if --half names ${outside.half}`);
  if (wanted.length === 0) throw new GamedayError('USAGE', `--half ${halves.join()} has no bug`);
  return halves.flatMap((each) => wanted.filter((bug) => bug.half === each));
}

/** Returns the given names once each, in the order of `known`. */
function chosen<Name extends string>(flag: string, given: readonly string[], known: readonly Name[]): Name[] {
  const wrong = given.find((name) => !known.some((each) => each === name));
  if (wrong === undefined) return known.filter((name) => given.includes(name));
  throw new GamedayError(
    'USAGE',
    `--${flag} ${wrong}: expected one or more of ${known.join(', ')}${suggestion(wrong, known)}`,
  );
}

function affectedVersion({ id, half, title, manifest, nodes, affected, symptoms }: Bug): Subject {
  return { id, half, title, manifest, nodes, parameters: affected, symptoms };
}

/** A version that mends several bugs is searched once. If they differ in their number of nodes, the search chooses it. */
function mendedVersions(bugs: readonly Bug[]): Subject[] {
  const groups = Map.groupBy(bugs, ({ manifest, mended }) => JSON.stringify([manifest, sorted(mended)]));
  return [...groups.values()].map((group) => {
    const { id, half, title, manifest, nodes, mended } = group[0]!;
    return {
      id: group.length === 1 ? id : `${id}+${group.length - 1}`,
      half,
      title: group.length === 1 ? title : `${title}, and ${group.length - 1} more`,
      manifest,
      nodes: group.every((bug) => bug.nodes === nodes) ? nodes : undefined,
      parameters: mended,
    };
  });
}

function keyOf({ subject, contender, seed, minutes }: Omit<Task, 'key'>): string {
  const { id, manifest, parameters, nodes, symptoms } = subject;
  const looksFor = symptoms && [id, symptoms];
  const facts = [
    manifest,
    contender === 'old' && OLD_COMMIT,
    sorted(parameters),
    nodes,
    looksFor,
    contender,
    seed,
    minutes,
  ];
  const text = JSON.stringify(facts, (_, value) => (value instanceof RegExp ? String(value) : value));
  return createHash('sha256').update(text).digest('hex').slice(0, 12);
}

function sorted(parameters: Parameters): [string, string][] {
  return Object.entries(parameters).sort(([a], [b]) => (a < b ? -1 : 1));
}
