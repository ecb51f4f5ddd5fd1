/** Resolves a fault's target to nodes at the time of the injection. */

import type { Prng } from '../../basics/prng.ts';
import type { ClusterNode } from '../members/types.ts';
import { parseServiceTarget } from '../model/containers.ts';
import { armsAnyNode } from '../model/crash_points.ts';
import { FAULTS } from '../model/fault_kinds.ts';
import { fillGroups, isRolePick, picksOf, separatesAny } from '../model/group_picks.ts';
import { NODE_GROUP } from '../model/groups.ts';
import { remainingNodes } from '../model/permanent_faults.ts';
import { processesIn } from '../model/process_share.ts';
import type { FaultGroup, FaultPlan } from '../model/scenario.ts';
import { parseGroupTarget, type QuorumTarget, quorumOf, quorumSize, SAME, type Targeted } from '../model/targets.ts';
import { shardTargets } from './shard_targets.ts';

export type TargetNode = Pick<ClusterNode, 'index' | 'state' | 'hasRole'> &
  Partial<Pick<ClusterNode, 'service' | 'isAuxiliary' | 'isOutside' | 'bridgeUrl'>> & {
    readonly place?: Pick<ClusterNode['place'], 'group'>;
  };

interface Choice<N> {
  readonly random: Prng;
  readonly lost: ReadonlySet<number>;
  isFit(node: N): boolean;
  /** Whether `any` means a fit node if none runs. */
  readonly takesStopped?: boolean;
}

const takesLoad = ({ service }: TargetNode) => service === undefined;

/**
 * Resolves a target: `leader` (or another role of the manifest), `follower`, `followers`, `any`, `all`,
 * `node:N`, `30%`, or a group, such as `broker`, `broker:N` or `broker:leader`. The result is empty if no
 * running node matches. Targets of several members need each of them to be running, unless it is lost. Random choices
 * come from the run's generator, so a seed repeats them.
 * @param lost the positions that permanent faults took out; a target picks them only if nothing else can be meant
 * @param isFit replaces "running" for the targets that ask for no role and are not `any`
 */
export async function chooseTargets<N extends TargetNode>(
  target: string,
  members: readonly N[],
  random: Prng,
  lost: ReadonlySet<number> = new Set(),
  isFit: (node: N) => boolean = isRunning,
): Promise<readonly N[]> {
  return chooseNamed(target, members, { random, lost, isFit });
}

function chooseNamed<N extends TargetNode>(target: string, members: readonly N[], choice: Choice<N>) {
  const { group, pick: which = 'all' } = parseGroupTarget(target);
  // A container is named through `FaultPlan.containers`, so that a service called `all` does not change what `all` means.
  const named = members.filter((member) => (member.service ?? member.place?.group) === group && !member.isAuxiliary);
  if (named.length > 0 && group !== NODE_GROUP) return pickWithin(named, which, choice);
  return chooseAmong(members.filter(takesLoad), target, choice);
}

/** Resolves what follows the name of a group, a service or a sidecar. */
async function pickWithin<N extends TargetNode>(
  named: readonly N[],
  which: string,
  choice: Choice<N>,
): Promise<readonly N[]> {
  if (/^\d+$/.test(which)) return allFit(remainingNodes(named.slice(Number(which), Number(which) + 1)), choice);
  const quorum = quorumOf({ target: which });
  return quorum === undefined ? chooseAmong(named, which, choice) : drawQuorum(named, quorum, choice);
}

