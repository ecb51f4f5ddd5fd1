/**
 * Injects and heals the faults of a scenario on the load's clock and measures how long the system takes to recover.
 *
 * The system has recovered when a probe has succeeded since the injection, and every node is ready after the heal. The nodes that a
 * fault without a heal has lost do not count.
 *
 * A *round* is one injection of a repeated fault, with those that follow it each time. The next round waits for its recovery.
 */

import { OBSERVERS } from '../../../api/system.ts';
import { type Deferred, deferred } from '../../../basics/deferred.ts';
import { messageOf } from '../../../basics/message_of.ts';
import type { Prng } from '../../../basics/prng.ts';
import type { FaultPlan, Scenario } from '../../model/index.ts';
import {
  changesNode,
  type FaultRecord,
  injectionName,
  lostBy,
  lostNodes,
  meansSame,
  NOT_HEALED,
  namesServices,
  plannedInjections,
  quorumOf,
  ROLL_REST_MS,
  remainingNodes,
  rollsInOrder,
  roundingOf,
  struckMembers,
  unfinishedChanges,
  whyUnstrikable,
} from '../../model/index.ts';
import type { ClusterNode } from '../cluster/types.ts';
import { type Aim, lossFields, targetFields } from './aim.ts';
import { type Clock, untilOrSkipped } from './clock.ts';
import type { Struck } from './holds.ts';
import { POLL_MS, RecoveryWatch, type Wait } from './recovery.ts';
import { Roll, type RollHost } from './roll.ts';
import { divide, isRunning, sidesOf, targetsOf } from './target.ts';
import { type Release, Turns } from './turns.ts';
import type { Faults, Heal, Strike } from './types.ts';
import { whyInvalid } from './validity.ts';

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
  /** Whether the manifest has the role `leader`. */
  readonly hasLeaders?: boolean;
  readonly hasShards?: boolean;
  /** How long an upgraded node may take to be ready. Without it, only the end of the run limits that. */
  readonly readyTimeoutMs?: number;
  /** With `safety`, clients get some time between two rounds, and nobody waits for a dead node once the load is over. */
  readonly judge?: Scenario['judge'];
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
  /** When this aborts, no further fault is injected, and those in force are healed. The two times above then move up. */
  readonly cutShort?: AbortSignal | undefined;
}

/** How long to search for a target. During an election, for example, there is no leader. */
const TARGET_TIMEOUT_MS = 3000;
/** An injection that is delayed by no more than this counts as on time. */
const LATE_MS_MIN = 250;
/**
 * Before a fault in rapid succession that overlaps another, nodes get this long to report their health and role. Waiting for a
 * silent node would spoil the timing.
 */
const HEALTH_TIMEOUT_MS = 20;
/** The longest pause between a recovery and a round that is already overdue. */
const REST_MS_MAX = 500;

/** One planned injection. `name` is its key in the scheduler's outcomes. */
interface Injection {
  readonly name: string;
  readonly plan: FaultPlan;
  /** Its position among the injections of its fault. */
  readonly round: number;
  /** Resolves with the time from which it was in force, or with undefined if it never was. */
  readonly inForce: Deferred<number | undefined>;
  /** Resolves when the system has recovered from it, and from the rest of its round. */
  readonly over: Deferred<void>;
  /** For a step of a roll: its nodes, and whom to tell when they have been started again. */
  readonly step?: { readonly nodes: readonly ClusterNode[]; onStarted(): void };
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
  /** The heal of each active fault. */
  readonly #heals = new Map<Injection, Heal>();
  /** The nodes that each injection was aimed at. */
  readonly #targets = new Map<string, readonly ClusterNode[]>();
  /** The injections, by the name of their fault. */
  readonly #injections = new Map<string, readonly Injection[]>();
  readonly #turns = new Turns<ClusterNode>();
  readonly #recovery: RecoveryWatch;

