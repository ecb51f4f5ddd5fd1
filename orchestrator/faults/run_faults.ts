/** Sets up the token that a run's faults need, runs the schedule, and heals. */

import { randomBytes } from 'node:crypto';
import { Prng } from '../../basics/prng.ts';
import { systemClock } from '../context/clock.ts';
import { isProbed } from '../inputs/manifest/connected.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { readyTimeoutMs } from '../members/readiness.ts';
import type { Cluster } from '../members/types.ts';
import type { ClusterWatch, Observations } from '../members/watch/cluster_watch.ts';
import { familyOf } from '../model/fault_kinds.ts';
import type { FaultRecord } from '../model/record.ts';
import { isSharded } from '../model/shards.ts';
import { createFaults } from './injectors.ts';
import { excusedByFaults } from './membership.ts';
import type { Silencers } from './monitoring.ts';
import type { Schedule } from './schedule.ts';
import { FaultScheduler } from './scheduler.ts';
import type { Pressure } from './spike.ts';
import { standInTargets } from './stand_ins.ts';
import type { LastWrite } from './writes.ts';

export interface RunFaultsOptions {
  readonly loaded: LoadedScenario;
  readonly seed: number;
  /** Follows the load's history. */
  readonly lastWrite?: LastWrite;
  /** Undefined if the orchestrator and k6 cannot be silenced. */
  readonly silencers?: Silencers;
  /** Asks k6 what it has started. */
  readonly pressure?: () => Promise<Pressure | undefined>;
  /** Whether to watch roles and readiness even if no fault waits for them. */
  readonly isObserving?: boolean | undefined;
  readonly onChange: (outcome: FaultRecord) => void;
  /** Called when a node has become a member, or has ceased to be one. */
  readonly onMembers?: () => void;
}

export function needsFaultEndpoints({ scenario, manifest }: Pick<LoadedScenario, 'scenario' | 'manifest'>): boolean {
  return scenario.faults.some(({ kind }) => familyOf(kind, manifest) === 'node');
}

/** Creates the bearer token for the fault endpoints of one cluster's nodes. */
export function newFaultToken(): string {
  return randomBytes(24).toString('hex');
}

export class RunFaults {
  readonly #options: RunFaultsOptions;
  readonly #abort = new AbortController();
  #scheduler: FaultScheduler | undefined;
  #watch: ClusterWatch | undefined;
  readonly #watchEnd = new AbortController();
  #running: Promise<void> = Promise.resolve();
  #hasFinished = false;

  constructor(options: RunFaultsOptions) {
    this.#options = options;
  }

  /** Returns the options that the cluster must be started with to support the scenario's faults. */
  clusterOptions(): { readonly faultToken?: string } {
    return { faultToken: needsFaultEndpoints(this.#options.loaded) ? newFaultToken() : undefined };
  }

  /** What was seen of roles and readiness. Undefined if nothing was watched. */
  get observations(): Observations | undefined {
    return this.#watch?.observations;
  }

  begin(cluster: Cluster, schedule: Schedule, signal: AbortSignal, earlier?: readonly FaultRecord[]): void {
    const { loaded, seed, silencers, onChange } = this.#options;
    const { manifest, scenario } = loaded;
    const nodes = cluster.all;
    const notPrepared = 'the cluster was started without support for it';
    const waits = scenario.faults.some(({ when, calmMs }) => (when ?? calmMs) !== undefined);
    if (this.#options.isObserving || waits || scenario.load.endsEarly) {
      this.#watch = cluster.watch;
      this.#watch.observe(AbortSignal.any([signal, this.#watchEnd.signal]));
    }
    this.#scheduler = new FaultScheduler({
      watch: this.#watch,
      isTrial: this.#options.isObserving,
      plans: scenario.faults,
      load: scenario.load,
      lastWrite: scenario.examinesMembers && scenario.load.history ? this.#options.lastWrite : undefined,
      earlier,
      nodes,
      faults: createFaults({
        manifest,
        silencers,
        pressure: this.#options.pressure,
        cluster,
        hasFaultEndpoints: needsFaultEndpoints(loaded),
        hasOwnDisks: nodes.some(({ disk }) => disk !== undefined),
        membership: {
          onMembers: this.#options.onMembers,
          cutShort: schedule.cutShort,
          excuse: scenario.examinesMembers ? excusedByFaults(() => this.#scheduler!.outcomes, schedule) : undefined,
        },
        rollout: {
          clock: systemClock,
          schedule,
          members: nodes,
          readyTimeoutMs: readyTimeoutMs(manifest),
          restartsInTurns:
            scenario.load.endsAtRecovery === true &&
            scenario.faults.some(({ kind, roll }) => kind === 'restart' && roll),
        },
        remedy: { links: notPrepared, nodes: notPrepared },
      }),
      standIns: standInTargets(cluster.standIns),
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

  /** Resolves when the system has recovered from all faults, or at the schedule's `giveUpAt`. */
  async finish(): Promise<void> {
    await this.#running;
    this.#hasFinished = true;
    this.#watchEnd.abort();
  }

  /** Resolves when a load with `ends_early` has shown enough. */
  waitForEnd(schedule: Schedule, signal: AbortSignal): Promise<void> {
    return this.#scheduler!.waitForEnd(schedule, signal);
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
}
