/** Draws the trials of a search. Pure: a seed and the same spaces give the same trials. */
import { Prng } from '../../basics/prng.ts';
import { type Cards, Decks, evenly } from './decks.ts';
import { type Design, shortestMs } from './design.ts';
import { drawStrands } from './draw_faults.ts';
import { drawLoad, plainLoad } from './draw_load.ts';
import type { Space } from './space.ts';

const PLAIN_MS = 6000;
/** Early trials are short, so that much is tried soon. Later ones also reach what needs a longer history. */
const EARLY_TRIALS = 12;
const EARLY_MS = 10_000;
/** A race may show only once in thousands of operations. */
const RACE_MS = 15_000;
const LATER_MS: Cards<number> = [
  [10_000, 3],
  [15_000, 2],
  [30_000, 1],
];
/** The cards of the usual number of nodes; each other number has one. */
const USUAL_SIZE_CARDS = 5;

export class Generator {
  readonly #random: Prng;
  readonly #decks: Decks;
  #drawn = 0;

  constructor(seed: number) {
    this.#random = new Prng(seed).fork('designs');
    this.#decks = new Decks(this.#random);
  }

  /** A trial with the defaults and no fault. It shows that the system works, and what its connection offers. */
  plain({ sizes, parameters, choices }: Space): Design {
    return { nodes: sizes[0]!, parameters, load: plainLoad(choices(parameters)), durationMs: PLAIN_MS, strands: [] };
  }

  /** Undefined if the system offers no load with the parameters that were drawn. */
  next(space: Space): Design | undefined {
    const decks = this.#decks;
    const random = this.#random;
    const drawn = Object.entries(space.varied).map(([name, values]) => [
      name,
      decks.deal(`parameter ${name}`, evenly(values)),
    ]);
    const parameters = { ...space.parameters, ...Object.fromEntries(drawn) };
    const choices = space.choices(parameters);
    if (choices.workloads.length + choices.scripts.length === 0) return undefined;
    const nodes = decks.deal(
      'nodes',
      space.sizes.map((size, place) => [size, place === 0 ? USUAL_SIZE_CARDS : 1]),
    );
    const load = drawLoad(choices, decks, random);
    const isRacy = choices.workloads.some((each) => each.name === load.workload && each.isRacy);
    const strands = drawStrands({ choices, processes: nodes / space.hostNodes, decks, random }, isRacy);
    this.#drawn += 1;
    const wantedMs = this.#drawn <= EARLY_TRIALS ? EARLY_MS : decks.deal('duration', LATER_MS);
    const durationMs = Math.max(wantedMs, shortestMs(strands), isRacy && strands.length === 0 ? RACE_MS : 0);
    return { nodes, parameters, load, durationMs, strands };
  }
}
