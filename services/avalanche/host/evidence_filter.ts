import type { Evidence, Id } from '../core/types.ts';

/** The latest pairs that were reported. */
const REPORTED_MAX = 10_000;

/** Lets each pair of contradicting statements through once, however often it is found. */
export class EvidenceFilter {
  readonly #reported = new Set<string>();

  isNew(evidence: Evidence): boolean {
    const name = idsOf(evidence).sort().join();
    if (this.#reported.has(name)) return false;
    this.#reported.add(name);
    if (this.#reported.size > REPORTED_MAX) this.#reported.delete(this.#reported.keys().next().value!);
    return true;
  }
}

function idsOf(evidence: Evidence): Id[] {
  if (evidence.type === 'certificates') return evidence.pair.map(({ checkpoint }) => checkpoint.id);
  return evidence.pair.map(({ id }) => id);
}
