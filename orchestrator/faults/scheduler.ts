/**
 * Decides when the faults of a scenario are injected and healed, on the load's clock or on events, and measures how long the
 * system takes to recover.
 *
 * The system has recovered when a probe has succeeded since the injection, and every node is ready after the heal. The nodes that a
 * fault without a heal has lost do not count.
 *
 * A *round* is one injection of a repeated fault, with those that follow it each time. The next round waits for its recovery.
 */

import { messageOf } from '../../basics/message_of.ts';
import { signalAt, untilOrSkipped } from '../context/clock.ts';
import { cutCalls } from '../members/node_calls.ts';
import type { ClusterNode } from '../members/types.ts';
import { rivalsText } from '../model/bridge.ts';
import { armsAnyNode, waitsForCall } from '../model/crash_points.ts';
import { describeEvent, EVENT_WITHIN_MS } from '../model/fault_events.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { unfinishedChanges } from '../model/membership.ts';
import { lostNodes, recoveryStart, remainingNodes } from '../model/permanent_faults.ts';
import { type FaultRecord, injectionName } from '../model/record.ts';
import type { FaultPlan } from '../model/scenario.ts';
import { meansSame } from '../model/targets.ts';
import { durationLiteral } from '../model/units.ts';
import { ROLL_REST_MS, rollsInOrder } from '../model/upgrades.ts';
import { TARGET_TIMEOUT_MS } from './aiming.ts';
import { type CalmOptions, CalmTurns } from './calm.ts';
import { nextEvent } from './events/next_event.ts';
import { type Injection, Injections, type InjectionsOptions } from './injections.ts';
import { RecoveryWatch, type Wait } from './recovery.ts';
import { Roll, type RollHost } from './roll.ts';
import type { Schedule } from './schedule.ts';
import { Striking, type StrikingOptions } from './striking.ts';

export interface SchedulerOptions extends InjectionsOptions, StrikingOptions, CalmOptions {
  readonly hasShards?: boolean;
  /** A trial does not time its recoveries. */
  readonly isTrial?: boolean | undefined;
  /** How long an upgraded node may take to be ready. Without it, only the end of the run limits that. */
  readonly readyTimeoutMs?: number;
}

/** An injection that is delayed by no more than this counts as on time. */
const LATE_MS_MIN = 250;
/** The longest pause between a recovery and a round that is already overdue. */
const REST_MS_MAX = 500;
/** A fault with `calm` is left out unless this much of the load follows its heal. */
const CALM_TAIL_MS = 1000;

export class FaultScheduler {
  readonly #options: SchedulerOptions;
  readonly #injections: Injections;
  readonly #recovery: RecoveryWatch;
  readonly #striking: Striking;
  readonly #calm: CalmTurns;

