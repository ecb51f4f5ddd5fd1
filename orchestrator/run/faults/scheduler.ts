/**
 * Injects and heals the faults of a scenario on the load's clock and measures how long the system takes to recover.
 *
 * Two recoveries are measured for each fault. The *service* has recovered when a client's request that began after the injection
 * succeeded through any node: counted from the injection. The *system* has recovered when, after the heal, the service and every
 * node are ready again: counted from the heal.
 */

import { messageOf } from '../../../kit/errors.ts';
import type { Prng } from '../../../kit/prng.ts';
import { OBSERVERS } from '../../../kit/system.ts';
import { roundingOf } from '../../model/process_share.ts';
import { type FaultRecord, injectionName, plannedInjections } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import type { ClusterNode } from '../cluster/types.ts';
import type { Clock } from './clock.ts';
import { chooseTargets, divide } from './target.ts';
import type { Faults, Finding, Heal, Strike } from './types.ts';

export interface SchedulerOptions {
  readonly plans: readonly FaultPlan[];
  /** The records of a resumed run. Injections that have happened or failed are not repeated. */
  readonly earlier?: readonly FaultRecord[];
  readonly nodes: readonly ClusterNode[];
  readonly faults: Faults;
  readonly clock: Clock;
  readonly random: Prng;
  /** Whether the manifest has a `probe`. Without one, recovery depends only on the nodes' readiness. */
  readonly probed: boolean;
  /** Called whenever an outcome changes. */
  readonly onChange: (outcome: FaultRecord) => void;
}

/** The time limits of a run's faults, in epoch milliseconds. */
export interface Schedule {
  readonly loadStartedAt: number;
  /** The end of a resumed run's pause. Overdue faults wait until then. */
  readonly notBefore?: number;
  /** The end of the load. A late injection that would last beyond it is skipped. */
  readonly loadEndsAt: number;
  /** The time at which waiting for recoveries ends. */
  readonly giveUpAt: number;
}

const POLL_MS = 50;
const PROBE_TIMEOUT_MS = 1000;
/** How long to search for a target. During an election, for example, there is no leader. */
const TARGET_TIMEOUT_MS = 3000;
/** An injection that is delayed by no more than this counts as on time. */
const LATE_MS_MIN = 250;

/** One planned injection. `name` is its key in the scheduler's outcomes. */
interface Injection {
  readonly name: string;
  readonly plan: FaultPlan;
  readonly plannedAt: number;
}

/** A strike whose targets are chosen, without the callbacks that the injection adds. */
type TargetedStrike = Omit<Strike, 'struck' | 'note'>;

interface Injected {
  readonly injectedAt: number;
  /** Resolves to whether clients were served again before `giveUpAt`. */
  readonly service: Promise<boolean>;
}

export class FaultScheduler {
  readonly #options: SchedulerOptions;
  readonly #outcomes = new Map<string, FaultRecord>();
  /** The heal of each active fault, by the name of the injection. */
  readonly #heals = new Map<string, Heal>();

  constructor(options: SchedulerOptions) {
    this.#options = options;
    for (const record of options.earlier ?? options.plans.flatMap(plannedInjections))
      this.#outcomes.set(injectionName(record), record);
  }

