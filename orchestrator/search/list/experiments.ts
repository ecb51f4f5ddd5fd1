/** Lists the experiments of one, two and three faults, the simplest first. */
import { FAULTS, type FaultKind } from '../../model/fault_kinds.ts';
import { changesMembers } from '../../model/membership.ts';
import { whyNotDuring } from '../../model/overlap.ts';
import type { Space } from '../space.ts';
import { type Experiment, experimentOf, type Step } from './experiment.ts';
import {
  allows,
  type Board,
  boardOf,
  CRASHES,
  CUTS,
  fits,
  isCommon,
  MEMBERS_MIN,
  type Move,
  movesOf,
  staying,
} from './moves.ts';
import { type Setup, setupsOf } from './setups.ts';

/** A step that comes second or third, with what it adds to the rank of its experiment. */
type Sequel = Step & Pick<Move, 'rank'>;

/** The rank that an experiment loses under the pace that suits it less. */
const OTHER_PACE_RANK = 2;

export function listExperiments(space: Space, mayLoseNode: boolean): Experiment[] {
  const setups = setupsOf(space);
  return setups.flatMap((setup, place) => {
    const board = boardOf(space, setup, mayLoseNode);
    const moves = movesOf(board).filter((move) => move.from === undefined || hasLoad(space, setup, move));
    const singles = moves.map((move) =>
      place === 0
        ? experimentOf('singles', setup, [move], move.rank)
        : experimentOf('variations', setup, [move], setup.rank + move.rank + Number(!isCommon(move.kind))),
    );
    const plain = experimentOf('plain', setup, [], setup.rank);
    // One node has few moves, and no peer that could repair what it has lost.
    const isCombined = place < 2 || (board.processes === 1 && setup.rank <= 2);
    return [plain, ...singles, ...(isCombined ? combinations(moves, setup, board, space) : [])];
  });
}

/** Returns the pairs in which a node crashes or is cut off while another is away, or slow. */
export function overlapsOf(board: Board): (readonly [Step, Step])[] {
  const firsts = movesOf(board).filter(({ kind, rank }) => rank < 1 && (isCommon(kind) || kind === 'latency'));
  const seconds = candidatesOf(board).filter(
    ({ target, isDuring, stays }) => isDuring && !stays && (target === 'leader' || target === 'other'),
  );
  return firsts.flatMap((first) =>
    seconds.filter((second) => mayFollow([first], second, board)).map((second) => [first, second] as const),
  );
}

/** An earlier release may offer less. */
function hasLoad({ choices }: Space, { parameters, load }: Setup, { from }: Move): boolean {
  const { workloads } = choices({ ...parameters, ...from });
  return load.workload === undefined || workloads.some(({ name }) => name === load.workload);
}

function combinations(moves: readonly Move[], setup: Setup, whole: Board, space: Space): Experiment[] {
  const rankOf = (steps: readonly Sequel[]) => {
    // Faults that overlap leave a node behind, which takes writes. Otherwise it matters what is left on the disks.
    const pace = steps.some(({ isDuring }) => isDuring) && whole.processes > 1 ? 'heavy' : 'light';
    const ofSetup = (pace === setup.pace ? 0 : OTHER_PACE_RANK) + Number(setup.nodes !== space.sizes[0]);
    return steps.reduce((sum, step, place) => sum + step.rank + Number(addsLittle(step, steps[place + 1])), ofSetup);
  };
  const usual = candidatesOf(whole);
  return moves.flatMap((first) => {
    // An earlier release may claim to survive less.
    const claimed = first.from && space.choices({ ...setup.parameters, ...first.from }).faults.map(({ kind }) => kind);
    const board = { ...whole, faults: whole.faults.filter(({ kind }) => claimed?.includes(kind) ?? true) };
    const candidates = claimed ? candidatesOf(board) : usual;
    const sequels = (before: readonly Step[]) =>
      [...undoing(before.at(-1)!, board), ...candidates].filter((sequel) => mayFollow(before, sequel, board));
    const isBasic = first.rank === 0 && (first.kind === 'kill' || CUTS.includes(first.kind) || changesMembers(first));
    return sequels([first]).flatMap((second) => {
      const pair = [first, second];
      const thirds = isBasic && second.rank <= 2 ? sequels(pair).filter(({ rank }) => rank <= 1) : [];
      return [
        experimentOf('pairs', setup, pair, rankOf(pair) + followerRank(first, second)),
        ...thirds.map((third) => experimentOf('triples', setup, [...pair, third], rankOf([...pair, third]))),
      ];
    });
  });
}

/**
 * Each kind of fault gets a pair on the leader before any gets one on a follower. That follower then crashes alone first: the
 * leader remembers what it has acknowledged, whereas after a crash of all nodes a loss is repaired unseen.
 */
