/**
 * Replaces replicas one at a time within one injection, and notes when each phase begins. A deployment runs its migration jobs
 * first. `load/rollout_counts.ts` then counts the requests of each phase.
 */

import { listText } from '../../basics/list_text.ts';
import { messageOf } from '../../basics/message_of.ts';
import { type Clock, signalAt, untilOrSkipped } from '../context/clock.ts';
import { LOG_LINES } from '../members/readiness.ts';
import type { ClusterNode } from '../members/types.ts';
import { formatDuration } from '../model/duration.ts';
import { filesText, migratesAtStart, type Phase, type Rollout } from '../model/rollout.ts';
import { causeOfEnd } from '../programs/process/crash_line.ts';
import { exitText } from '../programs/process/exit_status.ts';
import { causeIn } from '../programs/process/log_cause.ts';
import { POLL_MS } from './recovery.ts';
import type { Schedule } from './schedule.ts';
import type { Fault, Heal, Strike } from './types.ts';

/** The clients are compared with this much of the time before. */
export const BEFORE_MS = 30_000;
/** How long the old code serves on the new schema, and beside the first new replica. */
const WATCH_MS = 5000;
/** nginx avoids a replica for 10 s after a failure. A quicker roll would leave it none to try. */
const ROUND_MS = 10_000;
const REST_MS_MIN = 2000;
/** If the load ends first, a replica has failed to start once it has had this long, and three times its first start. */
const START_MS_MIN = 20_000;
/** A new version may have no port any more, so it is not waited for longer. */
const LISTEN_MS_MAX = 60_000;

export interface RolloutOptions {
  readonly clock: Clock;
  readonly schedule: Schedule;
  readonly members: readonly ClusterNode[];
  readonly readyTimeoutMs: number;
  /** Whether the run's restart is a `rollingRestart`. */
  readonly restartsInTurns: boolean;
}

interface RolloutHost extends RolloutOptions {
  /** The injector that stops members gracefully, and starts them when it heals. */
  readonly restart: Fault;
}

/** Ends a rollout for a reason that its record tells. */
class Stop extends Error {
  readonly result: 'fail' | 'inconclusive';
  /** The replica that does not start. */
  readonly replica: ClusterNode | undefined;

  constructor(result: Stop['result'], text: string, replica?: ClusterNode) {
    super(text);
    this.replica = replica;
    this.result = result;
  }
}

/** With `judge: recovery`, a rolling restart is one injection, since the clients are compared before and after all of it. */
export function rollingRestart(restart: Fault, options: RolloutOptions): Fault {
  const host = { ...options, restart };
  return { ...restart, isGradual: true, inject: (strike) => new Steps(strike, host, {}).run([], strike.nodes) };
}

async function listens({ member }: ClusterNode): Promise<boolean> {
  const usage = await member.usage?.().catch(() => undefined);
  return usage?.probes?.listens?.() === true;
}

export class Steps {
  readonly #strike: Strike;
  readonly #host: RolloutHost;
  #rollout: Rollout;
  readonly #replaced: ClusterNode[] = [];
  readonly #deviations: string[] = [];

  constructor(strike: Strike, host: RolloutHost, version: Pick<Rollout, 'from' | 'migrations'>) {
    this.#strike = strike;
    this.#host = host;
    this.#rollout = { ...version, phases: [{ kind: 'before', from: host.clock.now() - BEFORE_MS }] };
  }