async function chooseAmong<N extends TargetNode>(
  places: readonly N[],
  target: string,
  choice: Choice<N>,
): Promise<readonly N[]> {
  const nodes = remainingNodes(places);
  const { random, lost } = choice;
  const whole = (wanted: readonly N[]) => allFit(wanted, choice);
  const share = processesIn(target, nodes.length)?.map((index) => nodes[index]!);
  if (share !== undefined) return whole(share);
  const numbered = /^node:(\d+)$/.exec(target);
  if (numbered) return whole(nodes.filter((node) => node.index === Number(numbered[1])));
  if (target === 'all') return whole(nodes);
  const remaining = nodes.filter(({ index }) => !lost.has(index));
  const inShard = await shardTargets(target, remaining, random);
  if (inShard !== undefined) return inShard;
  if (target === 'any')
    return pick(remaining.filter(choice.takesStopped && !remaining.some(isRunning) ? choice.isFit : isRunning), random);
  // A leader that is cut off for good may still say that it leads, so the nodes that are not lost come first.
  const byPreference = [...remaining, ...nodes.filter(({ index }) => lost.has(index))].filter(isRunning);
  if (target !== 'follower' && target !== 'followers') return withRole(target, byPreference);
  const [leader] = await withRole('leader', byPreference);
  // Without a leader there are no followers yet.
  if (leader === undefined) return [];
  const followers = remaining.filter((node) => node !== leader);
  return target === 'follower' ? pick(followers.filter(isRunning), random) : whole(followers);
}

/** As `chooseTargets`, for a fault: it may mean a `minority` or a `majority`, and its kind may widen `all` to the servers. */
export async function targetsOf<N extends TargetNode>(
  fault: Targeted & Pick<FaultPlan, 'kind' | 'containers' | 'candidates'> & Partial<Pick<FaultPlan, 'parameters'>>,
  members: readonly N[],
  random: Prng,
  lost: ReadonlySet<number> = new Set(),
  isFit: (node: N) => boolean = isRunning,
): Promise<readonly N[]> {
  const choice = { random, lost, isFit, takesStopped: armsAnyNode(fault) };
  const named = members.filter(({ index }) => (fault.containers ?? fault.candidates)?.includes(index));
  if (fault.containers !== undefined) return allFit(named, choice);
  if (fault.candidates !== undefined) return pickWithin(named, parseServiceTarget(fault.target).pick ?? 'all', choice);
  if (fault.target === 'all' && FAULTS[fault.kind].allIncludesServers) return allFit(remainingNodes(members), choice);
  const quorum = quorumOf(fault);
  if (quorum === undefined) return chooseNamed(fault.target, members, choice);
  return drawQuorum(members.filter(takesLoad), quorum, choice);
}

/** Resolves `other`: a running member of the subjects' kind that is none of them. */
export function otherThan<N extends TargetNode>(
  subjects: readonly N[],
  members: readonly N[],
  random: Prng,
  lost: ReadonlySet<number>,
): N[] {
  const isOther = (node: N) =>
    node.service === subjects[0]?.service && !subjects.includes(node) && !lost.has(node.index);
  return pick(remainingNodes(members).filter(isOther).filter(isRunning), random);
}

/**
 * Returns the positions in each of a fault's groups. Undefined while no node has a role that they name, or while they would leave a
 * member out or cut nothing.
 * @param subjects the nodes that `same` means
 */
export async function groupsAt<N extends TargetNode>(
  groups: readonly FaultGroup[],
  members: readonly N[],
  subjects: readonly N[],
  random: Prng,
  lost: ReadonlySet<number>,
): Promise<number[][] | undefined> {
  const nodes = members.filter(takesLoad);
  const picks = picksOf(groups);
  if (picks.length === 0) return divide(groups, nodes.length, random);
  const positions = (some: readonly N[]) => some.map(({ index }) => index);
  const named = new Map(picks.includes(SAME) ? [[SAME, positions(subjects)]] : []);
  for (const role of picks.filter(isRolePick))
    named.set(role, positions(await chooseTargets(role, nodes, random, lost)));
  if ([...named.values()].some((found) => found.length === 0)) return undefined;
  // The links of a node that does not run carry nothing, so it is drawn last.
  const drawn = remainingNodes(nodes)
    .map((node) => ({ node, rank: random.float() + (isRunning(node) && !lost.has(node.index) ? 0 : 1) }))
    .sort((one, other) => one.rank - other.rank)
    .map(({ node }) => node.index);
  const all = positions(members.filter(({ isAuxiliary }) => !isAuxiliary));
  const filled = fillGroups(groups, named, drawn, positions(members));
  const isSound = filled?.[0]?.length && separatesAny(filled) && all.every((each) => filled.flat().includes(each));
  return isSound ? filled.filter((group) => group.length > 0) : undefined;
}

