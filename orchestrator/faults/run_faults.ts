/** Sets up the proxies and the token that a run's faults need, runs the schedule, and cleans up. */

import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import type { LinkPlan } from '../../api/system.ts';
import { Prng } from '../../basics/prng.ts';
import { systemClock } from '../context/clock.ts';
import type { Tools } from '../context/options.ts';
import { isProbed } from '../inputs/manifest/connected.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { readyTimeoutMs } from '../members/readiness.ts';
import type { ClusterNode } from '../members/types.ts';
import { GamedayError } from '../model/error.ts';
import { familyOf, hasFamily } from '../model/fault_kinds.ts';
import type { DialledLink } from '../model/links.ts';
import { type FaultRecord, RUN_FILES } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import { isSharded } from '../model/shards.ts';
import type { NodeProcess } from '../programs/process/adopted.ts';
import { Child } from '../programs/process/child.ts';
import { readProcessTable } from '../programs/process/process_table.ts';
import type { ProcessRegistry } from '../programs/process/registry.ts';
import { startToxiproxy, type ToxiproxyApi } from '../programs/toxiproxy.ts';
import type { ClusterDriver } from '../run/backend.ts';
import { ClusterWatch, type Observations } from './events/cluster_watch.ts';
import { createFaults } from './injectors.ts';
import { excusedByFaults } from './membership.ts';
import type { Silencers } from './monitoring.ts';
import { FaultScheduler, type Schedule } from './scheduler.ts';

export interface RunFaultsOptions {
  readonly loaded: LoadedScenario;
  readonly root: string;
  readonly runDirectory: string;
  readonly registry: ProcessRegistry;
  readonly tools: Tools;
  readonly seed: number;
  /** Undefined if the orchestrator and k6 cannot be silenced. */
  readonly silencers?: Silencers;
  /** Replaces the injectors that work differently on the run's backend. */
  readonly overrides?: ClusterDriver['faults'];
  /** Whether to watch roles and readiness even if no fault waits for them. */
  readonly isObserving?: boolean | undefined;
  readonly onChange: (outcome: FaultRecord) => void;
  /** Called when a node has become a member, or has ceased to be one. */
  readonly onMembers?: () => void;
}

export function needsLinks({ faults }: Scenario): boolean {
  return hasFamily(faults, 'link');
}

export function needsFaultEndpoints({ scenario, manifest }: Pick<LoadedScenario, 'scenario' | 'manifest'>): boolean {
  return scenario.faults.some(({ kind }) => familyOf(kind, manifest) === 'node');
}

/** Creates the bearer token for the fault endpoints of one cluster's nodes. */
export function newFaultToken(): string {
  return randomBytes(24).toString('hex');
}

interface Toxiproxy {
  readonly child: NodeProcess;
  readonly api: ToxiproxyApi;
}

export class RunFaults {
  readonly #options: RunFaultsOptions;
  readonly #abort = new AbortController();
  #toxiproxy: Toxiproxy | undefined;
  #dialled: readonly LinkPlan[] = [];
  #scheduler: FaultScheduler | undefined;
  #watch: ClusterWatch | undefined;
  readonly #watchEnd = new AbortController();
  #running: Promise<void> = Promise.resolve();
  #hasFinished = false;

  constructor(options: RunFaultsOptions) {
    this.#options = options;
  }

