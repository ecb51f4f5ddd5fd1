/**
 * Exports what each member uses, as Gameday sees it from outside, so that a member that exports nothing is measured, too.
 * A scrape gets the last samples and waits for nothing. The pauses between samples grow with their cost.
 */

import { setTimeout as delay, setImmediate as nextTurn } from 'node:timers/promises';
import type { Metrics } from '../../../basics/metrics.ts';
import type { Probes, Usage } from '../../members/member.ts';
import type { Cluster, ClusterNode } from '../../members/types.ts';
import { roomAround } from '../../programs/disk/disk_use.ts';
import { ConnectionTables } from '../../programs/process/connection_tables.ts';
import type { ConnectionEnd } from '../../programs/process/proc_net.ts';
import { type ProcessTable, readProcessTable } from '../../programs/process/process_table.ts';
import { LinkSeries } from './link_series.ts';
import { LinkWatch } from './links.ts';
import { type Figures, MemberSeries } from './series.ts';

/** The least time from one sample to the next, and the pause after it as a multiple of its cost. */
const PACES = {
  usage: { everyMs: 1000, factor: 50 },
  processes: { everyMs: 3000, factor: 300 },
  connections: { everyMs: 1000, factor: 200 },
  links: { everyMs: 1000, factor: 100 },
  disk: { everyMs: 5000, factor: 100 },
};
/** A pass that a busy machine has held up does not stop the sampling for longer. */
const PAUSE_MS_MAX = 120_000;
/** The longest waits of a run: for the first sample, and for the meters, whose start would disturb the load. */
const WAIT_MS = { sample: 300, meters: 10_000 };
/** The gap between two members spreads the pass of a large cluster. */
const DISK_GAP_MS = 200;
/** Before Linux 6.2, descriptors are counted by listing them. */
const DESCRIPTORS_PER_MS = 2000;
/** Each meter is a process, so a cluster with more members than this gets no meters. */
const METERS_MAX = 32;

type Pace = (typeof PACES)['usage'];

interface Sampled {
  readonly node: ClusterNode;
  readonly series: MemberSeries;
  /** Its processes at the last search, and the id of its command at that time. */
  found?: { readonly pids: readonly number[]; readonly command: number | undefined };
  /** Absent while it is down. */
  probes?: Probes | undefined;
}

export class MemberSampler {
  readonly #members: readonly Sampled[];
  readonly #stopper = new AbortController();
  readonly #metrics: Metrics;
  readonly #runDirectory: string;
  #links: LinkWatch | undefined;
  /** Takes the place of the meters if the members share a network. */
  #loopback: LinkSeries | undefined;
  #nextSearchAt = 0;

  constructor({ all }: Pick<Cluster, 'all'>, metrics: Metrics, runDirectory: string) {
    const nodes = all.filter(({ member }) => member.usage !== undefined);
    const series = MemberSeries.create(nodes, metrics);
    this.#members = nodes.map((node, index) => ({ node, series: series[index]! }));
    this.#metrics = metrics;
    this.#runDirectory = runDirectory;
  }

