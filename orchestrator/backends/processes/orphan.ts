/** A run whose orchestrator was killed. Its nodes, Prometheus and k6 go on without it, and are taken over as they are. */

import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan } from '../../../api/system.ts';
import { FAILED_TEST } from '../../../tools/k6/interface.ts';
import { whyNotResumable } from '../../context/pause.ts';
import { type KilledRun, type ResumeState, readResumeState } from '../../context/resume_state.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { waitUntilReady } from '../../members/readiness.ts';
import type { ClusterNode, ClusterOptions } from '../../members/types.ts';
import { BRIDGE } from '../../model/bridge.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import { type FaultRecord, RUN_FILES, type RunRecord } from '../../model/record.ts';
import { SCRAPE_PROXY } from '../../model/scrape_targets.ts';
import { k6Name, loadFiles, type Segment } from '../../model/segment.ts';
import { stopTimeoutMs } from '../../model/stop_timeout.ts';
import { K6 } from '../../programs/k6/k6.ts';
import { AdoptedProcess } from '../../programs/process/adopted.ts';
import type { ExitStatus } from '../../programs/process/exit_status.ts';
import { endLeftovers } from '../../programs/process/leftovers.ts';
import { isAlive } from '../../programs/process/process_tree.ts';
import { type RegisteredProcess, readRegistry } from '../../programs/process/registry.ts';
import { PromApi } from '../../programs/prometheus/api.ts';
import type { Prometheus } from '../../programs/prometheus/server.ts';
import { ToxiproxyApi } from '../../programs/toxiproxy.ts';
import { ProcessCluster } from './cluster.ts';
import { loopbackNetwork } from './network/loopback.ts';

/** Matches the folders with the credentials of `--remote-write`, the judge's copies, and the `.hold-*` of earlier versions. */
const TEMPORARY_FOLDER = /^\.(remote-write|hold|judge)-/;

export class Orphan implements KilledRun {
  readonly path: string;
  /** The record as the killed orchestrator left it. */
  readonly record: RunRecord;
  readonly state: ResumeState;
  /** The registered processes that still run. A node counts if any of its processes does. */
  readonly processes: readonly RegisteredProcess[];
  #lastSeen: Promise<number> | undefined;

  private constructor(path: string, record: RunRecord, state: ResumeState) {
    this.path = path;
    this.record = record;
    this.state = state;
    this.processes = (readRegistry(join(path, RUN_FILES.processes))?.processes ?? []).filter(isAlive);
  }

  /** The orphaned run, or the reason why it cannot be resumed. */
  static find(path: string, record: RunRecord): Orphan | string {
    if (record.cutShort !== undefined) return 'its load was stopped';
    if (record.interrupted !== undefined)
      return `it was stopped by ${record.interrupted.signal}, and its nodes with it`;
    if (record.load === null) return 'its load never started';
    if (record.phases.some(({ name }) => name === 'stopping')) return 'it has already finished';
    const state = readResumeState(path);
    if (state === undefined) return 'another version of Gameday started it';
    if (state.plan === undefined) return 'its nodes are not processes on this machine';
    if (state.isEnclosed) return 'it ran in namespaces of its own';
    const orphan = new Orphan(path, record, state);
    return whyNotResumable(record.scenario, record.faults) ?? orphan.#whyNotAdoptable() ?? orphan;
  }

