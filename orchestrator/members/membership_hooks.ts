/** Runs the manifest's `membership` for one node. */

import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan, NodeCommand, NodeGroup } from '../../api/system.ts';
import { GamedayError } from '../model/error.ts';
import type { HookAnswer } from '../model/hook.ts';
import { stopTimeoutMs } from '../model/stop_timeout.ts';
import type { Bridge } from './bridge/bridge.ts';
import { HookProcess } from './bridge/hook.ts';
import type { Address, Member } from './member.ts';
import type { ClusterOptions } from './options.ts';
import { readyTimeoutMs } from './readiness.ts';
import type { Roster } from './roster.ts';

const LOG = 'membership.log';
const WITHIN_SECONDS = 60;
const TIME_ADVICE = 'which `membership.withinSeconds` sets';

export type MembershipStep = 'beforeJoin' | 'join' | 'leave';

export interface MembershipOptions extends Pick<ClusterOptions, 'dataDirectory' | 'logDirectory'> {
  readonly roster: Roster;
  readonly hooks: HookProcess;
}

/** What the hooks need of a `ClusterNode`. */
interface Peer extends Pick<Member, 'name' | 'group' | 'state' | 'disk' | 'start'>, Address {
  readonly member: Member;
  readonly index: number;
  readonly isOutside: boolean;
  readonly bridgeUrl: string | undefined;
}

interface Options extends MembershipOptions, Pick<ClusterOptions, 'manifest'> {
  readonly all: readonly Peer[];
  readonly bridge?: Bridge | undefined;
}

/** Returns the process for the hooks of all members of a cluster. It does not run yet. */
export function membershipHooks(
  { manifest, registry, home, logDirectory }: Pick<ClusterOptions, 'manifest' | 'registry' | 'home' | 'logDirectory'>,
  plan: ClusterPlan,
): HookProcess {
  return new HookProcess({ name: 'membership', manifest, plan, registry, home, logFile: join(logDirectory, LOG) });
}

export class NodeMembership {
  /** The time for each hook, and for `isMember` to show a change. */
  readonly withinMs: number;
  readonly readyTimeoutMs: number;
  readonly stopTimeoutMs: number;
  readonly #node: Peer;
  readonly #group: NodeGroup;
  readonly #options: Options;
  readonly #logFile: string;
  /** Holds the `files` of the hooks' commands. */
  readonly #directory: string;
  /** After each failure of a hook another member comes first, since the one before may be cut off. */
  #failures = 0;

  constructor(node: Peer, group: NodeGroup, options: Options) {
    this.#group = group;
    this.#node = node;
    this.#options = options;
    this.withinMs = 1000 * (group.membership?.withinSeconds ?? WITHIN_SECONDS);
    this.readyTimeoutMs = readyTimeoutMs(options.manifest);
    this.stopTimeoutMs = stopTimeoutMs(options.manifest);
    this.#logFile = join(options.logDirectory, LOG);
    this.#directory = join(options.dataDirectory, 'membership');
  }

  has(hook: MembershipStep): boolean {
    return this.#group.membership?.[hook] !== undefined;
  }

  hasOthers(): boolean {
    return this.#others().length > 0;
  }

  async run(step: MembershipStep, signal: AbortSignal): Promise<void> {
    if (!this.has(step)) return;
    const { commands } = await this.#call(step, signal);
    if (commands.length > 0) await this.#runCommands(step, commands, signal);
  }

  async isMember(signal: AbortSignal): Promise<boolean> {
    const { value } = await this.#call('isMember', signal);
    if (value === undefined) throw this.#failure('isMember', 'it returned neither true nor false', 'MANIFEST_ANSWER');
    return value;
  }

  async setOutside(isOutside: boolean): Promise<void> {
    const { roster, bridge } = this.#options;
    const { index, bridgeUrl } = this.#node;
    roster.setOutside(index, isOutside);
    if (bridgeUrl !== undefined) await bridge!.setOutside(index, isOutside);
  }

  /** Moves the data of the stopped node aside. Its next start is that of a new member. */
  renew(): Promise<void> {
    return this.#node.member.data!.renew();
  }

  /** Runs the set-up of an empty node, and starts it. */
  async start(signal: AbortSignal): Promise<void> {
    const data = this.#node.member.data!;
    if (data.needsSetUp) await data.setUp(signal);
    signal.throwIfAborted();
    await this.#node.start();
    // A power failure must not take what the set-up has written.
    await this.#node.disk?.sync();
  }

  #others(): Peer[] {
    const node = this.#node;
    const others = this.#options.all.filter(
      (other) => other !== node && other.group === node.group && !other.isOutside && other.state === 'running',
    );
    return others.map((_, place) => others[(place + this.#failures) % others.length]!);
  }

  async #call(name: string, signal: AbortSignal): Promise<Extract<HookAnswer, { commands: unknown }>> {
    const { hooks, roster } = this.#options;
    const { index, place } = this.#node;
    const others = this.#others().map((other) => roster.placeAt(other.index));
    if (others.length === 0) throw this.#failure(name, 'no other member is running');
    appendFileSync(this.#logFile, `[gameday] ${name}: ${this.#node.name}\n`, { mode: 0o600 });
    const answer = await hooks.call({
      signal,
      name,
      others,
      group: place.group,
      node: roster.placeAt(index),
      plan: roster.planFor(index),
      dataDirectory: this.#directory,
      withinMs: this.withinMs,
    });
    if (answer === undefined)
      throw this.#failure(name, `it did not finish within ${this.withinMs / 1000} s, ${TIME_ADVICE}`);
    if ('failure' in answer)
      throw this.#failure(name, answer.failure, answer.isMistake ? 'MANIFEST_ANSWER' : undefined);
    return answer;
  }

  /** The commands run beside another member, since the node may be cut off. */
  async #runCommands(step: MembershipStep, commands: readonly NodeCommand[], signal: AbortSignal): Promise<void> {
    const [host = this.#node] = this.#others();
    const shell = host.member.openShell!(commands, this.#directory, this.#options.roster.planFor(this.#node.index));
    await shell(commands, {
      name: this.#node.name,
      signal,
      logFile: this.#logFile,
      withinSeconds: this.withinMs / 1000,
      failure: (why, isLate) => this.#failure(step, isLate ? `${why}, ${TIME_ADVICE}` : why),
    });
  }

  #failure(hook: string, why: string, code: 'FAULT_NOT_IN_FORCE' | 'MANIFEST_ANSWER' = 'FAULT_NOT_IN_FORCE') {
    this.#failures += 1;
    return new GamedayError(code, `\`membership.${hook}\` failed for ${this.#node.name}: ${why} (see logs/${LOG})`);
  }
}
