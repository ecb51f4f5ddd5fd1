/** Learns from experiments which calls the nodes make, and repeats those experiments with a crash at each call. */
import { LEADER } from '../../model/bridge.ts';
import type { Call, NodeCallCount } from '../../model/crash_points.ts';
import { FAULTS } from '../../model/fault_kinds.ts';
import type { TrialResult } from '../../model/trial.ts';
import { type Design, type Fault, wholeSeconds } from '../design.ts';
import {
  BRIEF_MS,
  CALM_MS,
  designOf,
  type Experiment,
  idOf,
  PLAIN_MS,
  RECOVERY_MS,
  type Step,
  stepsText,
} from './experiment.ts';
import { allows, type Board, CRASHES, isChange } from './moves.ts';

/** The same call is another point in a recovery, since other work surrounds it there. */
const SITUATIONS = { running: '', restart: ' after a restart', return: ' after a fault' } as const;

export interface CrashPoint {
  readonly call: Call;
  readonly file: string;
  readonly situation: keyof typeof SITUATIONS;
  /** The id of the experiment that showed it. */
  readonly source: string;
  /** The step from whose injection or heal on the call came. Absent if the experiment had no fault. */
  readonly step?: { readonly place: number; readonly isHealed: boolean } | undefined;
  /** Targets for one node that makes the call. */
  readonly targets: readonly string[];
  /** How often a node made it there. */
  readonly count: number;
  /** Of two experiments that show the point, the one with the greater merit is repeated. */
  readonly merit: number;
  readonly isHeavy: boolean;
  readonly isByChild?: true | undefined;
}

export interface Replay extends Experiment {
  readonly point: CrashPoint;
  /** The fault at the call, and after an error the crash that shows what the node has made of it. */
  readonly strikes: readonly Step[];
}

/** A point is armed so long before the heal after which its call comes. */
const ARMED_BEFORE_HEAL_MS = 100;
/** Two recoveries of the same kind may differ by a call. With more, one of them takes another path. */
const MERIT_STEP = 2;
const MANY_MERIT = 1000;
/** What a point loses in rank if another is much like it, or its file holds no data. */
const MINOR_RANK = 2;

export function pointName({ call, file, situation }: Pick<CrashPoint, 'call' | 'file' | 'situation'>): string {
  return `${call} of ${file}${SITUATIONS[situation]}`;
}

/** A recovery is replayed under both paces: a light load leaves the damage alone, and a heavy one takes other paths. */
export function keyOf(point: CrashPoint): string {
  return `${pointName(point)} ${point.situation !== 'running' && point.isHeavy}`;
}

export function isBetter(point: CrashPoint, known: CrashPoint | undefined): boolean {
  return known === undefined || point.merit >= known.merit + MERIT_STEP;
}

/**
 * Returns the points with what each adds to the rank of its replays. Those that need no other fault come first, and then those
 * of a recovery. Among them the rarest lead: faults at other times meet the frequent ones anyway.
 */
export function inOrder(points: readonly CrashPoint[]): { readonly point: CrashPoint; readonly rank: number }[] {
  const orderOf = ({ step, situation }: CrashPoint) => (step === undefined ? 0 : situation === 'running' ? 2 : 1);
  const keys = new Set(points.map(keyOf));
  const sorted = points.toSorted((a, b) => orderOf(a) - orderOf(b) || a.count - b.count);
  const kindOf = ({ call, file, situation, isHeavy }: CrashPoint) =>
    `${call} ${situation} ${isHeavy} ${file.split('/')[0]}`;
  const alike = Map.groupBy(sorted, kindOf);
  const written = new Set(points.filter(({ call }) => call !== 'unlink').map(({ file }) => file));
  return sorted.map((point) => {
    const { situation, targets } = point;
    const isOfMany = situation !== 'running' && targets[0] !== 'same';
    const hasTwin = situation === 'return' && keys.has(keyOf({ ...point, situation: 'restart' }));
    const isAlsoLight = situation !== 'running' && point.isHeavy && keys.has(keyOf({ ...point, isHeavy: false }));
    // A recovery may sync a hundred files, one like the other.
    const crowding = Math.floor(alike.get(kindOf(point))!.indexOf(point) / 4);
    // A file that is only ever deleted is a lock or a probe.
    const isMinor = isOfMany || hasTwin || !written.has(point.file);
    return { point, rank: crowding + Number(isAlsoLight) + (isMinor ? MINOR_RANK : 0) };
  });
}

