/** A member as the rest of Gameday sees it: with readiness, roles, operations, and the ends that nobody expects. */

import { setTimeout as delay } from 'node:timers/promises';
import type { NodeFaultSet, NodePlace, SystemManifest } from '../../api/system.ts';
import { groupsOf, manifestOfGroup } from '../model/groups.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { causeOfEnd } from '../programs/process/crash_line.ts';
import { type ExitStatus, exitText } from '../programs/process/exit_status.ts';
import type { ProcessTable } from '../programs/process/process_table.ts';
import type { Ending } from '../programs/process/process_tree.ts';
import type { Bridge } from './bridge/bridge.ts';
import type { Member, NodeState } from './member.ts';
import { type MembershipOptions, NodeMembership } from './membership_hooks.ts';
import { NodeCalls } from './node_calls.ts';
import { NodeClient } from './node_client.ts';
import type { ClusterOptions } from './options.ts';
import { untilOutOfService } from './out_of_service.ts';
import { RecentUse } from './recent_use.ts';
import { releaseOf } from './releases.ts';

/** What the members of one cluster share. */
export interface Surroundings extends Pick<ClusterOptions, 'manifest' | 'faultToken' | 'onUnexpectedExit'> {
  readonly all: readonly ClusterNode[];
  readonly bridge?: Bridge | undefined;
  /** Present if members can join and leave. */
  readonly changes?: MembershipOptions | undefined;
  /** Carries out `ClusterNode.replace`. */
  replaceStopped(node: ClusterNode, signal: AbortSignal): Promise<unknown>;
}

/** A running process of this machine answers within this time, so a paused one is not waited for longer. */
const LOCAL_ANSWER_MS = 300;
const END_POLL_MS = 10;
const UNASKED = { readiness: async () => true as const, listens: async () => true };

export class ClusterNode<M extends Member = Member> {
  readonly member: M;
  /** Position in the cluster: nodes first, then servers, then auxiliary members. A sidecar has that of its node. */
  readonly index: number;
  readonly name: string;
  /** The name by which its owners know it. */
  readonly label: string;
  readonly group: string;
  /** Its group, unless it takes load. */
  readonly service: string | undefined;
  /** Whether the manifest has no group for it, so that it has no address. */
  readonly isAuxiliary: boolean;
  readonly url: string;
  /** Base URL at which the bridge serves it, if the manifest has `connect`. The load goes there. */
  readonly bridgeUrl: string | undefined;
  readonly place: NodePlace;
  readonly logFile: string | undefined;
  readonly sidecars: readonly ClusterNode[];
  readonly disk: Member['disk'];
  readonly upgrades: Member['upgrades'];
  readonly calls: NodeCalls | undefined;
  readonly membership: NodeMembership | undefined;
  readonly use: RecentUse;
  /** When the cluster served for the first time, in epoch milliseconds. */
  servingSince: number | undefined;
  /** The time from its first start until the cluster served, if that start was seen. */
  startMs: number | undefined;
  /** The latest readiness check that has ended, whoever asked, with the time at which it began. */
  lastCheck: { readonly at: number; readonly isReady: boolean } | undefined;
  readonly #around: Surroundings;
  /** The manifest as its group sees it. */
  readonly #manifest: SystemManifest;
  readonly #client: NodeClient | undefined;
  readonly #interruption: AbortSignal | undefined;
  #firstStartAt: number | undefined;
  #starts = 0;
  /** The start whose end a fault expects. */
  #doomedStart: number | undefined;
  #mayEnd: ((node: ClusterNode) => boolean) | undefined;

