/** Makes the small record of a run from the input of its report, and that of a gate from its `gate.json`. */
import { lstatSync } from 'node:fs';
import { join } from 'node:path';
import { jsonOrUndefined } from '../../../basics/or_undefined.ts';
import { type RequestSource, readRequests } from '../../inputs/requests/file.ts';
import type { PushQueries } from '../../inputs/requests/pushed.ts';
import { formatOffset } from '../../model/format.ts';
import { describeNodes } from '../../model/hosting.ts';
import {
  describeFaultRecord,
  type FaultRecord,
  initialFaultRecords,
  injectionName,
  loadedMs,
  RUN_FILES,
  type RunRecord,
} from '../../model/record.ts';
import { recoveryOf } from '../../model/recovery.ts';
import { type Counted, isRequest } from '../../model/requests/batch.ts';
import { Totals } from '../../model/requests/totals.ts';
import { mean } from '../../model/statistics.ts';
import type { Result } from '../../model/verdict.ts';
import { shorten } from '../../print/columns.ts';
import { type Mark, present } from '../../print/document.ts';
import { expectationText, formatObjective } from '../expectations.ts';
import { latencyOf } from '../figures.ts';
import { outcomeOf, type ReportInput, reportWindow, runEnd, sortedCriteria } from '../input.ts';
import type { Latency } from '../latencies.ts';
import { gravest } from '../overview.ts';
import { promGrid, type RangeQueries, windowOf } from '../panels.ts';
import { loadSpan } from '../periods.ts';
import { Breakdown, type RouteRow } from '../requests/breakdown.ts';
import { isNodeOf } from '../requests/collect.ts';
import { readResult } from '../result_files.ts';
import { environmentFacts, formatLoad, loadName, setupFacts } from '../setup_facts.ts';
import { tellStory } from '../story/story.ts';
import { type HistoryEntry, type MemberUsage, PERCENTILES, type Served } from './entry.ts';
import { PERIODS, rounded, type Samples, withRange } from './noise.ts';
import { keepEntry } from './store.ts';

/** A record keeps the busiest routes and the largest members. */
const LISTED_MAX = 30;
const SENTENCE_MAX = 300;

/** The options of a report that say where the data of its run are. */
interface Sources extends Omit<RequestSource, 'api'> {
  readonly prometheus?: RangeQueries;
  readonly requests?: { readonly api?: PushQueries };
  readonly scrapeIntervalMs?: number;
}

/** What a record has beyond the input of the report. */
export interface Measured extends Partial<Pick<HistoryEntry, 'members' | 'othersShare'>> {
  /** The whole load, and then each of its periods. */
  readonly totals?: readonly Totals[];
  readonly routes?: readonly RouteRow[];
}

/** Never rejects. Without stored series there are no members. */
export async function measureRun(options: Sources): Promise<Measured> {
  const parts = [await measureRequests(options).catch(() => ({})), await measureMachine(options).catch(() => ({}))];
  return Object.assign({}, ...parts);
}

async function measureRequests(options: Sources): Promise<Measured> {
  const load = loadSpan(options.record);
  if (load === undefined) return {};
  const totals = Array.from({ length: 1 + PERIODS }, () => new Totals());
  const routes = new Breakdown();
  await readRequests({ ...options, api: options.requests?.api }, (batch) => {
    const period = Math.floor((PERIODS * (batch.to - load.from)) / (load.to - load.from));
    const shares = totals.slice(1).map((_, place) => Number(place === period));
    totals[0]!.add(batch);
    if (shares.includes(1)) totals[1 + period]!.add(batch);
    if (isRequest(batch)) routes.add(batch, shares);
  });
  return { totals, routes: routes.rows(isNodeOf(options.record)) };
}

export function entryOfRun(input: ReportInput, measured: Measured = {}): HistoryEntry {
  const { members = [], othersShare } = measured;
  const { record } = input;
  const { outcome = outcomeOf(record), headline } = tellStory(input).answer;
  const largest = members
    .toSorted((one, other) => (other.memoryBytes ?? 0) - (one.memoryBytes ?? 0))
    .slice(0, LISTED_MAX);
  return {
    version: 1,
    kind: 'run',
    id: record.id,
    startedAt: record.startedAt,
    outcome,
    headline: shorten(headline, SENTENCE_MAX),
    system: record.system,
    scenario: record.scenario.id,
    manifestFile: record.manifestFile,
    commit: record.commit,
    settings: settingsOf(record),
    criteria: sortedCriteria(record).map((each) => [
      each.alert,
      expectationText(each),
      each.result,
      each.result === 'pass' ? '' : shorten(each.reason, SENTENCE_MAX),
    ]),
    ...trafficOf(input, measured),
    capacity: record.verdict?.capacity?.requestsPerSecond,
    members: members.filter((member) => largest.includes(member)),
    memoryBytes: members.reduce((sum, { memoryBytes = 0 }) => sum + memoryBytes, 0) || undefined,
    othersShare,
    recoveries: recoveriesOf(record),
  };
}