/** Returns the points that the trial of an experiment has shown. */
export function pointsIn(experiment: Experiment, design: Design, result: TrialResult, board: Board): CrashPoint[] {
  const rows = (result.nodeCalls ?? []).flatMap((row) => {
    const place = placeOf(row, design, result, board);
    return place === undefined ? [] : [{ ...row, ...place }];
  });
  const variety = ({ node, situation }: (typeof rows)[number]) =>
    new Set(rows.filter((row) => row.node === node && row.situation === situation).map(pointName)).size;
  const meritOf = (row: (typeof rows)[number]) => {
    if (row.situation === 'running') return -MERIT_STEP * experiment.steps.length;
    // When all nodes start anew, none remembers what another has promised.
    if (row.target !== 'same') return -MANY_MERIT;
    if (experiment.setup.pace === 'heavy') return variety(row);
    // A leader remembers what its follower has acknowledged, so a loss shows there.
    return experiment.steps[row.step!.place]!.target === 'follower' ? MERIT_STEP : 0;
  };
  return [...Map.groupBy(rows, pointName).values()].map((alike) => {
    const first = alike.reduce((earliest, row) => (row.fromMs < earliest.fromMs ? row : earliest));
    const { call, file, situation, step, isByChild } = first;
    const targets = new Set(alike.filter(({ fromMs }) => fromMs === first.fromMs).map(({ target }) => target));
    return {
      ...{ call, file, situation, step, isByChild },
      source: experiment.id,
      targets: [...targets].sort(),
      count: alike.reduce((sum, row) => sum + (row.node === first.node ? row.count : 0), 0),
      isHeavy: experiment.setup.pace === 'heavy',
      merit: meritOf(first),
    };
  });
}

/** Returns the target that names a node like the one that made the call, if there is any. */
function usualTarget({ node, fromMs }: NodeCallCount, { roleChanges = [] }: TrialResult, board: Board) {
  // Servers come after the nodes.
  const servers = board.groups.flatMap(({ name, size, takesLoad }) => Array<string>(takesLoad ? 0 : size).fill(name));
  if (node >= board.processes) {
    const group = servers[node - board.processes];
    return group && `${group}:any`;
  }
  if (!board.hasLeader || board.processes === 1) return 'any';
  const last = roleChanges.findLast((change) => change.node === node && change.atMs <= Math.max(fromMs, 1000));
  return last?.role?.includes(LEADER) ? LEADER : 'follower';
}

/** Says when and where a replay has to wait for the call. Undefined if no point can be armed there. */
function placeOf(row: NodeCallCount, { faults }: Design, result: TrialResult, board: Board) {
  const { node, fromMs } = row;
  const { injections = [] } = result;
  const usual = usualTarget(row, result, board);
  if (usual === undefined) return undefined;
  if (faults.length === 0) return { situation: 'running' as const, step: undefined, target: usual };
  const steps = faults
    .map((fault, place) => ({ ...injections.find(({ name }) => name === fault.name), fault, place }))
    .filter(({ atMs }) => atMs !== undefined && atMs <= fromMs);
  const isHealed = ({ healedAtMs }: (typeof steps)[number]) => healedAtMs !== undefined && healedAtMs <= fromMs;
  const own = steps.filter(({ nodes }) => nodes?.includes(node));
  // A change of the members is over only when its calls are.
  if (steps.length === 0 || isChange(steps.at(-1)!.fault.kind)) return undefined;
  const recovery = own.every(isHealed) && own.toSorted((a, b) => a.healedAtMs! - b.healedAtMs!).at(-1);
  const cause = recovery || steps.at(-1)!;
  const { kind, target, lastsMs } = cause.fault;
  if (own.some(({ fault }) => fault.stays)) return undefined;
  if (isChange(kind) || kind === 'io_error' || typeof target !== 'string') return undefined;
  const step = { place: cause.place, isHealed: lastsMs > 0 && isHealed(cause) };
  const isAlone = cause.nodes?.length === 1;
  if (!recovery) {
    const other = usual === 'follower' && isAlone ? 'other' : usual;
    return { situation: 'running' as const, step, target: own.includes(cause) && isAlone ? 'same' : other };
  }
  // A node may also have exited under a fault of its disk.
  const hasStarted = result.nodeCalls!.some(
    (other) => other.node === node && other.during && other.fromMs >= cause.healedAtMs!,
  );
  const situation = hasStarted || FAULTS[kind].restartsNode ? ('restart' as const) : ('return' as const);
  return { situation, step, target: isAlone ? 'same' : node < board.processes ? 'any' : usual };
}

