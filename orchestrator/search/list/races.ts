/** Draws long trials with many faults of random lengths. A race needs many tries, and no call marks its moment. */
import type { Prng } from '../../../basics/prng.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import { type Design, type Fault, TAIL_MS, timeText } from '../design.ts';
import type { Space } from '../space.ts';
import { BRIEF_MS, designOf, holdMsFor, type Step, stepsText } from './experiment.ts';
import { overlapsOf } from './experiments.ts';
import { allows, boardOf, CRASHES, CUTS, fits, isCommon, movesOf } from './moves.ts';
import { loadsOf, setupsOf } from './setups.ts';

export interface Race {
  readonly design: Design;
  /** Says what faults it has. */
  readonly text: string;
}

export interface Drawing {
  /** Counts the trials of this kind, from 0. */
  readonly number: number;
  readonly electionMs: number;
  /** The kinds of fault that bring about a known finding. */
  readonly avoid: readonly FaultKind[];
  readonly random: Prng;
}

const DURATION_MS = 20_000;
const TRIES = 6;
const OVERLAPS = 4;
/** A cut lasts an election and this long at least, so that the others have written something. */
const AFTER_ELECTION_MS = 700;
/** A delay is at most this share of an election, so that the cluster still works. */
const SLOWED = { delaysMs: [50, 100, 150], shareMax: 1 / 6, aheadMs: 700 };
const CRASH_MS = { least: 100, most: 1000 };
const RANDOM = { gapMs: { least: 200, most: 2800 }, lastsMs: { least: 100, most: 3000 } };

/** Whether the system has a workload whose races need no fault, such as transactions. */
export function hasRacyLoad({ choices, parameters }: Space): boolean {
  return choices(parameters).workloads.some(({ isRacy }) => isRacy);
}

/**
 * Repeats one pause, partition or crash. The faults take turns, the cuts first: crash points cover the crashes better.
 * @param number counts the races, from 0
 */
export function drawRace(space: Space, number: number, electionMs: number, random: Prng): Race {
  const isRacy = hasRacyLoad(space);
  const turn = isRacy ? Math.floor(number / 2) : number;
  const setups = setupsOf(space);
  const board = boardOf(space, setups[0]!, false);
  const moves = movesOf(board)
    .filter(({ kind, rank }) => isCommon(kind) && rank <= 1)
    .sort((a, b) => Number(CUTS.includes(b.kind)) - Number(CUTS.includes(a.kind)));
  if (moves.length === 0 || (isRacy && number % 2 === 0)) return withoutFault(space, turn);
  const move = moves[turn % moves.length]!;
  const isCut = CUTS.includes(move.kind);
  // With other parameters the system may not claim to survive the fault.
  const usual = setups.filter(
    ({ nodes, parameters }) => nodes === setups[0]!.nodes && allows(space.choices(parameters), move.kind),
  );
  // A node that returns from a cut may give an old answer, which shows best on shared keys. A crash has to meet a write.
  const suits = usual.find(({ load, pace }) => (isCut ? load.keys !== undefined : pace === 'heavy'));
  const setup = (turn < moves.length && suits) || random.pick(usual);
  const holdMs = holdMsFor(electionMs);
  const design = designOf({ setup, steps: Array.from({ length: TRIES }, () => move) }, holdMs);
  const lengths = isCut ? { least: electionMs + AFTER_ELECTION_MS, most: 0.75 * holdMs } : CRASH_MS;
  const faults = design.faults.map((fault) => ({ ...fault, lastsMs: between(lengths, random) }));
  return { design: { ...design, faults }, text: `${stepsText([move])}, ${TRIES} times` };
}

/** Draws pairs of faults that overlap. The second comes during or after an election, and either may end first. */
export function drawOverlaps(space: Space, { electionMs, avoid, random }: Drawing): Race | undefined {
  const light = setupsOf(space).filter(({ pace, nodes }) => pace === 'light' && nodes > 1);
  if (light.length === 0) return undefined;
  const setup = random.pick(light);
  const pairs = overlapsOf(boardOf(space, setup, false)).filter(
    (pair) => !pair.some(({ kind }) => avoid.includes(kind)),
  );
  if (pairs.length === 0) return undefined;
  const holdMs = holdMsFor(electionMs);
  const steps = Array.from({ length: OVERLAPS }, () => random.pick(pairs)).flat();
  const design = designOf({ setup, steps }, holdMs);
  const faults = Array.from({ length: OVERLAPS }, (_, pair) => {
    const [first, second] = design.faults.slice(2 * pair);
    const waitMs = between({ least: electionMs / 2, most: 0.75 * holdMs }, random);
    return [
      { ...first!, lastsMs: waitMs + between(CRASH_MS, random) },
      { ...second!, waitMs, lastsMs: between({ least: CRASH_MS.least, most: holdMs }, random) },
    ];
  }).flat();
  return { design: { ...design, faults }, text: `${OVERLAPS} pairs of faults that overlap` };
}

