/** Draws the faults of a trial: a few strands, each of one kind, which run side by side and so overlap. */
import type { Prng } from '../../basics/prng.ts';
import { FAULTS, type FaultKind } from '../model/fault_kinds.ts';
import { whyNotDuring } from '../model/overlap.ts';
import { type Cards, type Decks, roll } from './decks.ts';
import type { Blow, Strand } from './design.ts';
import type { Choices, FaultChoice } from './space.ts';

/**
 * What a fault does to a node. It decides which targets and lengths are tried most.
 * - `crash`: the node starts again from its disk. That matters at once, and most when no other node has the data.
 * - `cut`: the node is alive and unheard. That matters when the others have replaced it.
 * - `hold`: its disk lags behind what it says. That matters when it crashes meanwhile.
 * - `nuisance`: all the rest.
 */
type Effect = 'crash' | 'cut' | 'hold' | 'nuisance';

const EFFECTS: Readonly<Partial<Record<FaultKind, readonly [Effect, cards: number]>>> = {
  kill: ['crash', 5],
  power_failure: ['crash', 4],
  restart: ['crash', 1],
  torn_write: ['crash', 1],
  partition: ['cut', 5],
  pause: ['cut', 2],
  disk_stall: ['hold', 3],
  slow_fsync: ['hold', 1],
  lying_fsync: ['hold', 2],
};

const TARGETS: Readonly<Record<Effect, Readonly<Record<string, number>>>> = {
  crash: { all: 6, leader: 2, any: 2, follower: 1, majority: 1, minority: 1 },
  cut: { leader: 7, any: 1, follower: 1, minority: 1, majority: 1, all: 1 },
  hold: { leader: 2, all: 2, any: 1, follower: 1, majority: 1, minority: 1 },
  nuisance: { leader: 2, all: 2, any: 1, follower: 1, majority: 1, minority: 1 },
};

/** `long` outlasts a typical fail-over. */
const LENGTHS_MS = { blink: [100, 200, 500], short: [1000, 2000, 3000], long: [6000, 10_000, 10_000, 15_000] } as const;
const LENGTHS: Readonly<Record<Effect, Readonly<Record<keyof typeof LENGTHS_MS, number>>>> = {
  crash: { blink: 6, short: 2, long: 1 },
  cut: { blink: 1, short: 2, long: 5 },
  hold: { blink: 4, short: 2, long: 1 },
  nuisance: { blink: 1, short: 4, long: 1 },
};

/** Of six strands, how many have a second fault in each round. */
const PAIRS: Readonly<Record<Effect, number>> = { crash: 1, cut: 2, hold: 5, nuisance: 2 };

/** The numbers of strands. The cards for none are added to them. */
const STRANDS: Cards<number> = [
  [1, 4],
  [2, 5],
  [3, 2],
];
/** No kind is dealt more often than this before all have had their turn. */
const KIND_LEAD = 3;
const CALM_CARDS = { usual: 1, racy: 6 };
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

export interface Table {
  readonly choices: Choices;
  /** The number of processes that faults can strike. */
  readonly processes: number;
  readonly decks: Decks;
  readonly random: Prng;
}

/** @param isRacy whether the load should often run without a fault */
export function drawStrands(table: Table, isRacy: boolean): Strand[] {
  const { decks, random } = table;
  const usable = table.choices.faults.filter((fault) => targetsOf(fault, table).length > 0);
  if (usable.length === 0) return [];
  const pace = isRacy ? 'racy' : 'usual';
  const count = Math.min(decks.deal(`${pace} strands`, [[0, CALM_CARDS[pace]], ...STRANDS]), usable.length);
  const strands: Strand[] = [];
  while (strands.length < count) {
    const left = usable.filter(({ kind }) => strands.every((strand) => strand.kind !== kind));
    const first = drawBlow(dealKind('fault', left, decks), table);
    // More strands strike less often each, so that clients still get answers.
    const gapMs = random.pick(GAPS_MS) + (count - 1) * 500;
    strands.push({ ...withSequel(first, usable, table), atMs: random.integer(10, 25) * 100, gapMs });
  }
  return strands;
}