  constructor(options: SchedulerOptions) {
    this.#options = options;
    this.#injections = new Injections(options);
    this.#recovery = new RecoveryWatch(options.clock, () => this.#remaining(), !options.isTrial);
    this.#striking = new Striking(options, this.#injections, this.#recovery);
    this.#calm = new CalmTurns(options, {
      isHealing: () => this.#striking.isHealing,
      members: () => this.#remaining(),
      outcomes: () => this.outcomes,
    });
  }

  get outcomes(): readonly FaultRecord[] {
    return this.#injections.outcomes;
  }

  /**
   * Runs all faults at their times after the start of the load. Resolves when the system has recovered from all of
   * them, or at `giveUpAt`. An abort cancels the planned faults and rejects; `healAll` then heals the active ones.
   * Permanent faults stay in force until `healAll`.
   */
  async run(schedule: Schedule, signal: AbortSignal): Promise<void> {
    void cutCalls(this.#options.nodes, schedule.loadStartedAt);
    const planned = this.#options.plans.map(({ name }) => this.#injections.of(name));
    const running = planned.map((injections) =>
      this.#runPlan(injections, schedule, signal).finally(() => {
        for (const { plan, inForce, over } of injections) {
          this.#calm.end(plan);
          inForce.resolve(undefined);
          over.resolve();
        }
      }),
    );
    const settled = await Promise.allSettled(running);
    signal.throwIfAborted();
    for (const result of settled) if (result.status === 'rejected') throw result.reason;
    for (const outcome of this.outcomes) {
      const error = outcome.error ?? whyInvalid(outcome, this.outcomes);
      if (error !== outcome.error) this.#injections.update(injectionName(outcome), { error });
    }
  }

  /** Resolves when a load with `ends_early` has shown enough. */
  waitForEnd(schedule: Schedule, signal: AbortSignal): Promise<void> {
    return this.#calm.waitForEnd(schedule, signal);
  }

  /** Heals all active faults, and undoes the permanent ones. Never rejects: a failed heal is recorded in the fault's outcome. */
  healAll(): Promise<void> {
    return this.#striking.healAll();
  }

  /** Returns the members that should run, and that no permanent fault has lost. */
  #remaining() {
    return remainingNodes(this.#injections.expected(), this.outcomes);
  }

  /** Runs a fault's injections in sequence. Each waits until the system has recovered from the previous round. */
  async #runPlan(injections: readonly Injection[], schedule: Schedule, signal: AbortSignal): Promise<void> {
    for (const injection of injections) {
      const { name, plan, inForce, over } = injection;
      const { injectedAt, error } = this.#injections.outcome(name);
      if (injectedAt === undefined && error === undefined) {
        await this.#rest(injection, schedule, signal);
        let dueAt = await this.#dueAt(injection, schedule);
        signal.throwIfAborted();
        if (schedule.cutShort?.aborted) return;
        if (plan.calmMs !== undefined && dueAt !== undefined) {
          if (!(await this.#untilCalm(injection, dueAt, schedule, signal))) return;
          dueAt = this.#options.clock.now();
        }
        if (dueAt !== undefined && plan.roll) await this.#roll(injection, dueAt, schedule, signal);
        else if (dueAt !== undefined)
          await this.#runOne(injection, Math.max(dueAt, schedule.notBefore ?? dueAt), schedule, signal);
        // If a round is skipped, only its first fault records the reason.
        else if (!plan.after!.isEachTime)
          return this.#injections.fail(
            name,
            `it follows "${plan.after!.fault}", which was not ${this.#injections.before(injection)!.plan.roll ? 'finished' : 'injected'}`,
          );
      }
      inForce.resolve(undefined);
      const rest = this.#injections.followers(injection).filter((follower) => follower.plan.after!.isEachTime);
      await Promise.all(rest.map((follower) => follower.over.promise));
      over.resolve();
    }
  }

  /** Runs a roll, once the earlier ones are over. It counts as in force when all its targets have moved. */
  async #roll(first: Injection, dueAt: number, schedule: Schedule, signal: AbortSignal): Promise<void> {
    const { clock, plans, readyTimeoutMs = Number.POSITIVE_INFINITY } = this.#options;
    const rolls = rollsInOrder(plans);
    for (const { name, kind } of rolls.slice(0, rolls.indexOf(first.plan)))
      if ((await this.#injections.of(name)[0]!.inForce.promise) === undefined)
        return this.#injections.fail(first.name, `the ${kind} "${name}" before it was not finished`);
    if (first.plan.when !== undefined) {
      await untilOrSkipped(clock, dueAt, signal, schedule.cutShort);
      if (!(await this.#untilEvent(first, schedule, signal))) return;
    }
    const host: RollHost = {
      clock,
      readyTimeoutMs,
      hasShards: this.#options.hasShards === true,
      members: () => this.#remaining(),
      outsiders: () => this.#options.nodes.filter(({ isOutside }) => isOutside),
      changes: () => unfinishedChanges(this.outcomes),
      targets: () => this.#striking.targets(first, clock.now() + (first.plan.withinMs ?? TARGET_TIMEOUT_MS), signal),
      note: (step, change) => this.#injections.update(injectionName(step), change, step),
      inject: (step, nodes, onStarted) => {
        const injection = { ...first, name: injectionName(step), inForce: Promise.withResolvers<number | undefined>() };
        return this.#runOne({ ...injection, step: { nodes, onStarted } }, clock.now(), schedule, signal);
      },
    };
    const moved = await new Roll(first.plan, host, schedule, signal).run(dueAt);
    if (moved === undefined) return;
    this.#injections.setTargets(first.name, moved);
    first.inForce.resolve(clock.now() + ROLL_REST_MS);
  }

  /** Pauses before an overdue round. Otherwise rounds would follow each other with no write in between, so that none could be lost. */
  async #rest({ plan, round }: Injection, { loadEndsAt }: Schedule, signal: AbortSignal): Promise<void> {
    const { clock } = this.#options;
    if (!plan.isRapid || round === 0 || plan.after?.isEachTime) return;
    const restMs = Math.min(REST_MS_MAX, (plan.repeat!.everyMs - plan.healAfterMs) / 2);
    await clock.until(Math.min(clock.now() + restMs, loadEndsAt), signal);
  }

  /** Returns when the injection is due, or undefined if it follows one that did not happen. */
  async #dueAt(injection: Injection, { loadStartedAt }: Schedule): Promise<number | undefined> {
    const { atMs, after, repeat } = injection.plan;
    const sinceFirstMs = injection.round * (repeat?.everyMs ?? 0);
    const earliest = loadStartedAt + atMs + sinceFirstMs;
    // k6 makes a spike at its planned time, however long the fault before it has taken.
    if (after === undefined || injection.plan.kind === 'spike') return earliest;
    const inForceAt = await this.#injections.before(injection)!.inForce.promise;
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
    if (isLate) this.#injections.update(name, { lateMs });
    const lastAt = lastStart(plan, schedule);
    if (plan.after !== undefined && clock.now() >= lastAt)
      return this.#injections.fail(
        name,
        `"${plan.after.fault}" took so long to inject that too little of the load was left`,
      );
    const hasEvent = plan.when !== undefined && injection.step === undefined;
    const withinMs = plan.withinMs ?? (hasEvent ? EVENT_WITHIN_MS : TARGET_TIMEOUT_MS);
    const forTarget = Math.min(clock.now() + withinMs + (hasEvent ? plan.when!.waitMs : 0), lastAt);
    if (hasEvent && !(await this.#untilEvent(injection, schedule, signal))) return;
    const wait: Wait = {
      signal,
      isOver: () => this.#givesUp(schedule),
      note: (change) => this.#injections.update(name, change),
    };
    const limits = { forTarget, forCall: lastAt, cutShort: schedule.cutShort };
    const injected = await this.#striking.inject(injection, limits, wait);
    if (injected === undefined) return;
    const hasMissed = this.#injections.hasMissed(injection);
    injection.inForce.resolve(hasMissed ? undefined : clock.now());
    const { isGradual } = this.#options.faults[plan.kind];
    const inForceAt = isGradual || waitsForCall(plan) ? clock.now() : injected.injectedAt;
    if (isGradual && inForceAt > Math.max(injected.injectedAt, lastAt))
      this.#injections.fail(name, 'it took so long to inject that the load covered less than half of it');
    // A fault after the load tests no safety, and only delays the checkers.
    const healAt = Math.min(inForceAt + plan.healAfterMs, plan.isRapid ? loadEndsAt : Number.POSITIVE_INFINITY);
    if (hasMissed) await this.#striking.heal(injection);
    else if (!plan.isPermanent) await this.#healAt(injection, healAt, signal, schedule.cutShort);
    injection.step?.onStarted();
    if (injection === this.#injections.of(plan.name).at(-1)) this.#calm.end(plan);
    if (await injected.service) await this.#recovery.system(wait, () => this.#injections.struck(name));
    else this.#injections.update(name, { healthAfter: await this.#recovery.health() });
  }

  /** Waits for the fault's turn in a calm cluster. Returns false if it is not to be injected. */
  async #untilCalm(
    { name, plan }: Injection,
    dueAt: number,
    schedule: Schedule,
    signal: AbortSignal,
  ): Promise<boolean> {
    const { clock, watch } = this.#options;
    const refuse = (why: string) => this.#injections.fail(name, `not injected: ${why}`) ?? false;
    if (watch === undefined) return refuse('this backend cannot tell when the cluster is calm');
    await untilOrSkipped(clock, dueAt, signal, schedule.cutShort);
    const lastAt = schedule.loadEndsAt - (plan.isPermanent ? 0 : plan.healAfterMs) - CALM_TAIL_MS;
    const untilAt = schedule.loadStartedAt + (plan.untilMs ?? Number.POSITIVE_INFINITY);
    const turn = await this.#calm.wait(plan, Math.min(lastAt, untilAt), schedule, signal);
    if (turn !== 'late') return turn === 'calm' || refuse('the cluster did not recover before this fault was due');
    const limit = untilAt < lastAt ? `by ${durationLiteral(plan.untilMs!)}` : 'while enough of the load was left';
    return !schedule.cutShort?.aborted && refuse(`the cluster was not calm and free for this fault ${limit}`);
  }

  /** Waits for the fault's event, and then for its `wait`. Returns false if it is not to be injected. */
  async #untilEvent(injection: Injection, schedule: Schedule, signal: AbortSignal): Promise<boolean> {
    const { clock, nodes, watch } = this.#options;
    const { name, plan } = injection;
    const { event, waitMs } = plan.when!;
    const { withinMs = EVENT_WITHIN_MS } = plan;
    const refuse = (why: string) => this.#injections.fail(name, `not injected: ${why}`) ?? false;
    // A server's events count only after a fault that has struck it.
    const before = this.#injections.before(injection);
    const followed =
      FAULTS[plan.kind].takesServers && !before?.plan.groups ? this.#injections.targets(before?.name) : [];
    const members = nodes.filter((node) => node.service === undefined || followed.includes(node));
    if (watch === undefined || (event.type === 'log' && !members.some(({ logFile }) => logFile)))
      return refuse(`this backend cannot tell when ${describeEvent(event)}`);
    const leftMs = lastStart(plan, schedule) - waitMs - clock.now();
    using over = signalAt(clock, clock.now() + Math.min(withinMs, leftMs), [signal, schedule.cutShort]);
    const seen = await nextEvent(event, { members, watch, clock }, over.signal).catch(messageOf);
    if (typeof seen === 'string') return refuse(seen);
    if (seen !== undefined) {
      this.#injections.remember(name, { event: seen });
      await untilOrSkipped(clock, seen.at + waitMs, signal, schedule.cutShort);
    }
    signal.throwIfAborted();
    if (schedule.cutShort?.aborted) return false;
    const limit = leftMs < withinMs ? 'while enough of the load was left' : `within ${durationLiteral(withinMs)}`;
    return seen !== undefined || refuse(`its event (${describeEvent(event)}) did not occur ${limit}`);
  }

  #givesUp({ loadEndsAt, giveUpAt }: Schedule): boolean {
    const { clock } = this.#options;
    if (clock.now() >= giveUpAt) return true;
    if (!this.#options.plans.some(({ isRapid }) => isRapid) || clock.now() < loadEndsAt) return false;
    const lost = lostNodes(this.outcomes);
    const isDead = ({ index, state }: ClusterNode) => state === 'stopped' && !lost.has(index);
    return !this.#striking.isHealing && this.#injections.expected().some(isDead);
  }

  async #healAt(injection: Injection, time: number, signal: AbortSignal, skip?: AbortSignal): Promise<void> {
    const { name, plan } = injection;
    await untilOrSkipped(this.#options.clock, time, signal, skip);
    // The heal waits for followers that are planned to overlap on the same node, so that they also do on a slow machine.
    const meets = (next: FaultPlan) =>
      next.calmMs === undefined && (meansSame(next) || (armsAnyNode(next) && /^(any|all)$/.test(next.target)));
    const meeting = this.#injections
      .followers(injection)
      .filter(({ plan: next }) => !plan.roll && !next.when && meets(next) && next.after!.waitMs < plan.healAfterMs);
    for (const { inForce, armed } of meeting) await Promise.race([inForce.promise, armed.promise]);
    await this.#striking.heal(injection);
    const { effect, noEffect, error } = this.#injections.outcome(name);
    if ((effect ?? noEffect ?? error) === undefined)
      this.#injections.update(name, { noEffect: 'its effect was not verified' });
  }
}