  /** Resolves with the first sample, or without it if that is slow. */
  async start(): Promise<void> {
    if (this.#members.length === 0) return;
    const first = new Promise<void>((resolve) => this.#repeat(PACES.usage, () => this.sampleUsage().finally(resolve)));
    void first.then(() => {
      void this.#repeat(PACES.connections, () => this.sampleConnections());
      void this.#repeat(PACES.disk, () => this.sampleDisks());
    });
    await Promise.race([first, delay(WAIT_MS.sample, undefined, { ref: false })]);
  }

  /** Also samples the links. Resolves when each meter has answered or failed, or after a time limit. Rejects as `openMeters` does. */
  async startLinks({ openMeters }: Pick<Cluster, 'openMeters'>, signal: AbortSignal): Promise<void> {
    if (this.#members.length < 2) return;
    if (openMeters === undefined) this.#loopback = new LinkSeries(this.#metrics, false);
    if (this.#members.length > METERS_MAX) return;
    const places = await openMeters?.(AbortSignal.any([signal, this.#stopper.signal])).catch((error: unknown) => {
      if (!this.#stopper.signal.aborted) throw error;
    });
    if (places === undefined || this.#stopper.signal.aborted) return;
    const links = new LinkWatch(places, this.#metrics);
    this.#links = links;
    void this.#repeat(PACES.links, async () => links.sample());
    const started = Promise.all(this.#members.map(({ node, probes }) => links.follow(node, probes?.life ?? '')));
    await Promise.race([started, delay(WAIT_MS.meters, undefined, { signal, ref: false })]);
  }

  stop(): void {
    this.#stopper.abort();
    this.#links?.stop();
  }

  /** Each of the three passes resolves with its cost in milliseconds. */
  async sampleUsage(): Promise<number> {
    this.#findProcesses();
    const samples: Promise<number>[] = [];
    for (const member of this.#members) {
      samples.push(this.#sample(member));
      await nextTurn();
    }
    return (await Promise.all(samples)).reduce((sum, costMs) => sum + costMs, 0);
  }

  async sampleConnections(): Promise<number> {
    const tables = new ConnectionTables();
    const ends = new Map<ClusterNode, readonly ConnectionEnd[]>();
    const before = process.cpuUsage();
    for (const member of this.#members)
      await this.#probe(member, async (probes) => {
        const found = await probes.connections(tables);
        if (found?.ends !== undefined) ends.set(member.node, found.ends);
        return { connections: found?.count };
      });
    this.#loopback?.noteEnds(ends);
    const { user, system } = process.cpuUsage(before);
    return (user + system) / 1000;
  }

  /** Other programs do this work, so its cost is taken to be the time that has passed. */
  async sampleDisks(): Promise<number> {
    const { signal } = this.#stopper;
    const isProcess = ({ node }: Sampled) => node.member.processes !== undefined;
    const passBegunAt = performance.now();
    // Docker counts all files of a container. Those that a process leaves anywhere show only in the file system.
    const room = this.#members.some(isProcess) ? await roomAround(this.#runDirectory, signal) : undefined;
    let costMs = performance.now() - passBegunAt;
    for (const member of this.#members) {
      const begunAt = performance.now();
      // Nothing can be run in a paused container, and its disk does not change.
      if (member.node.state === 'paused') continue;
      await this.#probe(member, async (probes) => {
        const { diskBytes, diskFreeBytes } = await probes.disk(signal);
        return { diskBytes, diskFreeBytes, diskRoomBytes: isProcess(member) ? room : undefined };
      });
      costMs += performance.now() - begunAt;
      await delay(DISK_GAP_MS, undefined, { signal, ref: false });
    }
    return costMs;
  }

  async #repeat({ everyMs, factor }: Pace, pass: () => Promise<number>): Promise<void> {
    const { signal } = this.#stopper;
    for (let lastCostMs = 0; !signal.aborted;) {
      const begunAt = performance.now();
      const costMs = await pass().catch(() => 0);
      // One slow pass may be chance, so the pause follows the cheaper of the last two.
      const dueAt = begunAt + Math.max(everyMs, Math.min(PAUSE_MS_MAX, Math.min(costMs, lastCostMs) * factor));
      lastCostMs = costMs;
      await delay(Math.max(1, dueAt - performance.now()), undefined, { signal, ref: false }).catch(() => undefined);
    }
  }

  /** The table of all processes costs much more than a sample, so it is read rarely, and when a member has started. */
  #findProcesses(): void {
    const begunAt = performance.now();
    const isDue = begunAt >= this.#nextSearchAt;
    let table: ProcessTable | undefined;
    for (const member of this.#members) {
      const { node, found } = member;
      if (node.member.processes === undefined || node.state === 'stopped') continue;
      if (!isDue && found?.command === node.pid) continue;
      table ??= readProcessTable();
      member.found = { pids: node.processIds(table), command: node.pid };
    }
    const { everyMs, factor } = PACES.processes;
    const pauseMs = Math.min(PAUSE_MS_MAX, (performance.now() - begunAt) * factor);
    if (isDue) this.#nextSearchAt = begunAt + Math.max(everyMs, pauseMs);
  }

  async #sample(member: Sampled): Promise<number> {
    const { node, series, found } = member;
    let usage: Usage | undefined;
    // A member that has started since the search is sampled in the next pass.
    if (node.state !== 'stopped' && found?.command === node.pid)
      usage = await node.use.sample(found?.pids).catch(() => undefined);
    const holdings = await usage?.probes?.holdings().catch(() => undefined);
    member.probes = usage?.probes;
    if (member.probes) void this.#links?.follow(node, member.probes.life);
    series.noteUsage(usage, holdings);
    return (usage?.probes?.costMs ?? 0) + (holdings?.openFds ?? 0) / DESCRIPTORS_PER_MS;
  }

  /** The figures of a member that has started again meanwhile are dropped. */
  async #probe(member: Sampled, read: (probes: Probes) => Promise<Figures>): Promise<void> {
    const { node, probes, series } = member;
    if (probes === undefined || node.state === 'stopped' || this.#stopper.signal.aborted) return;
    const figures = await read(probes).catch(() => ({}));
    if (member.probes?.life === probes.life) series.note(figures);
  }
}
