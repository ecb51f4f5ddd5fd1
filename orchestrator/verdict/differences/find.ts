/** The step that says what changed in a run. The judge calls it on the stored series, and a run under way on its live ones. */

import { messageOf } from '../../../basics/message_of.ts';
import { isClusterMetric } from '../../inputs/kubernetes/monitors/cluster_series.ts';
import type { Difference } from '../../model/differences.ts';
import { sendingEnd } from '../../model/early_end.ts';
import type { RunRecord } from '../../model/record.ts';
import { shown } from '../../model/requests/names.ts';
import { SCRAPE_MS } from '../../model/scrape_times.ts';
import type { Timeline } from '../../model/timeline/timeline.ts';
import { type AfterFault, compareAfterFault, type Ranked } from './after_fault.ts';
import { filesElsewhere } from './disk.ts';
import { Groups } from './groups.ts';
import {
  findGrowth,
  growthDifferences,
  type Level,
  type Prospect,
  prospectsOf,
  type Resource,
  type Watched,
} from './growth.ts';
import { compareIncident } from './in_incident.ts';
import { logSignals } from './logs.ts';
import { routeSignals } from './routes.ts';
import {
  exportedSignals,
  freshSampler,
  isQueue,
  measuredSignal,
  needs,
  type Queries,
  type Sampled,
  sample,
  selector,
  showsTrouble,
  showsWork,
  unitOf,
} from './series.ts';
import type { Signals } from './shifts.ts';
import { Cells, figureOf, meanIn, type Signal, summed } from './signal.ts';
import { type Compared, troublesOf, type Windows, windowsOf } from './windows.ts';

export interface Sources {
  readonly api: Queries;
  readonly record: RunRecord;
  readonly runDirectory: string;
  /** Absent if k6 did not run to its end. */
  readonly timeline: Timeline | undefined;
}

export interface Found extends Pick<AfterFault, 'use'> {
  readonly afterFault: readonly Ranked[];
  /** What moved in incidents, the most telling first. */
  readonly moved: readonly Difference[];
  readonly growth: readonly Difference[];
  readonly prospects?: readonly Prospect[];
  /** The fault after which the work was compared. */
  readonly fault?: Windows['fault'] | undefined;
  /** The end of the load. */
  readonly end: number;
  /** Why nothing could be compared. */
  readonly problem?: string;
}

const MEASURED = '{__name__=~"gameday_(member|link)_.+"}';
/** Of the metrics that have changed, so many are looked at closely. */
const METRICS_MAX = 40;
const GROWTH_CELLS = 120;

/** Never rejects, so that an error of this step does not cost the verdict of the rules. */
export function findDifferences(sources: Sources): Promise<Found> {
  return compareRun(sources).catch((error: unknown) => ({
    afterFault: [],
    moved: [],
    growth: [],
    end: 0,
    problem: messageOf(error),
  }));
}

async function compareRun(sources: Sources): Promise<Found> {
  const { record } = sources;
  const loading = record.phases.find(({ name }) => name === 'loading')!;
  const ends = [
    loading.to,
    record.load?.to,
    record.recoveryWait?.loadedUntil,
    record.load ? sendingEnd(record) : undefined,
  ];
  const end = Math.min(Date.now(), ...ends.filter((time) => time !== undefined));
  const [after, watched] = await Promise.all([lookAfterFault(sources, end), readWatched(sources, loading.from, end)]);
  const moved = await lookInIncidents(sources, end);
  const growing = findGrowth(watched);
  const [growth, prospects] = [growthDifferences(growing, watched), prospectsOf(watched, growing)];
  return { afterFault: after?.differences ?? [], moved, use: after?.use, fault: after?.fault, growth, prospects, end };
}

