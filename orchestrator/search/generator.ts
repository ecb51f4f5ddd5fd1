/** Draws the trials of a search. The same seed and the same spaces give the same trials. */
import { Prng } from '../../basics/prng.ts';
import { type Design, shortestMs } from './design.ts';
import { drawFaults } from './draw_faults.ts';
import { drawLoad, plainLoad } from './draw_load.ts';
import { evenly, Sampler, type Weights } from './sampler.ts';
import type { Space } from './space.ts';

const PLAIN_MS = 6000;
/** Early trials are short, so that much is tried soon. Later ones also reach what needs a longer history. */
const EARLY_TRIALS = 12;
const EARLY_MS = 10_000;
/** A race may show only once in thousands of operations. */
const RACE_MS = 15_000;
const LATER_MS: Weights<number> = [
  [10_000, 3],
  [15_000, 2],
  [30_000, 1],
];
/** The weight of the usual number of nodes. Each other number has the weight 1. */
const USUAL_SIZE_WEIGHT = 5;

export class Generator {
  readonly #random: Prng;
  readonly #sampler: Sampler;
  #drawn = 0;

  constructor(seed: number) {
    this.#random = new Prng(seed).fork('designs');
    this.#sampler = new Sampler(this.#random);
  }

  /** Returns a trial with the defaults and no fault. It shows that the system works, and what its connection offers. */
  plain({ sizes, parameters, choices }: Space): Design {
    return { nodes: sizes[0]!, parameters, load: plainLoad(choices(parameters)), durationMs: PLAIN_MS, faults: [] };
  }

  /** Draws the next trial. Returns undefined if the system offers no load with the parameters that were drawn. */
  next(space: Space): Design | undefined {
    const sampler = this.#sampler;
    const random = this.#random;
    const drawn = Object.entries(space.varied).map(([name, values]) => [
      name,
      sampler.draw(`parameter ${name}`, evenly(values)),
    ]);
    const parameters = { ...space.parameters, ...Object.fromEntries(drawn) };
    const choices = space.choices(parameters);
    if (choices.workloads.length + choices.scripts.length === 0) return undefined;
    const nodes = sampler.draw(
      'nodes',
      space.sizes.map((size, place) => [size, place === 0 ? USUAL_SIZE_WEIGHT : 1]),
    );
    const load = drawLoad(choices, sampler, random);
    const isRacy = choices.workloads.some((each) => each.name === load.workload && each.isRacy);
    const faults = drawFaults({ choices, processes: nodes / space.hostNodes, sampler, random }, isRacy);
    this.#drawn += 1;
    const wantedMs = this.#drawn <= EARLY_TRIALS ? EARLY_MS : sampler.draw('duration', LATER_MS);
    const durationMs = Math.max(wantedMs, shortestMs(faults), isRacy && faults.length === 0 ? RACE_MS : 0);
    return { nodes, parameters, load, durationMs, faults };
  }
}