  constructor(member: M, index: number, around: Surroundings, interruption?: AbortSignal) {
    const { address } = member;
    const group = address && groupsOf(around.manifest).find(({ name }) => name === member.group);
    this.member = member;
    this.index = index;
    this.name = member.name;
    this.label = member.label ?? member.name;
    this.group = member.group;
    this.service = group?.takesLoad ? undefined : member.group;
    this.isAuxiliary = group === undefined;
    this.url = address?.url ?? '';
    this.bridgeUrl = group?.connect && around.bridge?.urlOf(index);
    this.place = address?.place ?? { index: 0, host: member.group, ports: {}, dataDirectory: '' };
    this.logFile = member.log?.file;
    this.disk = member.disk;
    this.upgrades = member.upgrades;
    this.calls = member.calls && new NodeCalls(member.calls, this);
    this.membership =
      group?.membership && around.changes && new NodeMembership(this, group, { ...around, ...around.changes });
    this.use = new RecentUse(member);
    this.#around = around;
    this.#manifest = group ? manifestOfGroup(around.manifest, group) : around.manifest;
    this.#client = group && new NodeClient(this.#manifest, this.url, this.bridgeUrl);
    this.#interruption = interruption;
    this.#firstStartAt = member.supervisor?.startedAt;
    this.sidecars = (member.sidecars ?? []).map((sidecar) => new ClusterNode(sidecar, index, around));
    member.ends?.listen((status, details) => {
      if (this.#doomedStart === this.#starts || this.#mayEnd?.(this)) return;
      around.onUnexpectedExit(this, status, { name: this.label, cause: causeOfEnd(this), ...details });
    });
  }

  get state(): NodeState {
    return this.member.state;
  }

  /** Set while it is down after an end that Gameday has not ordered. */
  get exitStatus(): ExitStatus | undefined {
    return this.member.ends?.status();
  }

  /** How often Gameday has started it. */
  get starts(): number {
    return this.#starts;
  }

  /** Whether it is no member of the cluster: it is not added yet, was removed, or is being replaced. */
  get isOutside(): boolean {
    return this.#around.changes?.roster.isOutside(this.index) ?? false;
  }

  /** Whether it is not for Gameday to start it again after an end of its own. */
  get isSupervised(): boolean {
    return this.member.supervisor?.restarts() ?? false;
  }

  get restartPauseMsMax(): number {
    return this.member.supervisor?.pauseMsMax ?? 0;
  }

  /** Whether it has ended and may do so, as a migration does. */
  get hasFinished(): boolean {
    return this.member.supervisor?.hasFinished?.() ?? false;
  }

  /** Whether its command has left a server running, and no fault explains the command's end. */
  get isInBackground(): boolean {
    const isExpected = this.#mayEnd !== undefined || this.#doomedStart === this.#starts;
    return !isExpected && this.member.processes?.isInBackground === true;
  }

  /** Whether it is known to serve when it is ready. Otherwise only its port is open. */
  get showsService(): boolean {
    return (this.#manifest.connect ?? this.#manifest.paths?.ready) !== undefined;
  }

  /** What is known of its readiness without asking. Undefined if it has no check other than an open port. */
  get health(): Member['health'] {
    return this.member.health ?? (this.showsService && !this.isAuxiliary ? 'unknown' : undefined);
  }

  /** Undefined unless it runs on this machine. */
  get pid(): M['processes'] extends object ? number : number | undefined {
    return this.member.processes?.pid as number;
  }

  processIds(table?: ProcessTable): readonly number[] {
    return this.member.processes?.ids(table) ?? [];
  }

  /** Returns the last lines of its output since its last start. */
  logTail(lines: number): string {
    return this.member.log?.tail?.(lines) ?? '';
  }

  /** Resolves when it has started, which is before it is ready. */
  async start(): Promise<void> {
    this.#firstStartAt ??= Date.now();
    this.#starts += 1;
    const start = () => this.member.start();
    await this.#restore(() => this.calls?.start(start) ?? start());
  }

  kill(): Promise<void> {
    return this.member.kill();
  }

  terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    return this.member.terminate(graceMs, interruption);
  }

  pause(): Promise<void> {
    return this.member.pause();
  }

  resume(): Promise<void> {
    return this.#restore(() => this.member.resume());
  }

  /** If the backend cannot see the member, only its answers show that something else has ended the fault too early. */
  async #restore(action: () => unknown): Promise<void> {
    const isUnseen = this.member.ends === undefined && this.state !== 'running' && !this.#interruption?.aborted;
    const wasBack = isUnseen && (await this.readiness()) === true;
    await action();
    if (wasBack)
      throw new Error(
        `${this.name} (${this.url}) was brought back early by something other than Gameday: shorten \`heal_after\``,
      );
  }

  /** Verifies a stop or a pause: resolves when it no longer answers, and rejects if it keeps answering. */
  async outOfService(signal: AbortSignal): Promise<void> {
    const { ends, processes } = this.member;
    const done = await this.member.verifyDown();
    const client = this.#client;
    if (done === true || client === undefined) return;
    const readiness = () =>
      Promise.race([client.readiness(), ...(processes ? [delay(LOCAL_ANSWER_MS, 'no answer')] : [])]);
    await untilOutOfService({ name: ends ? this.name : `${this.name} (${this.url})`, readiness }, done, signal);
  }

