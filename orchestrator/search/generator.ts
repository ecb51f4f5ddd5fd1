/** Draws the trials of a search. The same seed gives the same trials, as long as the trials show the same. */
import { Prng } from '../../basics/prng.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import type { TrialResult } from '../model/trial.ts';
import { type Design, wholeSeconds } from './design.ts';
import { Changes } from './draw/changes.ts';
import { drawEnding } from './draw/endings.ts';
import { drawIdleTimes, drawLoad, plainLoad } from './draw/load.ts';
import { allMoves, drawKinds, isChange } from './draw/moves.ts';
import { Observations } from './draw/observations.ts';
import { drawRandomFaults } from './draw/plain_random.ts';
import { evenly, oneIn, Sampler } from './draw/sampler.ts';
import { Sequence } from './draw/sequence.ts';
import { fits } from './draw/targets.ts';
import type { Choices, FaultChoice, Space } from './space.ts';

export const STRATEGIES = ['guided', 'random'] as const;
export type Strategy = (typeof STRATEGIES)[number];

const PLAIN_MS = 8000;
const FIRST_MS = 20_000;
/** Races between transactions need many of them and no fault, so half of their trials are short ones without. */
const RACE_MS = 15_000;
/** A trial's load is so many times as long as its start and its end, within limits. */
const LOAD_PER_OVERHEAD = 5;
const DURATION_MS_MIN = 38_000;
const DURATION_MS_MAX = 60_000;
/** The weight of the usual number of nodes. Each other number has the weight 1. */
const USUAL_SIZE_WEIGHT = 5;

export class Generator {
  readonly #random: Prng;
  readonly #sampler: Sampler;
  readonly #strategy: Strategy;
  readonly #observations = new Observations();

  constructor(seed: number, strategy: Strategy = 'guided') {
    this.#random = new Prng(seed).fork('designs');
    this.#sampler = new Sampler(this.#random);
    this.#strategy = strategy;
  }

  /** Returns a trial with the defaults and no fault. It shows that the system works, and what it does when healthy. */
  plain({ sizes, parameters, choices }: Space): Design {
    return { nodes: sizes[0]!, parameters, load: plainLoad(choices(parameters)), durationMs: PLAIN_MS, faults: [] };
  }

  /** Notes what a trial has shown, for those that are drawn later. */
  learn(design: Design, result: TrialResult): void {
    this.#observations.add(design, result);
  }

  /**
   * Draws the next trial. Returns undefined if the system offers no load with the parameters that were drawn.
   * @param options.avoid kinds of fault that half of the trials do without
   */
  next(space: Space, { avoid = [] }: { readonly avoid?: readonly FaultKind[] } = {}): Design | undefined {
    const sampler = this.#sampler;
    const drawn = Object.entries(space.varied).map(([name, values]) => [
      name,
      sampler.draw(`parameter ${name}`, evenly(values)),
    ]);
    const parameters = { ...space.parameters, ...Object.fromEntries(drawn) };
    const choices = space.choices(parameters);
    if (choices.workloads.length + choices.scripts.length === 0) return undefined;
    const sizes = this.#observations.hasTimes ? space.sizes : space.sizes.slice(0, 1);
    const nodes = sampler.draw(
      'nodes',
      sizes.map((size, place) => [size, place === 0 ? USUAL_SIZE_WEIGHT : 1]),
    );
    const load = drawLoad(choices, this.#observations.times, sampler, this.#random);
    // The first trial with faults is short, since it has to guess the system's times.
    const wantedMs = Math.max(DURATION_MS_MIN, wholeSeconds(LOAD_PER_OVERHEAD * this.#observations.overheadMs));
    const durationMs = this.#observations.hasTimes ? Math.min(DURATION_MS_MAX, wantedMs) : FIRST_MS;
    const { isRacy, underFaults } = choices.workloads.find(({ name }) => name === load.workload) ?? {};
    if (isRacy && sampler.draw('without faults', oneIn(2)))
      return { nodes, parameters, load, durationMs: RACE_MS, faults: [] };
    const avoided = avoid.length > 0 && sampler.draw('avoids', oneIn(2)) ? avoid : [];
    const processes = nodes / space.hostNodes;
    const usable = choices.faults.filter(
      ({ kind }) => !avoided.includes(kind) && fits({ kind, target: 'any' }, processes, choices),
    );
    const design = { nodes, parameters, load: usable.length > 0 ? { ...load, ...underFaults } : load, durationMs };
    if (this.#strategy === 'random') return { ...design, faults: drawRandomFaults(usable, durationMs, this.#random) };
    return this.#withFaults(design, { ...choices, faults: usable }, space);
  }

  #withFaults(
    design: Omit<Design, 'faults'>,
    choices: Choices,
    { hostNodes, nodesMax, upgrades, choices: choicesWith }: Space,
  ): Design {
    const [sampler, random, observations] = [this.#sampler, this.#random, this.#observations];
    const { nodes, parameters, load, durationMs } = design;
    // The trial that measures the times has no room for a change.
    const fitting = choices.faults.filter(({ kind }) => observations.hasTimes || !isChange(kind));
    const drawn = drawKinds(fitting, sampler);
    const wanted = drawn.some(({ kind }) => kind === 'upgrade') ? sampler.draw('upgrade', evenly(upgrades)) : undefined;
    // The earlier release may claim less.
    const earlier = wanted && choicesWith({ ...parameters, ...wanted.from });
    const hasLoad = load.workload === undefined || earlier?.workloads.some(({ name }) => name === load.workload);
    const upgrade = hasLoad ? wanted : undefined;
    const isAllowed = ({ kind }: FaultChoice) =>
      kind === 'upgrade' || upgrade === undefined || earlier!.faults.some((each) => each.kind === kind);
    const allowed = { ...choices, faults: choices.faults.filter(isAllowed) };
    const moves = allMoves(drawn.filter(isAllowed), choices.hasCrashPoints && !observations.calls.isEmpty);
    const changes = new Changes({ nodes, nodesMax, hasLeader: choices.hasLeader, upgrade }, sampler);
    const processes = nodes / hostNodes;
    const drawing = { choices: allowed, moves, processes, load, durationMs, observations, sampler, random };
    const ending = drawEnding(drawing);
    const faults = new Sequence(changes, drawing).draw(ending.faults);
    // A trial that never leaves the earlier release would report the bugs of that.
    const from = faults.some(({ kind }) => kind === 'upgrade') ? upgrade!.from : {};
    const idle = [
      ...drawIdleTimes(load, faults, ending.faults[0]?.atMs ?? durationMs, sampler, random),
      ...(ending.idle ?? []),
    ];
    return {
      ...design,
      parameters: { ...parameters, ...from },
      load: { ...load, idle: idle.length > 0 ? idle : undefined },
      faults,
    };
  }
}
