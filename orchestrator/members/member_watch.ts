/** Records the state and the role of each member of the cluster, for its lane in the timeline. */

import { relative } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import type { Journal } from '../context/journal.ts';
import { orUndefined } from '../files/or_undefined.ts';
import { LEADER } from '../model/bridge.ts';
import { fileNameOf } from '../model/groups.ts';
import type { MemberState } from '../model/members.ts';
import { shardRolesText } from '../model/shards.ts';
import { isLeaderAtBridge } from '../programs/bridge_api.ts';
import type { Cluster, ClusterNode } from './types.ts';

const LOOK_MS = 100;
/** The manifest's `roles` send requests that the system may count, so they are asked seldom outside faults. */
const ASK_MS = { calm: 5000, fault: 400 };
/** Roles may still change for this long after a heal. */
const AFTER_HEAL_MS = 5000;
const STATES_MAX = 1000;
const ROLE_LENGTH_MAX = 40;

export class MemberWatch {
  readonly #cluster: Cluster;
  readonly #journal: Journal;
  /** The manifest's roles, apart from the one that the bridge polls anyway. */
  readonly #roleNames: readonly string[];
  /** The last answer of each node. It has no time while the next one is awaited. */
  readonly #answers = new Map<number, { readonly role: string | undefined; readonly at?: number }>();
  readonly #timer = setInterval(() => this.#look(), LOOK_MS).unref();

  constructor(cluster: Cluster, { roles = {} }: Pick<SystemManifest, 'roles'>, journal: Journal) {
    this.#cluster = cluster;
    this.#journal = journal;
    this.#roleNames = Object.keys(roles).filter((name) => roles[name] !== isLeaderAtBridge);
  }

  stop(): void {
    clearInterval(this.#timer);
  }

  #look(): void {
    const { record, directory } = this.#journal;
    for (const node of this.#cluster.nodes) void this.#ask(node);
    // The first states wait for the first roles, which would otherwise look like a change.
    if (
      record.members === undefined &&
      [...this.#answers.values()].some(({ at }) => at === undefined) &&
      !this.#isInFault()
    )
      return;
    const members = this.#cluster.all.map((node, position) => {
      const isNamedAlike = node.logFile?.endsWith(`/${fileNameOf(node)}.log`) ?? true;
      const log = isNamedAlike ? undefined : relative(directory.path, node.logFile!);
      const known = record.members?.[position] ?? { name: node.name, log, states: [] };
      const last = known.states.at(-1);
      const next: MemberState =
        known.states.length < STATES_MAX ? this.#see(node) : { at: Date.now(), state: 'unknown' };
      const isSame =
        last?.state === next.state &&
        last.role === next.role &&
        last.isOutside === next.isOutside &&
        last.shards === next.shards &&
        last.leads?.join() === next.leads?.join();
      return isSame ? known : { ...known, states: [...known.states, next] };
    });
    // The run's next step reports a disk that is full.
    if (members.some((member, position) => member !== record.members?.[position]))
      orUndefined(() => this.#journal.update({ members }));
  }

  #see({ index, state, isOutside }: ClusterNode): MemberState {
    const at = Date.now();
    if (isOutside) return { at, state: 'stopped', isOutside };
    if (state !== 'running') return { at, state };
    const role = this.#answers.get(index)?.role ?? this.#cluster.bridge?.roleAt(index);
    if (role === null) return { at, state: 'silent' };
    const shards = this.#cluster.bridge?.shards?.[index];
    const inShards = shards && {
      shards: shardRolesText(shards),
      leads: Object.keys(shards).filter((shard) => shards[shard] === LEADER),
    };
    return { at, state, role: role?.slice(0, ROLE_LENGTH_MAX), ...inShards };
  }

  async #ask(node: ClusterNode): Promise<void> {
    if (this.#roleNames.length === 0) return;
    if (node.state !== 'running') return void this.#answers.delete(node.index);
    const { role, at } = this.#answers.get(node.index) ?? { at: 0 };
    if (at === undefined || Date.now() - at < (this.#isInFault() ? ASK_MS.fault : ASK_MS.calm)) return;
    this.#answers.set(node.index, { role });
    const has = await Promise.all(this.#roleNames.map((name) => node.hasRole(name).catch(() => false)));
    const names = this.#roleNames.filter((_, place) => has[place]);
    this.#answers.set(node.index, { role: names.join(', ') || undefined, at: Date.now() });
  }

  #isInFault(): boolean {
    return this.#journal.record.faults.some(
      ({ injectedAt, healedAt = Date.now() }) => injectedAt !== undefined && Date.now() < healedAt + AFTER_HEAL_MS,
    );
  }
}