/** Compares the load up to `end` with the time before the faults. Undefined if there is nothing to compare. */
export async function lookAfterFault(sources: Sources, end: number) {
  const { record } = sources;
  const windows = windowsOf(record, end);
  if (windows === undefined) return undefined;
  const signals = await readSignals(sources, windows, 'stops');
  return { ...compareAfterFault({ ...signals, record, windows }), fault: windows.fault };
}

/** What has moved in the same way in several incidents is told for the worst. */
async function lookInIncidents(sources: Sources, end: number): Promise<Difference[]> {
  const { record } = sources;
  const found: Difference[] = [];
  for (const trouble of troublesOf(record, new Groups(record), end))
    found.push(...compareIncident(await readSignals(sources, trouble, 'rises'), trouble, record));
  const alike = Map.groupBy(found, figureOf);
  return [...alike.values()].map(([first]) => first!);
}

/** What is looked for in counters. */
type Sought = 'stops' | 'rises';

export async function readSignals(sources: Sources, compared: Compared, sought: Sought): Promise<Signals> {
  const { api, record, runDirectory, timeline } = sources;
  const { cells } = compared;
  const groups = new Groups(record);
  const [sampleFresh, names] = await Promise.all([
    freshSampler(api, cells, record),
    changedMetrics(sources, groups, compared, sought),
  ]);
  const [measured, exported, logged, users] = await Promise.all([
    sampleFresh(MEASURED),
    names.length === 0 ? [] : sampleFresh(selector(names)),
    logSignals(runDirectory, cells),
    countUsers(api, cells),
  ]);
  const usage = measured.flatMap(measuredSignal).map((signal) => withLimit(signal, measured));
  const signals = [...usage, ...exportedSignals(exported, groups, record), ...logged];
  return { groups, signals, users, routes: routeSignals(timeline, cells) };
}

/** Looks at all exported series at a few moments, and returns the metrics that are worth a closer look. */
async function changedMetrics({ api, record }: Sources, groups: Groups, compared: Compared, sought: Sought) {
  const names = (await ownMetrics(api)).filter(sought === 'stops' ? showsWork : showsTrouble);
  if (names.length === 0) return [];
  const { cells, before, late } = compared;
  const coarse = new Cells(cells.edges[before.from]!);
  const extend = (edge: number, count = 1) => coarse.extend(cells.edges[edge]!, SCRAPE_MS / 2, count);
  // A queue may be empty again at the end of an incident.
  const [early, , last] = [extend(before.to), extend(late.from), extend(late.to, sought === 'stops' ? 1 : 3)];
  const changed = exportedSignals(await sample(api, selector(names), coarse), groups, record).flatMap((signal) => {
    const [one, other] = [early, last].map((range) => Math.abs(meanIn(signal, range, coarse)) || 0) as [number, number];
    const distance = Math.abs(one - other) / (one + other) || 0;
    const isCounter = signal.unit === 'count/s';
    const isWanted = sought === 'stops' ? distance >= 1 / 3 : isCounter ? other > 2 * one : distance >= 0.1;
    // Work that has stopped comes first, or else the levels, and then queues and errors.
    const isFirst = sought === 'stops' ? isCounter && one > 0 : !isCounter && distance >= 1 / 3;
    const interest = distance + (isFirst ? 2 : Number(isQueue(signal.family!) || signal.isError));
    return isWanted ? { name: signal.family!, interest } : [];
  });
  const chosen = [...new Set(changed.sort((a, b) => b.interest - a.interest).map(({ name }) => name))].slice(
    0,
    METRICS_MAX,
  );
  return names.filter((other) => chosen.some((name) => name === other || (sought === 'rises' && needs(name, other))));
}

async function ownMetrics(api: Queries): Promise<string[]> {
  return (await api.metricNames()).filter((name) => !isClusterMetric(name));
}