/** Returns the last time at which a fault may start, so that the load covers half of it. */
function lastStart({ isPermanent, healAfterMs }: FaultPlan, { loadEndsAt }: Schedule): number {
  return loadEndsAt - (isPermanent ? 0 : healAfterMs / 2);
}

// Decides whether an injection proves anything. Pure.

/** Returns the reason why a completed injection proves nothing, or undefined if it is valid. */
export function whyInvalid(outcome: FaultRecord, outcomes: readonly FaultRecord[]): string | undefined {
  const { kind, armedAt, injectedAt, recoveredAt, healthBefore, healthAskedAt, isPermanent, rivalLeaders } = outcome;
  if (injectedAt === undefined || recoveryStart(outcome) === undefined) return undefined;
  const struckAt = armedAt ?? injectedAt;
  const explains = (other: FaultRecord) =>
    other !== outcome && (isUnderWay(other, struckAt) || isUnderWay(other, healthAskedAt ?? struckAt));
  if (!isAllReady(healthBefore) && !outcomes.some(explains))
    return `it was injected when only ${healthBefore} nodes were ready`;
  // If the run ends before the objective `recovery` expires, no alert can say whether the recovery was in time.
  if (recoveredAt !== undefined) return undefined;
  const ending = kind === 'operate' ? 'it was accepted' : `it was ${FAULTS[kind].needsNoHeal ? 'complete' : 'healed'}`;
  const what = isPermanent ? 'it is never healed, and the rest of the system' : `${ending}, but the system`;
  const why = rivalLeaders === undefined ? '' : `: ${rivalsText(rivalLeaders, outcome.rivalShard)}`;
  return `${what} had not recovered when the run ended${why}`;
}

/** Whether the time lies between the fault's injection and the end of its recovery. */
function isUnderWay({ injectedAt, recoveredAt }: FaultRecord, time: number): boolean {
  return injectedAt !== undefined && injectedAt <= time && time <= (recoveredAt ?? Number.POSITIVE_INFINITY);
}

/** Whether a count such as `3/3` says that all nodes are ready. */
function isAllReady(health: string | undefined): boolean {
  const [ready, all] = health?.split('/') ?? [];
  return ready === all;
}