  /** Waits for an end that a fault has brought about, and describes it. Undefined if it still runs after `timeoutMs`. */
  async endsWithin(timeoutMs: number, signal: AbortSignal): Promise<string | undefined> {
    if (this.state === 'stopped' && this.exitStatus === undefined) throw new Error(`${this.name} is already stopped`);
    const start = this.#starts;
    const deadline = performance.now() + timeoutMs;
    this.#doomedStart = start;
    while (this.state !== 'stopped' && start === this.#starts) {
      if (signal.aborted || performance.now() > deadline) {
        this.#doomedStart = undefined;
        return undefined;
      }
      await delay(END_POLL_MS);
    }
    const { code, signal: by } = this.exitStatus ?? { signal: 'another fault' };
    return by ? `killed by ${by}` : `exit code ${code}`;
  }

  /** Says which of its ends go unreported; its sidecars may then end in any way. Undefined allows none. */
  allowExit(mayEnd: ((node: ClusterNode) => boolean) | undefined): void {
    this.#mayEnd = mayEnd;
    for (const sidecar of this.sidecars) sidecar.allowExit(mayEnd && (() => true));
  }

  /** Moves the data of the stopped node aside, as evidence, and lets an empty node join in its place. */
  async replace(signal: AbortSignal = this.#interruption ?? new AbortController().signal): Promise<void> {
    if (this.membership === undefined)
      throw new Error(`${this.#manifest.name} cannot replace a damaged node: its manifest has no \`membership\``);
    await this.#around.replaceStopped(this, signal);
  }

  /** Call it when the cluster serves for the first time. */
  noteServing(): void {
    this.servingSince = Date.now();
    this.startMs = this.#firstStartAt && Math.max(0, Date.now() - this.#firstStartAt);
  }

  async isReady(): Promise<boolean> {
    return this.state === 'running' && (await this.#readiness(false)) === true;
  }

  /** Returns true, or the reason why it is not ready. */
  readiness(): Promise<true | string> {
    return this.#readiness(true);
  }

  async #readiness(needsReason: boolean): Promise<true | string> {
    const at = Date.now();
    const answer = await this.#check(needsReason);
    if (at >= (this.lastCheck?.at ?? at)) this.lastCheck = { at, isReady: answer === true };
    return answer;
  }

  async #check(needsReason: boolean): Promise<true | string> {
    const down = this.sidecars.find(({ state }) => state === 'stopped');
    if (down !== undefined && this.state === 'running')
      return `its sidecar ${down.group} ${down.exitStatus ? exitText(down.exitStatus) : 'is not running'}`;
    const client = this.#client ?? UNASKED;
    return this.member.readiness?.(client, needsReason) ?? client.readiness();
  }

  /** Whether its first port is open, which may be long before it is ready. */
  async listens(): Promise<boolean> {
    return (await this.#client?.listens()) || this.isReady();
  }

  /** Whether the manifest's `probe`, a request that needs a working cluster, succeeds through it. */
  async serves(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    return this.member.serves?.(timeoutMs, signal) ?? this.#client?.serves(timeoutMs, signal) ?? false;
  }

  async hasRole(role: string): Promise<boolean> {
    return this.state === 'running' && (await this.#client?.hasRole(role)) === true;
  }

  /** Returns the version that a node reports, if the manifest has `release`. Rejects if the manifest does not accept it. */
  async reportedVersion(): Promise<string | undefined> {
    const { release } = this.#manifest;
    return this.service === undefined ? release && releaseOf([this], release) : undefined;
  }

  /** Runs the manifest's operation of that name. */
  async operate(name: string): Promise<void> {
    if (this.#client === undefined) throw new Error(`${this.name} is not a node, so it has no operations`);
    const urls = remainingNodes(this.#around.all).flatMap(({ service, url }) => (service === undefined ? url : []));
    await this.#client.operate(name, urls);
  }

  /** Replaces its active faults, and returns the set that it then reports. */
  async applyFaults(set: NodeFaultSet): Promise<NodeFaultSet> {
    const { nodeFaults } = this.#manifest;
    const { faultToken } = this.#around;
    if (nodeFaults === undefined || faultToken === undefined)
      throw new Error(`${this.name} was started without fault endpoints`);
    await nodeFaults.apply(this.url, faultToken, set);
    return nodeFaults.read(this.url, faultToken);
  }
}