  /** Returns the options that the cluster must be started with to support the scenario's faults. */
  clusterOptions(): {
    readonly openLinks?: (dialled: readonly DialledLink[]) => Promise<readonly LinkPlan[]>;
    readonly faultToken?: string;
  } {
    const { scenario } = this.#options.loaded;
    return {
      openLinks: needsLinks(scenario) ? (dialled) => this.#openLinks(dialled) : undefined,
      faultToken: needsFaultEndpoints(this.#options.loaded) ? newFaultToken() : undefined,
    };
  }

  get toxiproxyUrl(): string | undefined {
    return this.#toxiproxy?.api.url;
  }

  /** What was seen of roles and readiness. Undefined if nothing was watched. */
  get observations(): Observations | undefined {
    return this.#watch?.observations;
  }

  /** Takes over the proxies of an orchestrator that was killed. */
  adopt(toxiproxy: Toxiproxy | undefined, links: readonly LinkPlan[] = []): void {
    this.#toxiproxy = toxiproxy;
    this.#dialled = links;
  }

  begin(
    nodes: readonly ClusterNode[],
    schedule: Schedule,
    signal: AbortSignal,
    earlier?: readonly FaultRecord[],
  ): void {
    const { loaded, seed, root, runDirectory, silencers, overrides, onChange } = this.#options;
    const { manifest, scenario } = loaded;
    const spawn = {
      spawn: this.#spawn,
      workingDirectory: root,
      logFile: join(runDirectory, RUN_FILES.logs, 'packet-loss.log'),
    };
    const peerPort = manifest.links?.port;
    const notPrepared = 'the cluster was started without support for it';
    if (this.#options.isObserving || scenario.faults.some(({ when, calmMs }) => (when ?? calmMs) !== undefined)) {
      this.#watch = new ClusterWatch(nodes, Object.keys(manifest.roles ?? {}), systemClock);
      void this.#watch.run(AbortSignal.any([signal, this.#watchEnd.signal]));
    }
    this.#scheduler = new FaultScheduler({
      watch: this.#watch,
      plans: scenario.faults,
      earlier,
      nodes,
      faults: {
        ...createFaults({
          manifest,
          silencers,
          links: this.#toxiproxy && { api: this.#toxiproxy.api, dialled: this.#dialled, nodes, readProcessTable },
          ...(peerPort === undefined || nodes.some(({ pid }) => pid === undefined)
            ? {}
            : { loss: { ...spawn, ports: nodes.map(({ place }) => place.ports[peerPort]!) } }),
          hasFaultEndpoints: needsFaultEndpoints(loaded),
          hasOwnDisks: nodes.some(({ disk }) => disk !== undefined),
          membership: {
            onMembers: this.#options.onMembers,
            cutShort: schedule.cutShort,
            excuse: scenario.examinesMembers ? excusedByFaults(() => this.#scheduler!.outcomes, schedule) : undefined,
          },
          remedy: { links: notPrepared, nodes: notPrepared },
        }),
        ...overrides?.(nodes),
      },
      clock: systemClock,
      probed: isProbed(manifest),
      hasLeaders: manifest.roles?.leader !== undefined,
      hasShards: isSharded(manifest),
      readyTimeoutMs: readyTimeoutMs(manifest),
      random: new Prng(seed).fork('faults'),
      onChange,
    });
    this.#running = this.#scheduler.run(schedule, AbortSignal.any([signal, this.#abort.signal]));
    // `finish` or `stop` awaits this promise. Until then, a rejection must not count as unhandled.
    this.#running.catch(() => undefined);
  }

  /** Throws if Toxiproxy has exited. The nodes are then disconnected, which must not count against the system. */
  assertLinked(): void {
    const status = this.#toxiproxy?.child.status;
    if (status === undefined) return;
    const how = status.signal ? `was ended by ${status.signal}` : `exited with code ${status.code}`;
    throw new GamedayError(
      'TOXIPROXY',
      `toxiproxy ${how} during the run, which cut all connections between the nodes: see ${RUN_FILES.logs}/toxiproxy.log`,
    );
  }

  /** Resolves when the system has recovered from all faults, or at the schedule's `giveUpAt`. */
  async finish(): Promise<void> {
    await this.#running;
    this.#hasFinished = true;
    this.#watchEnd.abort();
  }

  /** Cancels the injections that are still planned. */
  abort(reason: unknown): void {
    this.#abort.abort(reason);
  }

  /** Heals all active faults. Never rejects: a failed heal is recorded in the fault's outcome. */
  async heal(): Promise<void> {
    this.#watchEnd.abort();
    // A permanent fault looks for its effect when it is undone, which an abort would skip.
    if (!this.#hasFinished) this.#abort.abort();
    await this.#running.catch(() => undefined);
    await this.#scheduler?.healAll();
  }

  /** Stops Toxiproxy. Call after the nodes have stopped, because it disconnects them. */
  async stop(graceMs: number): Promise<void> {
    await this.#toxiproxy?.child.stop(graceMs);
  }

  readonly #spawn = (child: Parameters<typeof Child.start>[0]) => Child.start(child, this.#options.registry);

  /** Opens a proxy for each link. If the nodes move to other ports, a second call reuses the Toxiproxy process. */
  async #openLinks(dialled: readonly DialledLink[]): Promise<readonly LinkPlan[]> {
    const { root, runDirectory, tools } = this.#options;
    if (this.#toxiproxy === undefined) {
      this.#toxiproxy = await startToxiproxy({
        binary: tools.get('toxiproxy-server')!.path,
        spawn: this.#spawn,
        workingDirectory: root,
        logFile: join(runDirectory, RUN_FILES.logs, 'toxiproxy.log'),
      });
    }
    this.#dialled = await this.#toxiproxy.api.openLinks(dialled);
    return this.#dialled;
  }
}