function drawQuorum<N extends TargetNode>(places: readonly N[], quorum: QuorumTarget, choice: Choice<N>): N[] {
  const nodes = remainingNodes(places);
  const remaining = nodes.filter(({ index }) => !choice.lost.has(index));
  // The lost nodes count towards a minority, so that a majority is left.
  const size = quorumSize(quorum, nodes.length) - (quorum === 'minority' ? nodes.length - remaining.length : 0);
  return draw(allFit(remaining, choice), size, choice.random);
}

/**
 * Returns the two groups that a partition or a latency of `minority` or `majority` separates: the targets still reach each other.
 * The members of other groups stay with the majority. Undefined for any other fault.
 */
export function sidesOf(
  fault: Targeted & Pick<FaultPlan, 'kind' | 'parameters' | 'candidates'>,
  targets: readonly TargetNode[],
  members: readonly TargetNode[],
): number[][] | undefined {
  const { kind, parameters } = fault;
  const ofNodes = quorumOf(fault);
  const quorum = ofNodes ?? quorumOf({ target: parseServiceTarget(fault.target).pick ?? '' });
  if (quorum === undefined || !FAULTS[kind].takesGroups || (parameters.direction ?? 'both') !== 'both')
    return undefined;
  const groupOf = ({ service, place }: TargetNode) => service ?? (ofNodes ? undefined : place?.group);
  const isInside = (member: TargetNode) =>
    (fault.candidates?.includes(member.index) ??
    groupOf(member) === (ofNodes ? undefined : parseGroupTarget(fault.target).group))
      ? targets.includes(member)
      : quorum === 'majority';
  return [members.filter(isInside), members.filter((member) => !isInside(member))].map((side) =>
    side.map(({ index }) => index),
  );
}

export function isRunning({ state }: TargetNode): boolean {
  return state === 'running';
}

/** Returns the nodes that are fit. It returns none if a node is neither fit nor lost. */
function allFit<N extends TargetNode>(wanted: readonly N[], { lost, isFit }: Choice<N>): N[] {
  return wanted.every((node) => isFit(node) || lost.has(node.index)) ? wanted.filter(isFit) : [];
}

/** Draws `size` of the nodes and returns them in their order, or none if there are too few. */
function draw<N extends TargetNode>(nodes: readonly N[], size: number, random: Prng): N[] {
  if (size <= 0 || size > nodes.length) return [];
  const [places] = divide([{ share: size / nodes.length, size }], nodes.length, random);
  return places!.map((place) => nodes[place]!);
}

async function withRole<N extends TargetNode>(role: string, nodes: readonly N[]): Promise<N[]> {
  const matches = await Promise.all(nodes.map((node) => node.hasRole(role)));
  return nodes.filter((_, index) => matches[index]).slice(0, 1);
}

function pick<N>(nodes: readonly N[], random: Prng): N[] {
  return nodes.length === 0 ? [] : [random.pick(nodes)];
}

/** Returns the node positions in each group: as listed, or drawn by the seed for groups that are shares. */
export function divide(groups: readonly FaultGroup[], count: number, random: Prng): number[][] {
  const left = Array.from({ length: count }, (_, index) => index);
  return groups.map((group) => {
    if ('nodes' in group) return [...group.nodes];
    const members = Array.from({ length: group.size }, () => left.splice(random.integer(0, left.length), 1)[0]!);
    return members.sort((a, b) => a - b);
  });
}