  get outcomes(): readonly FaultRecord[] {
    return [...this.#outcomes.values()];
  }

  /**
   * Runs all faults at their times after the start of the load. Resolves when the system has recovered from all of
   * them, or at `giveUpAt`. An abort cancels the planned faults and rejects; `healAll` then heals the active ones.
   */
  async run(schedule: Schedule, signal: AbortSignal): Promise<void> {
    const settled = await Promise.allSettled(this.#options.plans.map((plan) => this.#runPlan(plan, schedule, signal)));
    signal.throwIfAborted();
    for (const result of settled) if (result.status === 'rejected') throw result.reason;
    for (const [name, outcome] of this.#outcomes) {
      const error = outcome.error ?? whyInvalid(outcome, this.outcomes);
      if (error !== outcome.error) this.#update(name, { error });
    }
  }

  /** Heals all active faults. Never rejects: a failed heal is recorded in the fault's outcome. */
  async healAll(): Promise<void> {
    await Promise.all([...this.#heals.keys()].map((name) => this.#heal(name)));
  }

  /** Runs a fault's injections in sequence. Each waits until the system has recovered from the previous one. */
  async #runPlan(plan: FaultPlan, schedule: Schedule, signal: AbortSignal): Promise<void> {
    for (const [index, record] of plannedInjections(plan).entries()) {
      const { injectedAt, error } = this.#outcomes.get(injectionName(record))!;
      if (injectedAt !== undefined || error !== undefined) continue;
      const dueAt = schedule.loadStartedAt + plan.atMs + index * (plan.repeat?.everyMs ?? 0);
      const plannedAt = Math.max(dueAt, schedule.notBefore ?? dueAt);
      await this.#runOne({ name: injectionName(record), plan, plannedAt }, schedule, signal);
    }
  }

  async #runOne(injection: Injection, { loadEndsAt, giveUpAt }: Schedule, signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const { name, plan, plannedAt } = injection;
    await clock.until(plannedAt, signal);
    const lateMs = clock.now() - plannedAt;
    const isLate = plan.repeat !== undefined && lateMs > LATE_MS_MIN;
    // An injection that outlasts the load proves nothing. It is skipped, which makes the run inconclusive.
    if (isLate && clock.now() + plan.healAfterMs > loadEndsAt) return;
    if (isLate) this.#update(name, { lateMs });
    const injected = await this.#inject(injection, giveUpAt, signal);
    if (injected === undefined) return;
    const inForceAt = this.#options.faults[plan.kind].isGradual ? clock.now() : injected.injectedAt;
    if (inForceAt > injected.injectedAt && inForceAt + plan.healAfterMs / 2 > loadEndsAt)
      this.#fail(name, 'it took so long to inject that the load covered less than half of it');
    await clock.until(inForceAt + plan.healAfterMs, signal);
    await this.#heal(name);
    const { effect, noEffect, error } = this.#outcomes.get(name)!;
    if ((effect ?? noEffect ?? error) === undefined) this.#update(name, { noEffect: 'its effect was not verified' });
    if (await injected.service) await this.#awaitAllReady(name, giveUpAt, signal);
    else this.#update(name, { healthAfter: await this.#health() });
  }

  /** Injects the fault and starts waiting for the service to recover. On failure, records why and returns undefined. */
  async #inject({ name, plan }: Injection, giveUpAt: number, signal: AbortSignal): Promise<Injected | undefined> {
    const { clock, faults, nodes } = this.#options;
    const fault = faults[plan.kind];
    const available = fault.available();
    if (available !== true) return this.#fail(name, `not available: ${available}`);
    const strike = await this.#resolveTarget(name, plan, signal);
    if (strike === undefined) return this.#fail(name, `no running node matched the target "${plan.target}"`);
    this.#update(name, { ...targetFields(strike), healthBefore: await this.#health() });
    const deviation = roundingOf(plan.target, nodes.filter(({ service }) => service === undefined).length);
    if (deviation !== undefined) this.#update(name, { deviation });
    signal.throwIfAborted();
    // Take the time first, so that every effect of the fault lies inside its window.
    const injectedAt = clock.now();
    let injected: Injected | undefined;
    const struck = () => {
      if (injected === undefined) this.#update(name, { injectedAt });
      injected ??= { injectedAt, service: this.#awaitService(name, giveUpAt, signal) };
      return injected;
    };
    const note = (finding: Finding) => this.#update(name, finding);
    try {
      this.#heals.set(name, await fault.inject({ ...strike, struck, note }));
      return struck();
    } catch (error) {
      return this.#fail(name, `could not be injected: ${messageOf(error)}`);
    }
  }

  async #resolveTarget(name: string, plan: FaultPlan, signal: AbortSignal): Promise<TargetedStrike | undefined> {
    const { clock, nodes } = this.#options;
    const random = this.#options.random.fork(name);
    const strike = { name, parameters: plan.parameters, seed: random.fork('strike').seed, signal };
    if (plan.groups !== undefined) return { ...strike, nodes, groups: divide(plan.groups, nodes.length, random) };
    const silenced = OBSERVERS.find((name) => name === plan.target);
    if (plan.kind === 'silence') return silenced && { ...strike, nodes: [], silenced };
    const deadline = clock.now() + TARGET_TIMEOUT_MS;
    for (;;) {
      const targets = await chooseTargets(plan.target, nodes, random);
      if (targets.length > 0) return { ...strike, nodes: targets };
      if (clock.now() >= deadline) return undefined;
      await clock.until(clock.now() + POLL_MS, signal);
    }
  }

  async #heal(name: string): Promise<void> {
    const heal = this.#heals.get(name);
    if (heal === undefined) return;
    this.#heals.delete(name);
    const healedAt = this.#options.clock.now();
    try {
      await heal();
      this.#update(name, { healedAt });
    } catch (error) {
      this.#fail(name, `could not be healed: ${messageOf(error)}`);
    }
  }