  /** Resolves when the last replica is ready, or the rollout has stopped. There is nothing to heal. */
  async run(jobs: readonly ClusterNode[], replicas: readonly ClusterNode[]): Promise<Heal> {
    this.#strike.struck();
    try {
      await this.#migrate(jobs);
      for (const node of replicas) {
        await this.#replace(node);
        if (node === replicas.at(-1)) break;
        const peers = this.#peersOf(node).length;
        // A proxy takes a while to notice that a gap is over, and its errors must not be laid to a migration.
        if (peers === 0 && migratesAtStart(this.#rollout)) await this.#watch(ROUND_MS);
        this.#enter('mixed', node);
        const roundMs = peers === 0 ? 0 : ROUND_MS / peers;
        await this.#watch(Math.max(roundMs, node === replicas[0] ? WATCH_MS : REST_MS_MIN));
      }
      this.#enter('after');
    } catch (error) {
      if (!(error instanceof Stop)) throw error;
      this.#note({ stopped: { result: error.result, text: error.message } });
      if (error.replica !== undefined) await this.#rollBack(error.replica);
      if (error.result === 'fail') this.#enter('after');
    }
    this.#strike.note({ effect: this.#effect(jobs), deviation: this.#deviations.join('; ') || undefined });
    return async () => {};
  }

  async #migrate(jobs: readonly ClusterNode[]): Promise<void> {
    const { clock, schedule } = this.#host;
    const logs: string[] = [];
    for (const { label, upgrades } of jobs) {
      await upgrades!.deployment!.moveOn();
      this.#enter('migration', undefined, label);
      using over = signalAt(clock, schedule.loadEndsAt, [this.#strike.signal, schedule.cutShort]);
      const { code, log } = await upgrades!.deployment!.runJob(over.signal).catch((error: unknown) => {
        throw over.signal.aborted ? this.#tooLate(`the job \`${label}\` had finished`) : error;
      });
      logs.push(log);
      const all = upgrades!.deployment!.migrations;
      const logged = all.filter((file) => logs.some((text) => text.includes(file.replace(/\.\w+$/, ''))));
      if (logged.length > 0) this.#note({ migrations: logged });
      if (code === 0) continue;
      const cause = causeIn(log);
      const subject = `the migration \`${label}\`${filesText(this.#rollout)}`;
      throw new Stop('fail', `${subject} exited with code ${code}${cause ? `: ${cause}` : ''}`);
    }
    if (jobs.length === 0) return;
    this.#enter('migrated');
    await this.#watch(WATCH_MS);
  }

  async #replace(node: ClusterNode): Promise<void> {
    const hasListened = await listens(node);
    this.#enter('stop', node);
    const note: Strike['note'] = ({ deviation }) => void (deviation && this.#deviations.push(deviation));
    const start = await this.#host.restart.inject({ ...this.#strike, nodes: [node], note });
    if (this.#rollout.from !== undefined) await node.upgrades!.deployment!.moveOn();
    await start().catch((error: unknown) => {
      this.#strike.signal.throwIfAborted();
      throw new Stop('fail', `${this.#nameOf(node)} does not start: ${messageOf(error)}`, node);
    });
    this.#enter('start', node);
    this.#replaced.push(node);
    await this.#untilReady(node);
    if (hasListened) await this.#untilListening(node);
  }

  /** A container without a health check counts as ready as soon as it runs, which may be long before it takes calls. */
  async #untilListening(node: ClusterNode): Promise<void> {
    const { clock } = this.#host;
    const giveUpAt = clock.now() + LISTEN_MS_MAX;
    while (clock.now() < giveUpAt && !(await listens(node))) await this.#watch(POLL_MS);
  }

  /** Gives the replica its old version again, so that the run need not wait for a recovery that cannot come. */
  async #rollBack(node: ClusterNode): Promise<void> {
    if (this.#rollout.from === undefined) return;
    await node.terminate(0);
    await node.upgrades!.deployment!.moveBack();
    await node.start();
  }

  async #untilReady(node: ClusterNode): Promise<void> {
    const { clock, readyTimeoutMs } = this.#host;
    for (const since = clock.now(); ; await clock.until(clock.now() + POLL_MS, this.#strike.signal)) {
      await this.#assertNoneEnded();
      if (await node.isReady()) return;
      const waitedMs = clock.now() - since;
      if (waitedMs < readyTimeoutMs && !this.#isOver) continue;
      if (waitedMs < Math.min(readyTimeoutMs, Math.max(START_MS_MIN, 3 * (node.startMs ?? 0))))
        throw this.#tooLate(`${node.label} was ready`);
      await node.member.log?.follow?.();
      const cause = causeIn(node.logTail(LOG_LINES));
      const why = `${await node.readiness()}${cause ? `, and its log says: ${cause}` : ''}`;
      throw new Stop('fail', `${this.#nameOf(node)} is not ready after ${formatDuration(waitedMs)}: ${why}`, node);
    }
  }

  async #watch(ms: number): Promise<void> {
    const { clock, schedule } = this.#host;
    await untilOrSkipped(
      clock,
      Math.min(clock.now() + ms, schedule.loadEndsAt),
      this.#strike.signal,
      schedule.cutShort,
    );
    await this.#assertNoneEnded();
    if (this.#isOver) throw this.#tooLate('all replicas had their turn');
  }

  async #assertNoneEnded(): Promise<void> {
    const node = this.#replaced.find(({ exitStatus, hasFinished }) => exitStatus !== undefined && !hasFinished);
    if (node === undefined) return;
    const how = exitText(node.exitStatus);
    await node.member.log?.follow?.();
    const cause = causeOfEnd(node);
    throw new Stop('fail', `${this.#nameOf(node)} does not start: it ${how}${cause ? `: ${cause}` : ''}`, node);
  }

  get #isOver(): boolean {
    const { clock, schedule } = this.#host;
    return clock.now() >= schedule.loadEndsAt || schedule.cutShort?.aborted === true;
  }

  #tooLate(what: string): Stop {
    this.#strike.signal.throwIfAborted();
    const advice = this.#host.schedule.cutShort?.aborted ? '' : ': make it longer';
    return new Stop('inconclusive', `the load ended before ${what}${advice}`);
  }

  #nameOf({ label }: ClusterNode): string {
    return this.#rollout.from === undefined ? label : `the new version of ${label}`;
  }

  #peersOf(node: ClusterNode): ClusterNode[] {
    const serviceOf = ({ member, group }: ClusterNode) => member.container?.service ?? group;
    return this.#host.members.filter((other) => other !== node && serviceOf(other) === serviceOf(node));
  }

  #enter(kind: Phase['kind'], replica?: ClusterNode, member = replica?.label): void {
    const isOnlyReplica = replica !== undefined && this.#peersOf(replica).length === 0;
    const phase = {
      kind,
      from: this.#host.clock.now(),
      ...(member && { member }),
      ...(isOnlyReplica && { isOnlyReplica }),
    };
    this.#note({ phases: [...this.#rollout.phases, phase] });
  }

  #note(change: Partial<Rollout>): void {
    this.#rollout = { ...this.#rollout, ...change };
    this.#strike.note({ rollout: this.#rollout });
  }

  #effect(jobs: readonly ClusterNode[]): string {
    const { from, phases } = this.#rollout;
    const names = (nodes: readonly ClusterNode[]) => listText(nodes.map(({ label }) => label));
    if (from === undefined) return `restarted ${names(this.#replaced)} in turn`;
    const ran = jobs.filter(({ label }) => phases.some(({ member }) => member === label));
    const moves = [...Map.groupBy(this.#replaced, ({ upgrades }) => upgrades!.deployment!.change)].map(
      ([change, nodes]) => `${names(nodes)} got ${change}`,
    );
    return `from ${from}: ${[...(ran.length > 0 ? [`${names(ran)} ran`] : []), ...moves].join('; ')}`;
  }
}
