/** Collects the anomalies of a history: how many there are of each type, and the smallest example. */
import type { AnomalyExample, AnomalyType } from '../types/transactions.ts';

interface CasesOfType {
  /** A transaction of each case, with the words for that case. */
  readonly witnesses: { readonly witness: number; describe(): AnomalyExample }[];
  size: number;
  describe: () => AnomalyExample;
}

export class Cases {
  readonly byType = new Map<AnomalyType, CasesOfType>();

  /** Adds a case. The first case of the smallest `size` becomes the example of its type. */
  add(type: AnomalyType, witness: number, describe: () => AnomalyExample, size = 0): void {
    const cases = this.byType.get(type) ?? { witnesses: [], size, describe };
    this.byType.set(type, cases);
    cases.witnesses.push({ witness, describe });
    if (size < cases.size) Object.assign(cases, { size, describe });
  }
}
