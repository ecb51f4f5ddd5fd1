/** Shows the progress of a simulation: one live line on a terminal, else a plain line now and then. */
import { CLEAR_LINE } from '../../basics/text_stream.ts';
import { shorten, type Terminal, widthOf } from '../../orchestrator/index.ts';
import type { Tally } from '../fleet.ts';
import type { Explored } from '../space.ts';

const LIVE_MS = 100;
const PLAIN_MS = 5000;

export class SimulationProgress {
  readonly #terminal: Terminal;
  readonly #seeds: number | null;
  readonly #now: () => number;
  #shownAt: number;
  #live = false;

  /** @param seeds the total number of seeds; null with `--duration` */
  constructor(terminal: Terminal, seeds: number | null, now: () => number = () => performance.now()) {
    this.#terminal = terminal;
    this.#seeds = seeds;
    this.#now = now;
    this.#shownAt = now();
  }

  show(tally: Tally, elapsedMs: number): void {
    const seconds = Math.max(elapsedMs, 1) / 1000;
    const of = this.#seeds === null ? '' : ` of ${this.#seeds}`;
    const failed = tally.failures.length === 0 ? '' : `, ${tally.failures.length} failed`;
    const rate = `${Math.round(tally.seeds / seconds)} seeds/s, ${Math.round(tally.messages / seconds)} messages/s`;
    this.#line(`simulate   ${tally.seeds}${of} seeds${failed}, ${rate}`);
  }

  searching(sofar: readonly Explored[], spaces: number): void {
    const states = sofar.reduce((sum, each) => sum + each.states, 0);
    const finished = sofar.filter(({ isComplete, counterexample }) => isComplete || counterexample !== null).length;
    this.#line(`search     ${finished} of ${spaces} finished, ${states} states`);
  }

  shrinking({
    runs,
    faults,
    operations,
  }: {
    readonly runs: number;
    readonly faults: number;
    readonly operations: number;
  }): void {
    this.#line(`shrink     down to ${faults} faults and ${operations} operations after ${runs} runs`);
  }

  /** Clears the live line. */
  end(): void {
    if (this.#live) this.#terminal.stderr.write(CLEAR_LINE);
    this.#live = false;
  }

  #line(text: string): void {
    const { stderr } = this.#terminal;
    if (this.#now() - this.#shownAt < (stderr.isTTY ? LIVE_MS : PLAIN_MS)) return;
    this.#shownAt = this.#now();
    if (!stderr.isTTY) {
      stderr.write(`${text}\n`);
      return;
    }
    stderr.write(`${CLEAR_LINE}${shorten(text, widthOf(stderr) - 1)}`);
    this.#live = true;
  }
}