/** The resource of each level, and the series of its limit. */
const LIMITS: Readonly<Record<string, readonly [Resource | undefined, limit: string]>> = {
  'CPU time': [undefined, 'gameday_member_cpu_limit_cores'],
  memory: ['memory', 'gameday_member_memory_limit_bytes'],
  'open descriptors': ['descriptors', 'gameday_member_max_fds'],
  threads: ['threads', 'gameday_member_max_threads'],
  'disk use': ['disk', 'gameday_member_disk_free_bytes'],
};

/** The titles of exported levels. Those that Gameday measures itself stand in where it cannot. */
const EXPORTED: Readonly<Record<string, string>> = {
  process_resident_memory_bytes: 'memory',
  process_open_fds: 'open descriptors',
  scrape_samples_scraped: 'series',
  go_goroutines: 'go_goroutines',
  nodejs_active_resources_total: 'nodejs_active_resources_total',
};

/** Reads all that may grow. */
export async function readWatched(
  { api, record, timeline }: Omit<Sources, 'runDirectory'>,
  from: number,
  to: number,
): Promise<Watched> {
  const cells = new Cells(Math.round(from));
  cells.extend(to, Math.max(SCRAPE_MS, record.scrapeIntervalMs ?? 0), GROWTH_CELLS);
  const groups = new Groups(record);
  const names = [...Object.keys(EXPORTED), ...(await ownMetrics(api)).filter(isQueue)];
  const [measured, exported, sent, users] = await Promise.all([
    sample(api, MEASURED, cells),
    sample(api, `sum by (__name__, job, instance, node) (${selector(names).replace('}', ', job!="gameday"}')})`, cells),
    sample(api, selector(['k6_data_sent_total']), cells),
    countUsers(api, cells),
  ]);
  const signals = measured.flatMap(measuredSignal);
  const usage = signals.filter(({ source, unit }) => source === 'usage' && (unit === 'bytes' || unit === 'count'));
  const isMeasured = (title: string) => usage.some((each) => each.title === title);
  const own = exported.flatMap(({ labels, atEdges }): Signal[] => {
    const name = labels.__name__!;
    const title = EXPORTED[name] ?? shown(name);
    if (isMeasured(title) || record.isCounter?.[name] || (isQueue(name) && name.endsWith('_count'))) return [];
    // A scrape that has failed has no series.
    const values = atEdges.slice(1).map((value) => (title === 'series' && value === 0 ? Number.NaN : value));
    return [{ source: 'metric', owner: groups.memberOf(labels), title, unit: unitOf(name), values }];
  });
  // Each k6 process of a long load has series of its own.
  const sentBytes = sent.reduce((sum, each) => sum + highestOf(each), 0);
  return {
    cells,
    groups,
    levels: [...[...usage, ...summed(own)].map((signal) => withLimit(signal, measured)), ...filesElsewhere(measured)],
    links: signals.filter(({ source }) => source === 'link'),
    routes: routeSignals(timeline, cells),
    writtenPerSecond: timeline?.writes ? (1000 * sentBytes) / (to - from) : 0,
    users,
  };
}

function highestOf({ atEdges }: Sampled): number {
  return Math.max(...atEdges.map((value) => value || 0));
}

async function countUsers(api: Queries, cells: Cells): Promise<number> {
  return Math.max(0, ...(await sample(api, selector(['k6_vus_max']), cells)).map(highestOf));
}

function withLimit(signal: Signal, measured: readonly Sampled[]): Level {
  const [resource, name] = LIMITS[signal.title] ?? [];
  const lastOf = (values: readonly number[] = []) => values.findLast((value) => !Number.isNaN(value));
  const stated = measured.find(({ labels }) => labels.__name__ === name && labels.member === signal.owner)?.atEdges;
  const limit = lastOf(stated);
  if (resource !== 'disk' || limit === undefined) return { ...signal, resource, limit, limits: stated?.slice(1) };
  // Of a disk, the free space is known.
  const limits = stated!.slice(1).map((free, cell) => free + signal.values[cell]!);
  return { ...signal, resource, limit: limit + (lastOf(signal.values) ?? 0), limits };
}
