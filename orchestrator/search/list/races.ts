/** Draws long trials with a heavy load and many faults at random times. A race needs many tries, and no call marks it. */
import type { Prng } from '../../../basics/prng.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import { type Design, type Fault, TAIL_MS } from '../design.ts';
import type { Space } from '../space.ts';
import { fits } from './moves.ts';
import { loadsOf, setupsOf } from './setups.ts';

const DURATION_MS = 20_000;
const GAP_MS = { least: 500, most: 3000 };
const LASTS_MS = { least: 100, most: 2000 };

/** Whether the system has a workload whose races need no fault, such as transactions. */
export function hasRacyLoad({ choices, parameters }: Space): boolean {
  return choices(parameters).workloads.some(({ isRacy }) => isRacy);
}

/**
 * @param kinds the kinds of fault to draw from, as far as the system has them
 * @param number counts the races, from 0. The workloads take turns, and racy ones have no fault in every other turn.
 */
export function drawRace(space: Space, kinds: readonly FaultKind[], number: number, random: Prng): Design {
  const { nodes, parameters } = random.pick(setupsOf(space));
  const choices = space.choices(parameters);
  const loads = loadsOf(choices, 'heavy');
  const load = loads[number % loads.length]!;
  const workload = choices.workloads.find(({ name }) => name === load.workload);
  const design = { nodes, parameters, load, durationMs: DURATION_MS, faults: [] };
  if (workload?.isRacy && Math.floor(number / loads.length) % 2 === 0) {
    const { clients, deadline, sendTo } = loadsOf(
      { ...choices, workloads: [{ ...workload, underFaults: {} }] },
      'heavy',
    )[0]!;
    return { ...design, load: { workload: workload.name, clients, deadline, sendTo, mix: load.mix } };
  }
  const moves = kinds
    .filter((kind) => choices.faults.some((choice) => choice.kind === kind))
    .flatMap((kind) => ['any', 'all'].map((target) => ({ kind, target })))
    .filter((move) => fits(move, nodes / space.hostNodes, choices));
  const between = ({ least, most }: typeof GAP_MS) => 100 * random.integer(least / 100, most / 100 + 1);
  const faults: Fault[] = [];
  for (let atMs = 1000; moves.length > 0 && atMs + LASTS_MS.most + TAIL_MS <= DURATION_MS; atMs += between(GAP_MS)) {
    const move = random.pick(moves);
    const name = `${move.kind.replaceAll('_', '-')}-${faults.length + 1}`;
    faults.push({
      ...move,
      name,
      settings: {},
      lastsMs: move.target === 'all' ? LASTS_MS.least : between(LASTS_MS),
      atMs,
    });
  }
  return { ...design, faults };
}