/**
 * Draws crashes and cuts on a slow network. On loopback a message is under way for microseconds, so no fault ever meets one. With a
 * delay, replies arrive after a change of leaders, and followers lag behind what is committed.
 */
export function drawSlowed(space: Space, { number, electionMs, avoid, random }: Drawing): Race | undefined {
  const light = setupsOf(space).filter(({ pace, nodes }) => pace === 'light' && nodes > 1);
  // A wrong answer shows only on shared keys, so those get every other turn.
  const shared = light.filter(({ load }) => load.keys !== undefined);
  const turns = number % 2 === 0 && shared.length > 0 ? shared : light;
  const setup = turns[Math.floor(number / 2) % turns.length];
  const board = setup && boardOf(space, setup, false);
  if (setup === undefined || !allows(board!, 'latency') || avoid.includes('latency')) return undefined;
  const moves = movesOf(board!).filter(({ kind }) => isCommon(kind) && !avoid.includes(kind));
  if (moves.length === 0) return undefined;
  const delayMsMax = Math.ceil(SLOWED.shareMax * electionMs) || Number.POSITIVE_INFINITY;
  // Most races are between two leaders. After a crash of all nodes, the new leader also has to apply its log again.
  const choices = [
    moves.filter(({ kind, target }) => target === 'all' && CRASHES.includes(kind)),
    moves.filter(({ target }) => String(target).startsWith('leader')),
    moves.filter(({ target }) => target !== 'all'),
    moves.filter(({ target }) => String(target).startsWith('leader')),
  ].map((some) => (some.length > 0 ? some : moves));
  const steps = choices.flatMap((some): Step[] => [
    {
      kind: 'latency',
      target: 'all',
      settings: { delay: timeText(Math.min(random.pick(SLOWED.delaysMs), delayMsMax)) },
    },
    { ...random.pick(some), isDuring: true },
  ]);
  const holdMs = holdMsFor(electionMs);
  const design = designOf({ setup, steps }, holdMs);
  const faults = choices.flatMap((_, pair) => {
    const [slow, strike] = design.faults.slice(2 * pair);
    const lastsMs = between({ least: electionMs + AFTER_ELECTION_MS, most: 0.75 * holdMs }, random);
    return [
      { ...slow!, lastsMs: lastsMs + 2 * SLOWED.aheadMs },
      { ...strike!, waitMs: SLOWED.aheadMs, lastsMs: strike!.target === 'all' ? BRIEF_MS : lastsMs },
    ];
  });
  return { design: { ...design, faults }, text: `${choices.length} faults on a slow network` };
}

/** Runs one workload as fast as the system allows. Racy ones go first. */
function withoutFault(space: Space, turn: number): Race {
  const { nodes, parameters } = setupsOf(space)[0]!;
  const choices = space.choices(parameters);
  const racy = choices.workloads.filter(({ isRacy }) => isRacy);
  const workloads = (racy.length > 0 ? racy : choices.workloads).map((workload) => ({ ...workload, underFaults: {} }));
  const loads = loadsOf({ ...choices, workloads }, 'heavy');
  const load = loads[turn % loads.length]!;
  const unlimited = load.script === undefined ? { ...load, rate: undefined } : load;
  return { design: { nodes, parameters, load: unlimited, durationMs: DURATION_MS, faults: [] }, text: 'no fault' };
}

/** Draws the trial of `--strategy random`: kills and partitions of any node, at random times. */
export function drawRandom(space: Space, random: Prng): Race {
  const { nodes, parameters, load } = random.pick(setupsOf(space));
  const choices = space.choices(parameters);
  const kinds = choices.faults
    .map(({ kind }) => kind)
    .filter((kind) => kind === 'kill' || kind === 'partition')
    .filter((kind) => fits({ kind, target: 'any' }, nodes / space.hostNodes, choices));
  const faults: Fault[] = [];
  const lastAtMs = kinds.length === 0 ? 0 : DURATION_MS - TAIL_MS - RANDOM.lastsMs.most;
  for (let atMs = 1000; atMs <= lastAtMs; atMs += between(RANDOM.gapMs, random)) {
    const kind = random.pick(kinds);
    const lastsMs = between(RANDOM.lastsMs, random);
    faults.push({ name: `${kind}-${faults.length + 1}`, kind, target: 'any', settings: {}, lastsMs, atMs });
  }
  return { design: { nodes, parameters, load, durationMs: DURATION_MS, faults }, text: 'random faults' };
}

function between({ least, most }: typeof CRASH_MS, random: Prng): number {
  return 100 * Math.round((least + random.float() * Math.max(0, most - least)) / 100);
}