  constructor(options: SchedulerOptions) {
    this.#options = options;
    this.#recovery = new RecoveryWatch(options.clock, () => remainingNodes(this.#expected(), this.outcomes));
    for (const record of options.earlier ?? options.plans.flatMap(plannedInjections))
      this.#outcomes.set(injectionName(record), record);
    for (const plan of options.plans) {
      const names = plannedInjections(plan).map(injectionName);
      this.#injections.set(
        plan.name,
        names.map((name, round) => ({ name, plan, round, inForce: deferred(), over: deferred() })),
      );
    }
    for (const { name, inForce } of [...this.#injections.values()].flat()) {
      const { injectedAt, error, groups, ...record } = this.#outcomes.get(name)!;
      if (injectedAt === undefined || error !== undefined) continue;
      inForce.resolve(injectedAt);
      this.#targets.set(
        name,
        options.nodes.filter(({ index }) => struckMembers(record).includes(index)),
      );
    }
  }

  /** The members that should run. */
  #expected(): ClusterNode[] {
    return this.#options.nodes.filter(({ hasFinished, isOutside }) => !hasFinished && !isOutside);
  }

  get outcomes(): readonly FaultRecord[] {
    return [...this.#outcomes.values()];
  }

  /**
   * Runs all faults at their times after the start of the load. Resolves when the system has recovered from all of
   * them, or at `giveUpAt`. An abort cancels the planned faults and rejects; `healAll` then heals the active ones.
   * Permanent faults stay in force until `healAll`.
   */
  async run(schedule: Schedule, signal: AbortSignal): Promise<void> {
    const running = [...this.#injections.values()].map((injections) =>
      this.#runPlan(injections, schedule, signal).finally(() => {
        for (const { inForce, over } of injections) {
          inForce.resolve(undefined);
          over.resolve();
        }
      }),
    );
    const settled = await Promise.allSettled(running);
    signal.throwIfAborted();
    for (const result of settled) if (result.status === 'rejected') throw result.reason;
    for (const [name, outcome] of this.#outcomes) {
      const error = outcome.error ?? whyInvalid(outcome, this.outcomes);
      if (error !== outcome.error) this.#update(name, { error });
    }
  }

  /** Heals all active faults, and undoes the permanent ones. Never rejects: a failed heal is recorded in the fault's outcome. */
  async healAll(): Promise<void> {
    await Promise.all([...this.#heals.keys()].map((injection) => this.#heal(injection)));
  }

  /** Runs a fault's injections in sequence. Each waits until the system has recovered from the previous round. */
  async #runPlan(injections: readonly Injection[], schedule: Schedule, signal: AbortSignal): Promise<void> {
    for (const injection of injections) {
      const { name, plan, inForce, over } = injection;
      const { injectedAt, error } = this.#outcomes.get(name)!;
      if (injectedAt === undefined && error === undefined) {
        await this.#rest(injection, schedule, signal);
        const dueAt = await this.#dueAt(injection, schedule);
        signal.throwIfAborted();
        if (schedule.cutShort?.aborted) return;
        if (dueAt !== undefined && plan.roll) await this.#roll(injection, dueAt, schedule, signal);
        else if (dueAt !== undefined)
          await this.#runOne(injection, Math.max(dueAt, schedule.notBefore ?? dueAt), schedule, signal);
        // If a round is skipped, only its first fault records the reason.
        else if (!plan.after!.isEachTime)
          return this.#fail(
            name,
            `it follows "${plan.after!.fault}", which was not ${this.#before(injection)!.plan.roll ? 'finished' : 'injected'}`,
          );
      }
      inForce.resolve(undefined);
      const rest = this.#followers(injection).filter((follower) => follower.plan.after!.isEachTime);
      await Promise.all(rest.map((follower) => follower.over.promise));
      over.resolve();
    }
  }

  /** Runs an upgrade, once the earlier ones are over. It counts as in force when all its targets have moved. */
  async #roll(first: Injection, dueAt: number, schedule: Schedule, signal: AbortSignal): Promise<void> {
    const { clock, plans, random, readyTimeoutMs = Number.POSITIVE_INFINITY } = this.#options;
    const rolls = rollsInOrder(plans);
    for (const { name } of rolls.slice(0, rolls.indexOf(first.plan)))
      if ((await this.#injections.get(name)![0]!.inForce.promise) === undefined)
        return this.#fail(first.name, `the upgrade "${name}" before it was not finished`);
    const host: RollHost = {
      clock,
      readyTimeoutMs,
      hasShards: this.#options.hasShards === true,
      members: () => remainingNodes(this.#expected(), this.outcomes),
      outsiders: () => this.#options.nodes.filter(({ isOutside }) => isOutside),
      changes: () => unfinishedChanges(this.outcomes),
      targets: async () => {
        const aimed = await this.#aim(first, random.fork(first.name), signal);
        aimed?.release();
        return aimed?.aim.nodes;
      },
      note: (step, change) => this.#update(injectionName(step), change, step),
      inject: (step, nodes, onStarted) => {
        const injection = { ...first, name: injectionName(step), inForce: deferred<number | undefined>() };
        return this.#runOne({ ...injection, step: { nodes, onStarted } }, clock.now(), schedule, signal);
      },
    };
    const moved = await new Roll(first.plan, host, schedule, signal).run(dueAt);
    if (moved === undefined) return;
    this.#targets.set(first.name, moved);
    first.inForce.resolve(clock.now() + ROLL_REST_MS);
  }

  /** Pauses before an overdue round. Otherwise rounds would follow each other with no write in between, so that none could be lost. */
  async #rest({ plan, round }: Injection, { loadEndsAt }: Schedule, signal: AbortSignal): Promise<void> {
    const { clock, judge } = this.#options;
    if (judge !== 'safety' || round === 0 || plan.after?.isEachTime) return;
    const restMs = Math.min(REST_MS_MAX, (plan.repeat!.everyMs - plan.healAfterMs) / 2);
    await clock.until(Math.min(clock.now() + restMs, loadEndsAt), signal);
  }

  /** Returns the injection that this one follows. */
  #before({ plan: { after }, round }: Injection): Injection | undefined {
    return after && this.#injections.get(after.fault)![after.isEachTime ? round : 0];
  }

  /** Returns the injections whose start counts from this one. */
  #followers({ plan, round }: Injection): Injection[] {
    return this.#options.plans
      .filter(({ after }) => after?.fault === plan.name)
      .map(({ name, after }) => this.#injections.get(name)![after!.isEachTime ? round : 0]!);
  }

  /** Returns when the injection is due, or undefined if it follows one that did not happen. */
  async #dueAt(injection: Injection, { loadStartedAt }: Schedule): Promise<number | undefined> {
    const { atMs, after, repeat } = injection.plan;
    const sinceFirstMs = injection.round * (repeat?.everyMs ?? 0);
    const earliest = loadStartedAt + atMs + sinceFirstMs;
    if (after === undefined) return earliest;
    const inForceAt = await this.#before(injection)!.inForce.promise;
    if (inForceAt === undefined) return undefined;
    // In a resumed run the other fault may lie before the pause, which has moved the load's clock.
    return Math.max(inForceAt + after.waitMs + (after.isEachTime ? 0 : sinceFirstMs), earliest);
  }

  async #runOne(injection: Injection, plannedAt: number, schedule: Schedule, signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    const { name, plan } = injection;
    const { loadEndsAt } = schedule;
    await untilOrSkipped(clock, plannedAt, signal, schedule.cutShort);
    if (schedule.cutShort?.aborted) return;
    const lateMs = clock.now() - plannedAt;
    const isLate = plan.repeat !== undefined && lateMs > LATE_MS_MIN;
    // An injection that outlasts the load proves nothing. It is skipped, and the evidence says so.
    if (isLate && clock.now() + plan.healAfterMs > loadEndsAt) return;
    if (isLate) this.#update(name, { lateMs });
    const coveredMs = plan.isPermanent ? 0 : plan.healAfterMs / 2;
    if (plan.after !== undefined && clock.now() + coveredMs >= loadEndsAt)
      return this.#fail(name, `"${plan.after.fault}" took so long to inject that too little of the load was left`);
    const wait: Wait = { signal, isOver: () => this.#givesUp(schedule), note: (change) => this.#update(name, change) };
    const injected = await this.#inject(injection, wait);
    if (injected === undefined) return;
    injection.inForce.resolve(clock.now());
    const inForceAt = this.#options.faults[plan.kind].isGradual ? clock.now() : injected.injectedAt;
    if (inForceAt > injected.injectedAt && inForceAt + coveredMs > loadEndsAt)
      this.#fail(name, 'it took so long to inject that the load covered less than half of it');
    if (!plan.isPermanent) await this.#healAt(injection, inForceAt + plan.healAfterMs, signal, schedule.cutShort);
    injection.step?.onStarted();
    if (await injected.service) await this.#recovery.system(wait, () => this.#struck(name));
    else this.#update(name, { healthAfter: await this.#recovery.health() });
  }

  /** Returns the targets of an injection, and the nodes that the others have taken out. */
  #struck(own: string): Struck {
    const targets = (name: string) => (this.#targets.get(name) ?? []).map(({ index }) => index);
    const takenOut = (isHealed: boolean) =>
      [...this.#outcomes].flatMap(([name, { kind, groups, isPermanent, injectedAt, healedAt, recoveredAt, error }]) => {
        const isUnderWay = injectedAt !== undefined && !isPermanent && (recoveredAt ?? error) === undefined;
        const isWanted = name !== own && isUnderWay && isHealed === (healedAt !== undefined);
        return isWanted ? lostBy(kind, targets(name), groups) : [];
      });
    return { own: targets(own), down: takenOut(false), returning: takenOut(true) };
  }

  #givesUp({ loadEndsAt, giveUpAt }: Schedule): boolean {
    const { clock, judge } = this.#options;
    if (clock.now() >= giveUpAt) return true;
    if (judge !== 'safety' || clock.now() < loadEndsAt) return false;
    const lost = lostNodes(this.outcomes);
    const isHealing = [...this.#heals.keys()].some(({ plan }) => !plan.isPermanent) || this.#turns.isAnyTaken;
    return !isHealing && this.#expected().some(({ index, state }) => state === 'stopped' && !lost.has(index));
  }

  async #healAt(injection: Injection, time: number, signal: AbortSignal, skip?: AbortSignal): Promise<void> {
    const { name, plan } = injection;
    await untilOrSkipped(this.#options.clock, time, signal, skip);
    // The heal waits for followers that are planned to overlap on the same node, so that they also do on a slow machine.
    const meeting = this.#followers(injection).filter(
      (follower) => !plan.roll && meansSame(follower.plan) && follower.plan.after!.waitMs < plan.healAfterMs,
    );
    for (const follower of meeting) await follower.inForce.promise;
    await this.#heal(injection);
    const { effect, noEffect, error } = this.#outcomes.get(name)!;
    if ((effect ?? noEffect ?? error) === undefined) this.#update(name, { noEffect: 'its effect was not verified' });
  }

  /** Injects the fault and starts waiting for the service to recover. On failure, records why and returns undefined. */
  async #inject(injection: Injection, wait: Wait): Promise<Injected | undefined> {
    const { name, plan } = injection;
    const { signal } = wait;
    const available = this.#options.faults[plan.kind].available();
    if (available !== true) return this.#fail(name, `not available: ${available}`);
    const down = plan.after === undefined ? undefined : this.#downByItself();
    if (down !== undefined) return this.#fail(name, `${down.name} was ${down.state}, and no fault had struck it`);
    const random = this.#options.random.fork(name);
    const aimed = await this.#aim(injection, random, signal);
    if (aimed === undefined) return this.#fail(name, `no running node matched the target "${plan.target}"`);
    const { aim, release } = aimed;
    try {
      await this.#noteAim(injection, aim, signal);
      signal.throwIfAborted();
      const strike = { name, parameters: plan.parameters, seed: random.fork('strike').seed, signal };
      return await this.#strike(injection, this.#makeStrike(strike, plan, aim), wait);
    } finally {
      release();
    }
  }

  async #noteAim({ name, plan }: Injection, aim: Aim, signal: AbortSignal): Promise<void> {
    const { clock, nodes, judge } = this.#options;
    const isRapid = judge === 'safety' || plan.after?.isEachTime;
    const isBusy = this.outcomes.some(({ injectedAt, healthAfter, error }) => injectedAt && !(healthAfter ?? error));
    const timeout =
      isRapid && isBusy ? clock.until(clock.now() + HEALTH_TIMEOUT_MS, signal).catch(() => undefined) : undefined;
    this.#targets.set(name, aim.nodes);
    const [leadership, healthBefore] = await Promise.all([
      Promise.race([this.#leadership(plan, aim), ...(timeout === undefined ? [] : [timeout])]),
      this.#recovery.health(timeout),
    ]);
    this.#update(name, { ...targetFields(aim), ...(leadership ?? {}), healthBefore });
    const deviation = roundingOf(plan.target, nodes.filter(({ service }) => service === undefined).length);
    if (deviation !== undefined) this.#update(name, { deviation });
  }

  async #strike(injection: Injection, strike: TargetedStrike, wait: Wait): Promise<Injected | undefined> {
    const { clock, faults, probed } = this.#options;
    const { name, plan } = injection;
    // Take the time first, so that every effect of the fault lies inside its window.
    const injectedAt = clock.now();
    let injected: Injected | undefined;
    const struck = () => {
      if (injected === undefined) this.#update(name, { injectedAt, ...(plan.isPermanent && lossFields(plan, strike)) });
      injected ??= { injectedAt, service: probed ? this.#recovery.service(wait) : Promise.resolve(true) };
      return injected;
    };
    try {
      this.#heals.set(injection, await faults[plan.kind].inject({ ...strike, struck, note: wait.note }));
      if (!faults[plan.kind].isGradual && clock.now() > injectedAt) this.#update(name, { inForceAt: clock.now() });
      return struck();
    } catch (error) {
      // A failed injection has undone itself.
      if (plan.isPermanent) this.#update(name, { lost: undefined });
      return this.#fail(name, `could not be injected: ${messageOf(error)}`);
    }
  }

  /**
   * Finds a node that does not run, although no fault explains that. A node that runs but is not ready does not count, since any
   * fault can cause that.
   */
  #downByItself(): ClusterNode | undefined {
    const underWay = [...this.#outcomes].filter(
      ([, { isPermanent, recoveredAt }]) => isPermanent || recoveredAt === undefined,
    );
    const struck = new Set(underWay.flatMap(([name]) => this.#targets.get(name) ?? []));
    return this.#expected().find((node) => !isRunning(node) && !struck.has(node));
  }

  /** Waits for targets that the fault can strike now, and locks them against other faults. */
  async #aim(
    injection: Injection,
    random: Prng,
    signal: AbortSignal,
  ): Promise<{ readonly aim: Aim; readonly release: Release } | undefined> {
    const { clock, nodes } = this.#options;
    const { plan } = injection;
    const atOnce = (aim: Aim) => ({ aim, release: () => {} });
    const count = nodes.filter(({ service }) => service === undefined).length;
    if (plan.groups !== undefined) return atOnce({ nodes, groups: divide(plan.groups, count, random) });
    const silenced = OBSERVERS.find((name) => name === plan.target);
    if (plan.kind === 'silence') return silenced && atOnce({ nodes: [], silenced });
    if (plan.added !== undefined) return atOnce({ nodes: [nodes[plan.added[injection.round]!]!] });
    const deadline = clock.now() + TARGET_TIMEOUT_MS;
    for (;;) {
      const lost = lostNodes(this.outcomes);
      const isFit = ({ index, state, disk }: ClusterNode) =>
        whyUnstrikable(plan.kind, { state, diskFault: disk?.fault, isLost: lost.has(index) }) === undefined;
      const same = meansSame(plan) ? (this.#targets.get(this.#before(injection)!.name) ?? []) : undefined;
      const targets = injection.step?.nodes ?? same ?? (await targetsOf(plan, nodes, random, lost, isFit));
      const canStrike = targets.length > 0 && targets.every(isFit);
      const release = canStrike ? this.#turns.tryTake(changesNode(plan.kind) ? targets : []) : undefined;
      if (release !== undefined) return { aim: { nodes: targets }, release };
      if (clock.now() >= deadline) return undefined;
      await clock.until(clock.now() + POLL_MS, signal);
    }
  }

  #makeStrike(strike: Omit<TargetedStrike, keyof Aim>, plan: FaultPlan, aim: Aim): TargetedStrike {
    const { nodes, plans } = this.#options;
    const others = nodes.filter((node) => !aim.nodes.includes(node)).map(({ index }) => index);
    if (namesServices(plan, plans)) return { ...strike, ...aim, peers: plan.peers ?? others };
    const groups = sidesOf(plan, aim.nodes, nodes);
    return groups === undefined ? { ...strike, ...aim } : { ...strike, nodes, groups };
  }

  async #leadership(plan: FaultPlan, { nodes }: Aim): Promise<Pick<FaultRecord, 'hasLeader'>> {
    if (quorumOf(plan) === undefined || !this.#options.hasLeaders) return {};
    return { hasLeader: (await Promise.all(nodes.map((node) => node.hasRole('leader')))).includes(true) };
  }

  async #heal(injection: Injection): Promise<void> {
    const { name, plan } = injection;
    const heal = this.#heals.get(injection);
    if (heal === undefined) return;
    this.#heals.delete(injection);
    const release = await this.#turns.take(changesNode(plan.kind) ? this.#targets.get(name)! : []);
    const healedAt = this.#options.clock.now();
    try {
      await heal();
      this.#update(name, plan.isPermanent ? { undoneAt: healedAt } : { healedAt });
    } catch (error) {
      this.#fail(name, `${NOT_HEALED}: ${messageOf(error)}`);
    } finally {
      release();
    }
  }

  #fail(name: string, error: string): undefined {
    this.#update(name, { error });
  }

  /** @param planned the record to begin with, if the injection has none yet */
  #update(name: string, change: Partial<FaultRecord>, planned?: FaultRecord): FaultRecord {
    const outcome = { ...(this.#outcomes.get(name) ?? planned!), ...change };
    this.#outcomes.set(name, outcome);
    this.#options.onChange(outcome);
    return outcome;
  }
}
