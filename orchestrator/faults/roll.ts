/**
 * Restarts or upgrades the targets in steps. Each step is an injection with a record and a recovery of its own. The next one waits
 * until the cluster is whole again, and the first step that fails stops the roll.
 */

import { listNames } from '../../basics/list_text.ts';
import { messageOf } from '../../basics/message_of.ts';
import { type Clock, untilOrSkipped } from '../context/clock.ts';
import { assertRunning, whyNotReady } from '../members/readiness.ts';
import {
  describeChange,
  ignoresNewPrograms,
  PROGRAMS_IGNORED,
  type RunningVersion,
} from '../members/running_version.ts';
import { isAnyServing } from '../members/serving.ts';
import type { ClusterNode } from '../members/types.ts';
import { describeValues } from '../model/parameters.ts';
import { type FaultRecord, initialFaultRecords } from '../model/record.ts';
import type { FaultPlan } from '../model/scenario.ts';
import { parseGroupTarget } from '../model/targets.ts';
import { hasValues, ROLL_REST_MS, type UpgradedNode } from '../model/upgrades.ts';
import { POLL_MS } from './recovery.ts';
import type { Schedule } from './schedule.ts';

const PROBE_MS = 1000;

/** What a roll needs of the scheduler. */
export interface RollHost {
  readonly clock: Clock;
  /** How long a node may take to be ready and to serve. */
  readonly readyTimeoutMs: number;
  readonly hasShards: boolean;
  /** The members that should run. */
  members(): readonly ClusterNode[];
  /** The nodes that may still join the cluster. */
  outsiders(): readonly ClusterNode[];
  /** The changes of the members that are under way, or have failed halfway. */
  changes(): readonly FaultRecord[];
  /** Resolves the fault's target. Undefined if no running node matches it. */
  targets(): Promise<readonly ClusterNode[] | undefined>;
  /** Changes the record of a step, which is added if it is new, and returns it. */
  note(step: FaultRecord, change: Partial<FaultRecord>): FaultRecord;
  /** Stops the nodes, starts them again, calls `onStarted`, and waits for the recovery. */
  inject(step: FaultRecord, nodes: readonly ClusterNode[], onStarted: () => void): Promise<void>;
}

export class Roll {
  readonly #plan: FaultPlan;
  readonly #host: RollHost;
  readonly #schedule: Schedule;
  readonly #signal: AbortSignal;
  readonly #moved: ClusterNode[] = [];
  /** Whether the upgrade changes programs, and no node so far was seen to use one of the new ones. */
  #areProgramsIgnored = true;
  /** The targets that no step has begun with. */
  #left: readonly ClusterNode[] = [];
  /** The nodes that become targets if they join the cluster. */
  #joiners: readonly ClusterNode[] = [];

  constructor(plan: FaultPlan, host: RollHost, schedule: Schedule, signal: AbortSignal) {
    this.#plan = plan;
    this.#host = host;
    this.#schedule = schedule;
    this.#signal = signal;
  }

