/**
 * Draws the faults of a trial: up to three recurring faults of different kinds, which run side by side and so overlap.
 */
import type { Prng } from '../../basics/prng.ts';
import { FAULTS, type FaultKind, whyNotDuring } from '../model/index.ts';
import type { Fault, RecurringFault } from './design.ts';
import { pickWeighted, type Sampler, type Weights } from './sampler.ts';
import type { Choices, FaultChoice } from './space.ts';

/**
 * What a fault does to a node. It decides which targets and lengths are tried most.
 * - `crash`: the node starts again from its disk. Even a brief crash matters, above all if no other node has the data.
 * - `cut`: the node runs, but the others cannot reach it. That matters once they have replaced it.
 * - `lag`: its disk lags behind what it has acknowledged. That matters if it crashes meanwhile.
 * - `other`: any other effect.
 */
type Effect = 'crash' | 'cut' | 'lag' | 'other';

const EFFECTS: Readonly<Partial<Record<FaultKind, readonly [Effect, weight: number]>>> = {
  kill: ['crash', 5],
  power_failure: ['crash', 4],
  restart: ['crash', 1],
  torn_write: ['crash', 1],
  partition: ['cut', 5],
  pause: ['cut', 2],
  disk_stall: ['lag', 3],
  slow_fsync: ['lag', 1],
  lying_fsync: ['lag', 2],
};

const TARGETS: Readonly<Record<Effect, Readonly<Record<string, number>>>> = {
  crash: { all: 6, leader: 2, any: 2, follower: 1, majority: 1, minority: 1 },
  cut: { leader: 7, any: 1, follower: 1, minority: 1, majority: 1, all: 1 },
  lag: { leader: 2, all: 2, any: 1, follower: 1, majority: 1, minority: 1 },
  other: { leader: 2, all: 2, any: 1, follower: 1, majority: 1, minority: 1 },
};

/** `long` outlasts a typical fail-over. */
const LENGTHS_MS = { brief: [100, 200, 500], short: [1000, 2000, 3000], long: [6000, 10_000, 10_000, 15_000] } as const;
const LENGTHS: Readonly<Record<Effect, Readonly<Record<keyof typeof LENGTHS_MS, number>>>> = {
  crash: { brief: 6, short: 2, long: 1 },
  cut: { brief: 1, short: 2, long: 5 },
  lag: { brief: 4, short: 2, long: 1 },
  other: { brief: 1, short: 4, long: 1 },
};

/** How many of six faults get a follow-up fault in each round. */
const PAIRS: Readonly<Record<Effect, number>> = { crash: 1, cut: 2, lag: 5, other: 2 };

/** The weights of the numbers of faults in a trial. `NO_FAULT_WEIGHT` has the weight of none. */
const FAULT_COUNTS: Weights<number> = [
  [1, 4],
  [2, 5],
  [3, 2],
];
/** No kind is drawn more often than this before every kind has been drawn once. */
const KIND_DRAWS_AHEAD_MAX = 3;
const NO_FAULT_WEIGHT = { usual: 1, racy: 6 };
const GAPS_MS = [700, 1000, 1500, 2500];

const PROBABILITIES = ['5%', '20%', '50%'];
/** The values to try for the parameters of faults. An undefined one is left out. */
const SETTINGS: Readonly<
  Partial<Record<FaultKind, Readonly<Record<string, readonly (string | number | undefined)[]>>>>
> = {
  partition: { direction: [...Array<undefined>(6).fill(undefined), 'in', 'out'] },
  latency: { delay: ['20ms', '100ms', '500ms'], jitter: [undefined, '20ms'] },
  bandwidth: { rate: ['2KB/s', '20KB/s', '200KB/s'] },
  slow_fsync: { delay: ['50ms', '200ms', '1s'] },
  clock_skew: { offset: ['-30s', '-1s', '1s', '30s'], rate: [undefined, 0.5, 2] },
  corrupt_file: { file: ['**/*'] },
};

export interface DrawContext {
  readonly choices: Choices;
  /** The number of processes that faults can strike. */
  readonly processes: number;
  readonly sampler: Sampler;
  readonly random: Prng;
}

/** @param isRacy whether the load should often run without a fault */
export function drawFaults(context: DrawContext, isRacy: boolean): RecurringFault[] {
  const { sampler, random } = context;
  const usable = context.choices.faults.filter((choice) => possibleTargets(choice, context).length > 0);
  if (usable.length === 0) return [];
  const pace = isRacy ? 'racy' : 'usual';
  const count = Math.min(sampler.draw(`${pace} faults`, [[0, NO_FAULT_WEIGHT[pace]], ...FAULT_COUNTS]), usable.length);
  const faults: RecurringFault[] = [];
  while (faults.length < count) {
    const left = usable.filter(({ kind }) => faults.every((fault) => fault.kind !== kind));
    const first = drawFault(drawKind('fault', left, sampler), context);
    // With more faults each one strikes less often, so that clients still get answers.
    const gapMs = random.pick(GAPS_MS) + (count - 1) * 500;
    faults.push({ ...withFollowUp(first, usable, context), atMs: random.integer(10, 25) * 100, gapMs });
  }
  return faults;
}

