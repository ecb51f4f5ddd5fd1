import type { Quantiles } from '../../../simulator/cluster/types.ts';
import type { Micros } from '../../../simulator/types.ts';

/** The stages that a transaction passes before it is accepted, in order. */
const TERMS = [
  'waiting for a batch',
  'signing and storing the vertex',
  'round trips of the polls',
  'work and queues during the polls',
  'waiting for a regular poll or a checkpoint',
];
/** Each term is averaged over the transactions whose latency is between these quantiles. */
const AROUND_P95 = [0.94, 0.96] as const;

/** The latencies of all transactions, measured from submission at the process that took them. */
export class Latencies {
  readonly accepted: Micros[] = [];
  readonly confirmed: Micros[] = [];
  readonly final: Micros[] = [];
  /** A time for each term of each accepted transaction. The list is incomplete if the mode does not track terms. */
  readonly #terms: Micros[] = [];

  /** @param terms the times of all terms but the first, which is the remainder of `totalUs` */
  accept(totalUs: Micros, terms: readonly Micros[] | undefined): void {
    this.accepted.push(totalUs);
    if (terms !== undefined)
      this.#terms.push(
        Math.max(
          0,
          terms.reduce((rest, us) => rest - us, totalUs),
        ),
        ...terms,
      );
  }

  /** Returns the mean of each term around the p95, in seconds. */
  terms(): Record<string, number> {
    const { accepted } = this;
    if (accepted.length === 0 || this.#terms.length < accepted.length * TERMS.length) return {};
    const ranked = [...accepted.keys()].sort((a, b) => accepted[a]! - accepted[b]!);
    const rows = ranked.slice(Math.floor(AROUND_P95[0] * ranked.length), Math.ceil(AROUND_P95[1] * ranked.length));
    const mean = (term: number) =>
      rows.reduce((sum, row) => sum + this.#terms[row * TERMS.length + term]!, 0) / rows.length;
    return Object.fromEntries(TERMS.map((name, term) => [name, mean(term) / 1e6]));
  }
}

export function quantiles(values: readonly Micros[]): Quantiles {
  const sorted = Float64Array.from(values).sort();
  const at = (share: number) => (sorted[Math.ceil(share * sorted.length) - 1] ?? Number.NaN) / 1e6;
  return { count: sorted.length, p50: at(0.5), p95: at(0.95) };
}