function trafficOf(
  { figures, record }: ReportInput,
  { totals = [new Totals()], routes: rows = [] }: Measured,
): Pick<HistoryEntry, 'served' | 'routes'> {
  if (!figures) return { routes: [] };
  const { total, failed, servedPerSecond, counted } = figures;
  const seconds = (total - (failed ?? 0)) / servedPerSecond || loadedMs(record, runEnd(record)) / 1000 || 1;
  const percentiles = (latency: Latency | null, samples: Samples): Partial<Served> =>
    Object.fromEntries(
      PERCENTILES.filter((name) => Number.isFinite(latency?.[name])).map((name) => [
        name,
        withRange(latency![name], Number(name.slice(1)) / 100, samples, seconds),
      ]),
    );
  const route = (name: string, samples: Samples, latency: Latency | null) => {
    const { count, failed } = samples.tally;
    return { name, count, failed, perSecond: rounded((count - failed) / seconds), ...percentiles(latency, samples) };
  };
  const samplesOf = (kind: Counted | 'writes' | 'reads'): Samples => ({
    tally: totals[0]![kind],
    periods: totals.slice(1).map((period) => period[kind]),
  });
  const ofRequests = ({ name, group, ...samples }: RouteRow) => {
    // The report has the exact time of a single request.
    const { count, seconds: only } = samples.tally;
    const latency = count === 1 ? { p50: only, p95: only, p99: only, max: only } : latencyOf(samples.tally);
    return route(group === '' ? name : `${name} (${group})`, samples, latency);
  };
  const routes =
    counted === 'operations'
      ? [
          route('writes', samplesOf('writes'), figures.writeLatency),
          route('reads', samplesOf('reads'), figures.readLatency),
        ]
      : rows.map(ofRequests);
  const whole = { count: total, failed: failed ?? undefined, perSecond: rounded(servedPerSecond) };
  return {
    served: { ...whole, ...percentiles(figures.latency, samplesOf(counted)) },
    routes: routes
      .filter(({ count }) => count > 0)
      .sort((one, other) => other.count - one.count)
      .slice(0, LISTED_MAX),
  };
}

/** The memory is taken at the times of the report's charts, so its peak is the one in their legends. */
async function measureMachine({ prometheus, record, scrapeIntervalMs }: Sources): Promise<Measured> {
  const load = loadSpan(record);
  if (prometheus === undefined || load === undefined) return {};
  const { from, to } = reportWindow(record);
  const grid = promGrid(windowOf(from, to, scrapeIntervalMs));
  const read = async (expression: string) => {
    const series = await prometheus.queryRange(`sum by (member) (${expression})`, grid);
    return new Map(series.map(({ labels, points }) => [labels.member ?? '', points]));
  };
  const inLoad = (points: readonly (readonly [number, number])[] = []) =>
    points.filter(([time]) => time >= load.from && time <= load.to);
  const memory = await read('gameday_member_memory_bytes');
  const cpu = await read('gameday_member_cpu_seconds_total');
  const others = inLoad((await read('gameday_machine_processors_ratio{by=~"others|hypervisor"}')).get(''));
  const names = [...new Set([...memory.keys(), ...cpu.keys()])].sort(
    new Intl.Collator('en', { numeric: true }).compare,
  );
  const members = names.map((name): MemberUsage => {
    const loaded = inLoad(cpu.get(name));
    const [first, last] = [loaded[0]!, loaded.at(-1)!];
    const cores = loaded.length < 2 ? undefined : rounded(((last[1] - first[1]) * 1000) / (last[0] - first[0]), 4);
    return {
      name,
      cores,
      memoryBytes: Math.max(0, ...(memory.get(name) ?? []).map(([, bytes]) => bytes)) || undefined,
    };
  });
  return { members, othersShare: others.length === 0 ? undefined : rounded(mean(others.map(([, share]) => share)), 2) };
}