  get #loadEnded(): string {
    return `the load ended first: make it longer, or start the ${this.#plan.kind} earlier`;
  }

  /** Resolves with the nodes that were moved, or with undefined if the roll has stopped. A step's record then says why. */
  async run(dueAt: number): Promise<readonly ClusterNode[] | undefined> {
    const { clock } = this.#host;
    const first = initialFaultRecords(this.#plan)[0]!;
    for (let step = first, nextAt = dueAt; ; step = { ...first, injection: step.injection! + 1 }) {
      try {
        await untilOrSkipped(clock, Math.min(nextAt, this.#schedule.loadEndsAt), this.#signal, this.#schedule.cutShort);
        await this.#untilWhole();
        if (step === first) {
          this.#left = await this.#targets();
          this.#joiners = this.#host.outsiders().filter((node) => this.#wouldBeTarget(node));
        }
        this.#followMembers();
        if (this.#left.length === 0) return await this.#finish();
        const startedAt = clock.now();
        if (!(await this.#perform(step))) return undefined;
        this.#followMembers();
        const mayGrow = this.#joiners.length > 0 && this.#host.changes().length > 0;
        if (this.#left.length === 0 && !mayGrow) return await this.#finish();
        nextAt = Math.max(startedAt + this.#plan.roll!.everyMs, clock.now() + ROLL_REST_MS);
      } catch (error) {
        this.#signal.throwIfAborted();
        this.#stop(step, error);
        return undefined;
      }
    }
  }

  /** A node that joins after its whole group was upgraded starts with the new values. */
  async #finish(): Promise<readonly ClusterNode[]> {
    for (const node of this.#joiners) await node.upgrades!.moveTo(this.#plan.parameters.to!);
    return this.#moved;
  }

  /** Whether the target means the node's whole group, and the node lacks the new values. */
  #wouldBeTarget(node: ClusterNode): boolean {
    const { target, parameters } = this.#plan;
    const { to } = parameters;
    if (to === undefined || hasValues(node.upgrades!.parameters, to)) return false;
    if (target === 'all') return node.service === undefined || node.upgrades!.isAffectedBy(to);
    const { group, pick = 'all' } = parseGroupTarget(target);
    return group === node.group && pick === 'all';
  }

  /** Adds the targets that have joined the cluster, and drops those that have left it. */
  #followMembers(): void {
    // A node that is being replaced is outside for a while.
    if (this.#host.changes().length > 0) return;
    this.#left = [...this.#left, ...this.#joiners].filter(({ isOutside }) => !isOutside);
    this.#joiners = this.#joiners.filter(({ isOutside }) => isOutside);
  }

  /**
   * Leaves out the nodes that an earlier upgrade has moved already. `all` includes the members that take no load if the values affect
   * them, and they go first, as they do at the start.
   */
  async #targets(): Promise<readonly ClusterNode[]> {
    const { target, parameters } = this.#plan;
    const { to } = parameters;
    const named = await this.#host.targets();
    if (named === undefined) throw new Error(`no running node matched the target "${target}"`);
    const servers = target === 'all' ? this.#host.members().filter(({ service }) => service !== undefined) : [];
    const all = [...servers.filter(({ upgrades }) => to && upgrades!.isAffectedBy(to)), ...named];
    const others = all.filter((node) => to === undefined || !hasValues(node.upgrades!.parameters, to));
    if (others.length > 0) return others;
    throw new Error(`${listNames(all)} already had ${describeValues(to)}, so nothing was upgraded`);
  }

  /**
   * Waits until every member is ready, and none joins or leaves. Throws if too little of the load is left for a step, or if a moved
   * node has ended.
   */
  async #untilWhole(): Promise<void> {
    const { clock } = this.#host;
    for (let awaited: string | undefined; ; await clock.until(clock.now() + POLL_MS, this.#signal)) {
      // A node that leaves may end by itself.
      if (this.#host.changes().length === 0) await assertNoneEnded(this.#moved);
      if (this.#schedule.cutShort?.aborted) throw new Error('the run was cut short');
      if (clock.now() + this.#plan.healAfterMs >= this.#schedule.loadEndsAt)
        throw new Error(awaited === undefined ? this.#loadEnded : `the load ended while it waited for ${awaited}`);
      const members = this.#host.members();
      const ready = await Promise.all(members.map((member) => member.isReady()));
      const unready = members.filter((_, place) => !ready[place]);
      const [change] = this.#host.changes();
      if (change?.error !== undefined) throw new Error(`the change "${change.name}" has failed`);
      if (change === undefined && unready.length === 0) return;
      awaited = change === undefined ? `${listNames(unready)} to be ready` : `the change "${change.name}"`;
    }
  }

  /** Makes one step, and returns whether the roll may go on. */
  async #perform(step: FaultRecord): Promise<boolean> {
    const nodes = this.#plan.roll!.isOneByOne ? [await this.#next()] : this.#left;
    const upgrading = this.#plan.kind === 'upgrade' ? nodes : [];
    const [before, served] = await Promise.all([Promise.all(upgrading.map(versionOf)), this.#serving()]);
    this.#left = this.#left.filter((node) => !nodes.includes(node));
    this.#host.note(step, {});
    const started = Promise.withResolvers<boolean>();
    const injected = this.#host.inject(step, nodes, () => started.resolve(true));
    const check = async () => {
      await Promise.race([started.promise, injected]);
      const { error, healedAt } = this.#host.note(step, {});
      if (error !== undefined) throw new Error(error);
      if (healedAt === undefined) throw new Error('the run was cut short');
      await this.#untilBack(nodes, served);
      const upgraded = await Promise.all(upgrading.map((node, place) => this.#changeOf(node, before[place])));
      if (this.#host.clock.now() > this.#schedule.loadEndsAt && !this.#schedule.cutShort?.aborted)
        throw new Error(this.#loadEnded);
      if (
        this.#left.length === 0 &&
        this.#plan.target === 'all' &&
        this.#plan.parameters.to &&
        this.#areProgramsIgnored
      )
        throw new Error(PROGRAMS_IGNORED);
      if (upgraded.length > 0)
        this.#host.note(step, { upgraded, effect: upgraded.map(({ node, change }) => `${node} ${change}`).join('; ') });
      this.#moved.push(...nodes);
    };
    // The reason shows at once, although the recovery is waited for until the run ends.
    const checked = check().catch((error: unknown) => this.#signal.aborted || this.#stop(step, error));
    await Promise.all([checked, injected]).finally(() => checked);
    this.#signal.throwIfAborted();
    const { error, recoveredAt } = this.#host.note(step, {});
    if (error === undefined && recoveredAt === undefined) throw new Error('the system did not recover');
    return error === undefined;
  }

  /** Goes through the groups in turn. In each a leader goes last, so that the roll causes as few elections as it can. */
  async #next(): Promise<ClusterNode> {
    const group = this.#left.filter((node) => node.group === this.#left[0]!.group);
    for (const node of group) if (!(await node.hasRole('leader'))) return node;
    return group[0]!;
  }

  /** Returns the nodes that take the load, each with whether it answers the probe. */
  async #serving(): Promise<ReadonlyMap<ClusterNode, boolean>> {
    const nodes = this.#host.members().filter(({ service }) => service === undefined);
    const ask = async (node: ClusterNode) => [node, await node.serves(PROBE_MS, this.#signal)] as const;
    return new Map(await Promise.all(nodes.map(ask)));
  }

  /**
   * Waits until the nodes are ready and serve. If some nodes did not serve before, as replicas take no writes, it is enough that
   * any node serves. So it is with shards: every node may have led one before, and a node that comes back may lead none.
   */
  async #untilBack(nodes: readonly ClusterNode[], served: ReadonlyMap<ClusterNode, boolean>): Promise<void> {
    const { clock, readyTimeoutMs } = this.#host;
    const signal = this.#signal;
    const answers = [...served.values()];
    const own = answers.every(Boolean) && !this.#host.hasShards ? nodes.filter((node) => served.has(node)) : [];
    const serves = async () => {
      if (own.length > 0) return (await Promise.all(own.map((node) => node.serves(PROBE_MS, signal)))).every(Boolean);
      return !answers.includes(true) || isAnyServing([...served.keys()], PROBE_MS, signal);
    };
    for (let since = clock.now(); ; await clock.until(clock.now() + POLL_MS, signal)) {
      await assertNoneEnded(nodes);
      // Another fault may have killed or paused the node meanwhile.
      if (nodes.some(({ state }) => state !== 'running')) since = clock.now();
      const isReady = (await Promise.all(nodes.map((node) => node.isReady()))).every(Boolean);
      if (isReady && (await serves())) return;
      if (clock.now() < Math.min(since + readyTimeoutMs, this.#schedule.giveUpAt)) continue;
      const waited = `${Math.round((clock.now() - since) / 1000)} s`;
      if (isReady) throw new Error(`${listNames(nodes)} was ready, but no probe succeeded within ${waited}`);
      for (const { member } of nodes) await member.log?.follow?.();
      throw new Error(`not ready after ${waited}: ${(await whyNotReady(nodes)).join('; ')}`);
    }
  }

  async #changeOf(node: ClusterNode, before: RunningVersion | undefined): Promise<UpgradedNode> {
    const after = await versionOf(node);
    if (this.#plan.parameters.to === undefined) return { node: node.name, change: 'runs the current version' };
    this.#areProgramsIgnored &&= ignoresNewPrograms(before!, after!);
    try {
      return { node: node.name, change: describeChange(before!, after!) };
    } catch (error) {
      throw new Error(`${node.name} was not upgraded: ${messageOf(error)}`);
    }
  }

  #stop(step: FaultRecord, why: unknown): void {
    const before = this.#left.length === 0 ? '' : ` before ${listNames(this.#left)}`;
    this.#host.note(step, { error: `the roll stopped${before}: ${messageOf(why).replaceAll(/\n\s*/g, '; ')}` });
  }
}

async function versionOf(node: ClusterNode): Promise<RunningVersion | undefined> {
  return node.upgrades && { ...(await node.upgrades.running()), release: await node.reportedVersion() };
}

/** Throws, with the cause from its log, if a node or a sidecar has ended by itself. */
async function assertNoneEnded(nodes: readonly ClusterNode[]): Promise<void> {
  for (const { exitStatus, member } of nodes) if (exitStatus !== undefined) await member.log?.follow?.();
  assertRunning(nodes.filter(({ state, exitStatus }) => state !== 'stopped' || exitStatus !== undefined));
}