/** Whether a cluster of so many processes has the target of the fault. */
export function fits(
  { kind, target }: Pick<Blow, 'kind' | 'target'>,
  processes: number,
  { backing }: Choices,
): boolean {
  const { family, singleNodeBecause } = FAULTS[kind];
  const isOfLinks = family === 'link' || family === 'network' || kind.startsWith('message_');
  if (isOfLinks && processes === 1 && backing === undefined) return false;
  if (singleNodeBecause !== undefined && (processes < 3 || /^(all|m..ority)$/.test(target))) return false;
  if (target === 'minority' || target === 'majority') return processes >= 3;
  return target !== 'follower' || processes >= 2;
}

function effectOf(kind: FaultKind): Effect {
  return EFFECTS[kind]?.[0] ?? 'nuisance';
}

function dealKind(question: string, faults: readonly FaultChoice[], decks: Decks): FaultChoice {
  const kind = decks.deal(
    question,
    faults.map((fault) => [fault.kind, EFFECTS[fault.kind]?.[1] ?? 1]),
    KIND_LEAD,
  );
  return faults.find((fault) => fault.kind === kind)!;
}

function targetsOf({ kind, takesServers }: FaultChoice, { choices, processes }: Table): Cards<string> {
  const { hasLeader, roles, backing } = choices;
  const isKnown = (target: string) => hasLeader || (target !== 'leader' && target !== 'follower');
  const ofNodes: Cards<string> =
    processes === 1 ? [['any', 4]] : Object.entries(TARGETS[effectOf(kind)]).filter(([target]) => isKnown(target));
  const others = [...roles, ...(takesServers && backing !== undefined ? [backing] : [])];
  return [...ofNodes, ...others.map((name) => [name, 2] as const)].filter(([target]) =>
    fits({ kind, target }, processes, choices),
  );
}

function drawBlow(fault: FaultChoice, table: Table): Blow {
  const { decks, random } = table;
  const { kind } = fault;
  const target = decks.deal(`target of ${kind}`, targetsOf(fault, table));
  const lengths = Object.entries(LENGTHS[effectOf(kind)]) as [keyof typeof LENGTHS_MS, number][];
  const length = decks.deal(`length of ${kind} ${target}`, lengths);
  const lastsMs = kind === 'operate' ? 0 : random.pick<number>(LENGTHS_MS[length]);
  return { kind, target, settings: drawSettings(fault, random), lastsMs };
}

function drawSettings({ kind, variants }: FaultChoice, random: Prng): Blow['settings'] {
  const values = {
    ...(FAULTS[kind].needs?.includes('probability') && { probability: PROBABILITIES }),
    ...(variants.length > 0 && { as: variants }),
    ...SETTINGS[kind],
  };
  const drawn = Object.entries(values).map(([name, each]) => [name, random.pick(each)] as const);
  return Object.fromEntries(drawn.filter(([, value]) => value !== undefined)) as Blow['settings'];
}

/** Mostly the second fault is a crash of the same nodes: while the first one lasts, or while they recover from it. */
function withSequel(first: Blow, usable: readonly FaultChoice[], table: Table): Blow & Pick<Strand, 'sequel'> {
  const { decks, random } = table;
  const effect = effectOf(first.kind);
  const isPair = decks.deal(`pair of ${effect}`, [
    [true, PAIRS[effect]],
    [false, 6 - PAIRS[effect]],
  ]);
  if (!isPair) return first;
  const crashes = usable.filter(({ kind }) => kind === 'kill' || kind === 'power_failure');
  const isOnSame = roll(random, [
    [true, effect === 'hold' ? 9 : 2],
    [false, 1],
  ]);
  if (crashes.length === 0 || !isOnSame) {
    const second = drawBlow(dealKind('second fault', usable, decks), table);
    const waitMs = Math.min(first.lastsMs, random.pick([100, 500, 2000]));
    return { ...first, sequel: { ...second, lastsMs: Math.min(second.lastsMs, 3000), waitMs } };
  }
  const { kind } = dealKind(`crash after ${effect}`, crashes, decks);
  const crash = { kind, target: 'same', settings: {}, lastsMs: random.pick<number>(LENGTHS_MS.blink) };
  if (FAULTS[first.kind].restartsNode || whyNotDuring(first.kind, kind, {}) !== undefined)
    return { ...first, sequel: { ...crash, waitMs: first.lastsMs + random.pick([100, 300, 1000]) } };
  // The first fault is still in force at the crash.
  return { ...first, lastsMs: first.lastsMs + 100, sequel: { ...crash, waitMs: first.lastsMs } };
}