  async #awaitService(name: string, giveUpAt: number, signal: AbortSignal): Promise<boolean> {
    const { clock, nodes, probed } = this.#options;
    if (!probed) return true;
    while (clock.now() < giveUpAt && !signal.aborted) {
      const probes = nodes
        .filter(({ service }) => service === undefined)
        .map(async (node) => {
          if (!(await node.serves(PROBE_TIMEOUT_MS, signal))) throw new Error('no answer');
        });
      const served = await Promise.any(probes).then(
        () => true,
        () => false,
      );
      if (served) {
        this.#update(name, { serviceRecoveredAt: clock.now() });
        return true;
      }
      await clock.until(clock.now() + POLL_MS, signal).catch(() => undefined);
    }
    return false;
  }

  async #awaitAllReady(name: string, giveUpAt: number, signal: AbortSignal): Promise<void> {
    const { clock, nodes } = this.#options;
    while (clock.now() < giveUpAt) {
      const ready = await Promise.all(nodes.map((node) => node.isReady()));
      if (ready.every(Boolean)) {
        this.#update(name, { recoveredAt: clock.now(), healthAfter: fraction(ready) });
        return;
      }
      await clock.until(clock.now() + POLL_MS, signal);
    }
    this.#update(name, { healthAfter: await this.#health() });
  }

  async #health(): Promise<string> {
    return fraction(await Promise.all(this.#options.nodes.map((node) => node.isReady())));
  }

  #fail(name: string, error: string): undefined {
    this.#update(name, { error });
  }

  #update(name: string, change: Partial<FaultRecord>): void {
    const outcome = { ...this.#outcomes.get(name)!, ...change };
    this.#outcomes.set(name, outcome);
    this.#options.onChange(outcome);
  }
}

/** The fields of a record that name the targeted nodes. */
function targetFields({ nodes, groups, silenced }: TargetedStrike): Partial<FaultRecord> {
  if (silenced !== undefined) return {};
  if (groups !== undefined) return { groups };
  // For backing servers, the target already names them.
  if (nodes.some(({ service }) => service !== undefined)) return {};
  return nodes.length === 1 ? { node: nodes[0]!.index } : { nodes: nodes.map((node) => node.index) };
}

/** The reason why a completed injection proves nothing; undefined if it is valid. */
function whyInvalid(outcome: FaultRecord, outcomes: readonly FaultRecord[]): string | undefined {
  const { injectedAt, healedAt, recoveredAt, healthBefore } = outcome;
  if (injectedAt === undefined || healedAt === undefined) return undefined;
  if (!isAllReady(healthBefore) && !outcomes.some((other) => other !== outcome && inForce(other, injectedAt)))
    return `it was injected when only ${healthBefore} nodes were ready`;
  // If the run ends before the objective `recovery` expires, no alert can say whether the recovery was in time.
  return recoveredAt === undefined ? 'it was healed, but the system had not recovered when the run ended' : undefined;
}

/** Whether the time lies between the fault's injection and the end of its recovery. */
function inForce({ injectedAt, recoveredAt }: FaultRecord, time: number): boolean {
  return injectedAt !== undefined && injectedAt <= time && time <= (recoveredAt ?? Number.POSITIVE_INFINITY);
}

/** Whether a count such as `3/3` says that all nodes are ready. */
function isAllReady(health: string | undefined): boolean {
  const [ready, all] = health?.split('/') ?? [];
  return ready === all;
}

function fraction(ready: readonly boolean[]): string {
  return `${ready.filter(Boolean).length}/${ready.length}`;
}
