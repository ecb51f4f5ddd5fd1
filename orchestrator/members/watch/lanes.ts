/** Records the state, the readiness and the role of each member of the cluster, for its lane in the timeline. */

import { relative } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { Journal } from '../../context/journal.ts';
import { LEADER } from '../../model/bridge.ts';
import { fileNameOf } from '../../model/groups.ts';
import type { MemberState } from '../../model/members.ts';
import { shardRolesText } from '../../model/shards.ts';
import { isLeaderAtBridge } from '../../programs/bridge_api.ts';
import type { Cluster } from '../types.ts';
import type { Glance } from './cluster_watch.ts';
import type { MemberView } from './member_view.ts';
import { ReadinessPoll } from './readiness_poll.ts';

/** The manifest's `roles` send requests that the system may count, so they are asked seldom outside faults. */
const ASK_MS = { calm: 5000, fault: 400 };
/** Roles may still change for this long after a heal. */
const AFTER_HEAL_MS = 5000;
const STATES_MAX = 1000;
/** A readiness that flaps leaves room for the states, which decide more. */
const STATES_WITH_READINESS_MAX = 700;
const ROLE_LENGTH_MAX = 40;

export class Lanes implements Glance {
  readonly #cluster: Cluster;
  readonly #journal: Journal;
  readonly #polls: readonly ReadinessPoll[];
  /** The manifest's roles, apart from the one that the bridge polls anyway. */
  readonly roles: readonly string[];

  constructor(cluster: Cluster, { roles = {} }: Pick<SystemManifest, 'roles'>, journal: Journal) {
    this.#cluster = cluster;
    this.#journal = journal;
    this.#polls = cluster.all.map((node) => new ReadinessPoll(node));
    this.roles = Object.keys(roles).filter((name) => roles[name] !== isLeaderAtBridge);
  }

  askMs(): number {
    return this.#isInFault() ? ASK_MS.fault : ASK_MS.calm;
  }

  see(views: readonly MemberView[]): void {
    const { record, directory } = this.#journal;
    // The states wait for the first roles, which would otherwise look like a change.
    if (record.members === undefined && views.some(({ isUnknown }) => isUnknown) && !this.#isInFault()) return;
    const faultAt = record.faults.reduce(
      (last, { injectedAt, healedAt }) => Math.max(last, healedAt ?? injectedAt ?? last),
      Number.NEGATIVE_INFINITY,
    );
    const members = this.#cluster.all.map((node, position) => {
      const isNamedAlike = node.logFile?.endsWith(`/${fileNameOf(node)}.log`) ?? true;
      const log = isNamedAlike ? undefined : relative(directory.path, node.logFile!);
      const known = record.members?.[position] ?? { name: node.name, log, states: [] };
      const last = known.states.at(-1);
      const view = views[position]!;
      const isUnready =
        (known.states.length < STATES_WITH_READINESS_MAX && this.#polls[position]!.isUnready(faultAt)) || undefined;
      const seen = view.isUnknown && last?.state === node.state ? last : this.#stateOf(view);
      const at = Date.now();
      const next: MemberState =
        known.states.length < STATES_MAX ? { ...seen, at, isUnready } : { at, state: 'unknown' };
      const isSame =
        last?.state === next.state &&
        last.role === next.role &&
        last.isUnready === next.isUnready &&
        last.isOutside === next.isOutside &&
        last.isFinished === next.isFinished &&
        last.shards === next.shards &&
        last.leads?.join() === next.leads?.join();
      return isSame ? known : { ...known, states: [...known.states, next] };
    });
    // The run's next step reports a disk that is full.
    if (members.some((member, position) => member !== record.members?.[position]))
      orUndefined(() => this.#journal.update({ members }));
  }

  #stateOf(view: MemberView): Omit<MemberState, 'at'> {
    const { index, state, isOutside, hasFinished } = view.node;
    if (isOutside) return { state: 'stopped', isOutside };
    if (state === 'stopped' && hasFinished) return { state, isFinished: true };
    if (state !== 'running') return { state };
    const role = this.roles.filter((name) => view.has(name)).join(', ') || this.#cluster.bridge?.roleAt(index);
    if (role === null) return { state: 'silent' };
    const shards = this.#cluster.bridge?.shards?.[index];
    const inShards = shards && {
      shards: shardRolesText(shards),
      leads: Object.keys(shards).filter((shard) => shards[shard] === LEADER),
    };
    return { state, role: role?.slice(0, ROLE_LENGTH_MAX), ...inShards };
  }

  #isInFault(): boolean {
    return this.#journal.record.faults.some(
      ({ injectedAt, healedAt = Date.now() }) => injectedAt !== undefined && Date.now() < healedAt + AFTER_HEAL_MS,
    );
  }
}