/** Whether a cluster of so many processes has the target of the fault. */
export function fits(
  { kind, target }: Pick<Fault, 'kind' | 'target'>,
  processes: number,
  { servers = [] }: Choices,
): boolean {
  const { family, singleNodeBecause } = FAULTS[kind];
  const isOfLinks = family === 'link' || family === 'network' || kind.startsWith('message_');
  if (isOfLinks && processes === 1 && servers.length === 0) return false;
  if (singleNodeBecause !== undefined && (processes < 3 || /^(all|m..ority)$/.test(target))) return false;
  if (target === 'minority' || target === 'majority') return processes >= 3;
  return target !== 'follower' || processes >= 2;
}

function effectOf(kind: FaultKind): Effect {
  return EFFECTS[kind]?.[0] ?? 'other';
}

function drawKind(question: string, faults: readonly FaultChoice[], sampler: Sampler): FaultChoice {
  const kind = sampler.draw(
    question,
    faults.map((fault) => [fault.kind, EFFECTS[fault.kind]?.[1] ?? 1]),
    KIND_DRAWS_AHEAD_MAX,
  );
  return faults.find((fault) => fault.kind === kind)!;
}

function possibleTargets({ kind, takesServers }: FaultChoice, { choices, processes }: DrawContext): Weights<string> {
  const { hasLeader, roles, servers = [] } = choices;
  const isKnown = (target: string) => hasLeader || (target !== 'leader' && target !== 'follower');
  const ofNodes: Weights<string> =
    processes === 1 ? [['any', 4]] : Object.entries(TARGETS[effectOf(kind)]).filter(([target]) => isKnown(target));
  const others = [...roles, ...(takesServers ? servers : [])];
  return [...ofNodes, ...others.map((name) => [name, 2] as const)].filter(([target]) =>
    fits({ kind, target }, processes, choices),
  );
}

function drawFault(choice: FaultChoice, context: DrawContext): Fault {
  const { sampler, random } = context;
  const { kind } = choice;
  const target = sampler.draw(`target of ${kind}`, possibleTargets(choice, context));
  const lengths = Object.entries(LENGTHS[effectOf(kind)]) as [keyof typeof LENGTHS_MS, number][];
  const length = sampler.draw(`length of ${kind} ${target}`, lengths);
  const lastsMs = FAULTS[kind].needsNoHeal ? 0 : random.pick<number>(LENGTHS_MS[length]);
  return { kind, target, settings: drawSettings(choice, random), lastsMs };
}

function drawSettings({ kind, variants }: FaultChoice, random: Prng): Fault['settings'] {
  const values = {
    ...(FAULTS[kind].needs?.includes('probability') && { probability: PROBABILITIES }),
    ...(variants.length > 0 && { as: variants }),
    ...SETTINGS[kind],
  };
  const drawn = Object.entries(values).map(([name, each]) => [name, random.pick(each)] as const);
  return Object.fromEntries(drawn.filter(([, value]) => value !== undefined)) as Fault['settings'];
}

/**
 * May add a follow-up fault. Mostly it is a crash of the same nodes, while the first fault lasts or while they recover
 * from it.
 */
function withFollowUp(
  first: Fault,
  usable: readonly FaultChoice[],
  context: DrawContext,
): Fault & Pick<RecurringFault, 'followUp'> {
  const { sampler, random } = context;
  const effect = effectOf(first.kind);
  const isPair = sampler.draw(`pair of ${effect}`, [
    [true, PAIRS[effect]],
    [false, 6 - PAIRS[effect]],
  ]);
  if (!isPair) return first;
  const crashes = usable.filter(({ kind }) => kind === 'kill' || kind === 'power_failure');
  const isOnSame = pickWeighted(random, [
    [true, effect === 'lag' ? 9 : 2],
    [false, 1],
  ]);
  if (crashes.length === 0 || !isOnSame) {
    const second = drawFault(drawKind('second fault', usable, sampler), context);
    const waitMs = Math.min(first.lastsMs, random.pick([100, 500, 2000]));
    return { ...first, followUp: { ...second, lastsMs: Math.min(second.lastsMs, 3000), waitMs } };
  }
  const { kind } = drawKind(`crash after ${effect}`, crashes, sampler);
  const crash = { kind, target: 'same', settings: {}, lastsMs: random.pick<number>(LENGTHS_MS.brief) };
  if (FAULTS[first.kind].restartsNode || whyNotDuring(first.kind, kind, {}) !== undefined)
    return { ...first, followUp: { ...crash, waitMs: first.lastsMs + random.pick([100, 300, 1000]) } };
  // The first fault is still in force at the crash.
  return { ...first, lastsMs: first.lastsMs + 100, followUp: { ...crash, waitMs: first.lastsMs } };
}