function followerRank(first: Step, { kind, target, isDuring }: Step): number {
  if (first.target !== 'follower') return 0;
  if (!CRASHES.includes(kind) || isDuring || first.stays || changesMembers(first)) return 0.5;
  if (target === 'same') return -0.5;
  return target === 'all' ? 1.5 : 0.5;
}

/** A node that has just started has read its disk already, and a slow network leaves nothing there. */
function addsLittle({ kind }: Step, next: Step | undefined): boolean {
  const { family, restartsNode } = FAULTS[kind];
  if (next === undefined) return false;
  if (family === 'link' || family === 'network') return !CUTS.includes(kind);
  return restartsNode === true && kind !== 'upgrade' && CRASHES.includes(next.kind) && !next.isDuring && !next.stays;
}

/**
 * Returns the steps that can follow. Most damage lies on a disk and shows only at the next start, so the first of them is a
 * crash of all nodes.
 */
function candidatesOf(board: Board): Sequel[] {
  const { processes, hasLeader } = board;
  const step = (kind: FaultKind, target: string, rank: number): Sequel => ({ kind, target, settings: {}, rank });
  const all = processes === 1 ? 'any' : 'all';
  const singles = processes === 1 ? ['same'] : ['same', 'other', ...(hasLeader ? ['leader'] : [])];
  const crashes = CRASHES.filter((kind) => allows(board, kind)).flatMap((kind, place) => [
    step(kind, all, place),
    ...singles.map((target) => step(kind, target, place + (target === 'same' ? 1 : 2))),
  ]);
  const cuts = CUTS.filter((kind) => allows(board, kind)).flatMap((kind, place) =>
    singles.map((target) => step(kind, target, place + 2)),
  );
  const others = movesOf(board)
    .filter(({ kind, rank, from }) => rank < 1 && !from && !CRASHES.includes(kind) && !CUTS.includes(kind))
    .map((move) => ({ ...move, rank: changesMembers(move) ? 3 : 4 }));
  const forGood = (allows(board, 'kill') ? staying(board) : []).map(
    (target): Sequel => ({ ...step('kill', target, target === 'leader' ? 1 : 2), stays: true }),
  );
  const timed = [...crashes, ...cuts, ...forGood];
  return [
    ...timed,
    ...timed.map((sequel): Sequel => ({ ...sequel, isDuring: true, rank: Math.max(1, sequel.rank) })),
    ...others,
  ];
}

/** Returns the step that takes back a change. */
function undoing({ kind, target, from }: Step, board: Board): Sequel[] {
  if (kind === 'add' && allows(board, 'remove')) return [{ kind: 'remove', target: 'same', settings: {}, rank: 0 }];
  const isReversible = board.upgrades.some((upgrade) => upgrade.from === from && upgrade.reversible);
  if (kind !== 'upgrade' || !isReversible) return [];
  return [{ kind, target: target === 'all' ? 'all' : 'same', settings: { to: 'start' }, rank: 0 }];
}

function mayFollow(before: readonly Step[], next: Step, board: Board): boolean {
  const last = before.at(-1)!;
  const { kind, target, isDuring } = next;
  const count = (wanted: FaultKind) => before.filter((step) => step.kind === wanted).length;
  const members = board.processes + count('add') - count('remove');
  const hasLost = before.some(({ stays }) => stays);
  const isOfOne = typeof last.target === 'string' && !/^(all|majority)$/.test(last.target);
  const isSidecar = board.sidecars.some((name) => last.target === `${name}:any`);
  if (!fits(next, members, board)) return false;
  if (target === 'same' || target === 'other') {
    if (!isOfOne || isSidecar || last.stays || last.kind === 'remove') return false;
    // With one node, `any` says the same.
    if (board.processes === 1 && last.target === 'any') return false;
  }
  // A majority has to be left, and a new node would have the earlier release.
  if ((next.stays || changesMembers(next)) && (hasLost || count('upgrade') > 0)) return false;
  if (next.stays && members < MEMBERS_MIN) return false;
  if (kind === 'add' && board.processes + count('add') >= board.nodesMax) return false;
  if (!isDuring) return true;
  if (last.stays || FAULTS[last.kind].needsNoHeal || FAULTS[last.kind].mayHealAtOnce) return false;
  // A fault that is still in force may have taken the target, or may cover this one.
  const inForce = before.slice(before.findLastIndex((step) => !step.isDuring));
  if (target === 'other') return inForce.length === 1;
  if (target === 'leader' || target === 'follower') return isOfOne && inForce.length === 1;
  return (target === 'same' ? [last] : inForce).every(
    (step) => step.kind !== kind && whyNotDuring(step.kind, kind, board.manifest) === undefined,
  );
}