/**
 * Returns the replays of a point. The first two leave the most and the least on the disk: a kill after the call, and a power
 * failure before it.
 */
export function replaysOf(point: CrashPoint, source: Experiment, board: Board): Replay[] {
  const { call, file, situation, step, targets, isByChild } = point;
  const crashes = CRASHES.filter((kind) => allows(board, kind));
  const [one, ...others] = targets;
  const isOfAll = board.processes > 1 && !one!.includes(':') && situation === 'running';
  const crashesAt = (target: string, rank: number) =>
    crashes.toReversed().flatMap((kind, place) =>
      ['after_call', 'before_call'].map((moment, side) => ({
        strikes: [{ kind, target, settings: { [moment]: call, file } }],
        rank: rank + (crashes.length === 1 || place === side ? side : 2),
      })),
    );
  const crashAfter = crashes.slice(0, 1).map((kind) => ({ kind, target: 'same', settings: {} }));
  const error = { kind: 'io_error' as const, target: one!, settings: { call, file } };
  const ofProcess = ['before_call', 'after_call'].map((moment) => ({
    strikes: [{ kind: 'kill' as const, target: one!, settings: { [moment]: call, file, process: 'caller' } }],
    rank: 2,
  }));
  const forms = [
    ...crashesAt(one!, 0),
    ...(allows(board, 'io_error') ? [{ strikes: [error, ...crashAfter], rank: situation === 'running' ? 1 : 3 }] : []),
    ...(isByChild && allows(board, 'kill') ? ofProcess : []),
    ...(isOfAll ? crashesAt('all', 2) : []),
    ...others.flatMap((target) => crashesAt(target, 3)),
  ];
  // The later steps may have brought the call about, but not those that came after it.
  const last =
    step && source.steps.findIndex(({ isDuring }, place) => place > step.place && !(isDuring && step.isHealed));
  const steps = source.steps.slice(0, last === -1 ? undefined : last);
  return forms.map(({ strikes, rank }) => {
    const id = idOf([stepsText(strikes), situation, situation === 'running' ? source.setup.parameters : source.id]);
    return { id, stage: 'replays', rank, setup: source.setup, steps, point, strikes };
  });
}

/** @param isEarly whether a point of a run without faults is armed before the first write, as its call may come only then */
export function replayDesign(replay: Replay, holdMs: number, isEarly: boolean): Design {
  const design = designOf(replay, holdMs);
  const { step } = replay.point;
  const cause = step && design.faults[step.place]!;
  const waitMs = step?.isHealed ? Math.max(0, cause!.lastsMs - ARMED_BEFORE_HEAL_MS) : 0;
  const atMs = cause === undefined ? (isEarly ? 0 : CALM_MS) : cause.atMs + waitMs;
  const start = cause === undefined ? { calmMs: isEarly ? undefined : CALM_MS } : { follows: cause.name, waitMs };
  const withinMs = Math.max(PLAIN_MS + 2000, 2 * holdMs);
  const [first, second] = replay.strikes;
  const strike: Fault = { ...first!, name: 'at-the-call', lastsMs: BRIEF_MS, atMs, withinMs, ...start };
  const then = second && { ...second, name: 'crash', lastsMs: BRIEF_MS, atMs, follows: strike.name, calmMs: CALM_MS };
  return {
    ...design,
    durationMs: wholeSeconds(design.durationMs + withinMs + replay.strikes.length * RECOVERY_MS),
    endsEarly: true,
    faults: [...design.faults, strike, ...(then ? [then] : [])],
  };
}