function settingsOf(record: RunRecord): HistoryEntry['settings'] {
  const { scenario } = record;
  const planned = scenario.faults.map(
    (fault) =>
      [
        `Fault ${fault.name}`,
        `${describeFaultRecord(initialFaultRecords(fault)[0]!)} at ${formatOffset(fault.atMs)}`,
      ] as const,
  );
  const objectives = [{ name: undefined, objectives: scenario.objectives }, ...scenario.faults].flatMap(
    ({ name: fault, objectives = {} }) =>
      Object.entries(objectives).map(([name, objective]) => {
        const label = `Objective ${name.replaceAll('_', ' ')}${fault === undefined ? '' : ` during ${fault}`}`;
        return [label, objective === null ? 'none' : formatObjective(objective)] as const;
      }),
  );
  return present<readonly [string, string]>([
    ['Scenario', scenario.id],
    ['System', `${record.system}, ${describeNodes(scenario)}`],
    record.backend !== undefined && ['Backend', record.backend],
    record.release !== undefined && ['Release', record.release],
    ...setupFacts(record),
    ['Load', `${loadName(scenario.load)}, ${formatLoad(scenario.load)}`],
    ...objectives,
    ...planned,
    ...environmentFacts(record),
  ]);
}

function recoveriesOf({ faults }: RunRecord): HistoryEntry['recoveries'] {
  const seconds = (ms: number | undefined) => (Number.isFinite(ms) ? ms! / 1000 : null);
  const unserved = ({ notBack }: FaultRecord) => (notBack?.result === 'fail' ? 'never' : null);
  return faults.flatMap((fault) => {
    const { outageMs, nodesMs } = recoveryOf(fault, faults);
    const isUnserved = fault.notBack?.result === 'fail' || fault.impact?.outages.at(-1)?.isOpen;
    return [
      [`${injectionName(fault)}: service back after`, isUnserved ? unserved(fault) : seconds(outageMs)],
      [`${injectionName(fault)}: nodes ready after the ${fault.isPermanent ? 'injection' : 'heal'}`, seconds(nodesMs)],
    ] as const;
  });
}

/** The released fields of `gate.json` that the history has. */
interface StoredGate extends Pick<HistoryEntry, 'version' | 'id' | 'startedAt'> {
  readonly machine: string;
  readonly sides: Readonly<Record<'base' | 'head', { readonly name: string; readonly commit?: string }>>;
  readonly expected?: string;
  readonly systems: readonly {
    readonly system: string;
    readonly result: Result | 'skipped' | 'error';
    readonly reason: string;
    readonly answersWrongly?: true;
  }[];
}

/** Returns undefined for a gate that has not ended, or that has another version. */
export function entryOfGate(folder: string, manifestFile?: string): HistoryEntry | undefined {
  // In a download, a link may lead anywhere.
  const isFile = (name: string) => lstatSync(join(folder, name), { throwIfNoEntry: false })?.isFile();
  const gate = isFile('gate.json') ? jsonOrUndefined<StoredGate>(join(folder, 'gate.json')) : undefined;
  if (gate?.version !== 1) return undefined;
  const { id, startedAt, machine, sides, expected, systems } = gate;
  const marks = systems.map(({ result, answersWrongly }): Mark => {
    if (result === 'fail' && expected !== undefined && !answersWrongly) return 'warning';
    return result === 'skipped' ? 'pass' : result === 'error' ? 'none' : result;
  });
  const worst = gravest(marks);
  const result = isFile(RUN_FILES.result) ? readResult(folder) : undefined;
  const { outcome = worst, headline = systems[marks.indexOf(worst)]?.reason ?? '' } = result ?? {};
  return {
    version: 1,
    kind: 'gate',
    id,
    startedAt,
    outcome,
    word: systems.every(({ result }) => result === 'skipped') ? 'skipped' : undefined,
    headline: shorten(headline, SENTENCE_MAX),
    system: systems.map(({ system }) => system).join(', '),
    scenario: 'gate',
    manifestFile,
    commit: sides.head.commit === undefined ? undefined : { hash: sides.head.commit },
    settings: [
      ['Base', sides.base.name],
      ['Head', sides.head.name],
      ['Machine', machine],
    ],
    criteria: [],
    routes: [],
    members: [],
    recoveries: [],
  };
}

/** Adds the gate in this folder to the history. Call it when the gate's files are written. Never throws. */
export function keepGateEntry(folder: string, manifestFile?: string): void {
  keepEntry(folder, () => entryOfGate(folder, manifestFile));
}