  #whyNotAdoptable(): string | undefined {
    if (this.#process('alertmanager') !== undefined) return 'it is a drill with --page';
    const needed = ['prometheus', ...(this.state.toxiproxyUrl === undefined ? [] : ['toxiproxy'])];
    if (this.record.bridge !== undefined) needed.push(BRIDGE);
    const started = readRegistry(join(this.path, RUN_FILES.processes))?.processes ?? [];
    if (started.some(({ name }) => name === SCRAPE_PROXY)) needed.push(SCRAPE_PROXY);
    const gone = needed.find((name) => this.#process(name) === undefined);
    if (gone !== undefined) return `its ${gone} is no longer running`;
    const { segment, earlierSegments = [] } = this.state;
    if (segment.waiting === 'in setup') return "it was killed in the script's setup(), so its history is not complete";
    return [...earlierSegments, segment].every((each) => this.isRunning(each) || this.#loadStatus(each).code !== null)
      ? undefined
      : 'k6 was killed too, so its history is not complete';
  }

  /** When Prometheus last got an answer from the killed orchestrator. */
  lastSeen(): Promise<number> {
    this.#lastSeen ??= this.#askLastSeen();
    return this.#lastSeen;
  }

  async #askLastSeen(): Promise<number> {
    const api = new PromApi(this.state.prometheusUrl);
    const { startedAt } = this.record;
    const found = await api.samples('gameday_run_info', Date.now(), Date.now() - startedAt).finally(() => api.close());
    return Math.max(startedAt, ...found.map(({ points }) => points.at(-1)![0]));
  }

  prometheus(): Prometheus {
    const child = this.#process('prometheus')!;
    const url = this.state.prometheusUrl;
    const api = new PromApi(url);
    const stop = async (graceMs = 10_000) => {
      await Promise.all([api.close(), child.stop(graceMs)]);
      return 'clean' as const;
    };
    return { url, pid: child.pid, api, stop, hasEnded: () => child.status !== undefined };
  }

  /** Undoes the faults that were in force. A node that has ended without a fault, or does not get ready, is left to the rules. */
  async cluster(options: ClusterOptions): Promise<ProcessCluster> {
    const { nodes, backing = [], links, faultToken, otlpEndpoint }: ClusterPlan = this.state.plan!;
    const ports = [...nodes, ...backing].map((place) => place.ports);
    const receiver = { otlpEndpoint: options.otlpEndpoint ?? otlpEndpoint, isUntraced: otlpEndpoint === undefined };
    const cluster = ProcessCluster.of({ ...options, links, faultToken, ...receiver }, ports);
    const url = this.state.toxiproxyUrl;
    const toxiproxy =
      url === undefined ? undefined : { child: this.#process('toxiproxy')!, api: new ToxiproxyApi(url) };
    await toxiproxy?.api.reset();
    for (const node of cluster.inStartOrder) {
      const child = this.#process(node.name);
      if (child !== undefined) node.member.adopt(child);
      // Resume even if the command is not paused: the orchestrator may have died after pausing only some of the processes.
      if (node.state !== 'stopped') {
        node.member.resume();
        node.member.watchForExit();
      }
      for (const sidecar of node.sidecars)
        if (sidecar.state === 'stopped' && this.#wasEnded(sidecar)) await sidecar.start();
      if (!this.#wasEnded(node)) continue;
      // A node that still runs may be in the middle of its shutdown.
      await node.terminate(stopTimeoutMs(options.manifest), options.signal);
      await node.start();
    }
    const running = cluster.nodes.filter(({ state }) => state !== 'stopped');
    const heal = (node: ClusterNode) => faultToken !== undefined && node.applyFaults({});
    // A node that is still starting does not answer, and has no faults.
    await Promise.allSettled(running.map(heal));
    await waitUntilReady(running, options).catch(() => options.signal.throwIfAborted());
    for (const node of running) if (await node.isReady()) await heal(node);
    return Object.assign(cluster, { network: loopbackNetwork(cluster, options, toxiproxy) });
  }

  /** Whether an unhealed fault ended this node. Older records name servers only in the target: `nats`, `nats:0`. */
  #wasEnded({ index, service, place, isAuxiliary }: ClusterNode): boolean {
    const isTarget = ({ target, node, nodes = [], servers }: FaultRecord) =>
      service === undefined
        ? node === index || nodes.includes(index)
        : (servers?.some(({ position }) => position === index) ??
          [service, `${service}:${place.index}`].includes(isAuxiliary ? target.split(':')[0]! : target));
    return this.record.faults.some(
      (fault) =>
        FAULTS[fault.kind].restartsNode &&
        fault.healthBefore !== undefined &&
        fault.healedAt === undefined &&
        isTarget(fault),
    );
  }

  /** Ends the processes that were not taken over, and deletes the killed orchestrator's temporary folders. */
  async cleanUpLeftovers(processes: readonly RegisteredProcess[], graceMs: number): Promise<void> {
    await endLeftovers(
      processes.map((each) => ({ ...each, runId: this.record.id })),
      graceMs,
    );
    for (const name of readdirSync(this.path)) if (TEMPORARY_FOLDER.test(name)) tidyAway(join(this.path, name));
  }

  isRunning(segment: Segment): boolean {
    const child = this.#k6Process(segment);
    return child !== undefined && child.status === undefined;
  }

  k6(segment: Segment): K6 {
    const { number, apiPort } = segment;
    const child = this.#k6Process(segment);
    // The fault `silence` may have paused k6.
    child?.signal('SIGCONT');
    const exited = Promise.resolve(child?.exited).then(() => this.#loadStatus(segment));
    const stop = async (graceMs: number) => child?.stop(graceMs) ?? exited;
    const signal = (name: NodeJS.Signals) => child?.signal(name);
    const logFile = join(this.path, loadFiles(number).logPath);
    const collectsFirst = this.record.scenario.load.hasOwnCore;
    return new K6({ status: undefined, exited, stop, signal }, apiPort, logFile, { collectsFirst });
  }

  /** Infers k6's exit status from its files, since only a parent learns an exit code. The judge finds crossed thresholds in the summary. */
  #loadStatus({ number }: Segment): ExitStatus {
    const { summaryPath, logPath } = loadFiles(number);
    if (!existsSync(join(this.path, summaryPath))) return { code: null, signal: 'SIGKILL' };
    const log = readFileSync(join(this.path, logPath), 'utf8');
    if (/^test (run was )?aborted/m.test(log)) return { code: null, signal: 'SIGTERM' };
    return { code: /marked as failed/.test(log) ? FAILED_TEST.marked : 0, signal: null };
  }

  #k6Process({ number }: Segment): AdoptedProcess | undefined {
    // Earlier versions ran one k6 at a time, under one name.
    return this.#process(k6Name(this.state.earlierSegments === undefined ? 0 : number));
  }

  #process(wanted: string): AdoptedProcess | undefined {
    const found = this.processes.find(({ name }) => name === wanted);
    return found && new AdoptedProcess(found);
  }
}
