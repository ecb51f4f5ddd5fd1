import { Archive, type Entry } from '../../../../simulator/avalanche/archive.ts';
import type { Machines } from '../../../../simulator/cluster/machines.ts';
import type { Entry as LedgerEntry } from '../../../../simulator/cluster/types.ts';
import type { Micros } from '../../../../simulator/types.ts';
import { inputsOf } from '../../core/inputs.ts';
import { LIMITS } from '../../core/limits.ts';
import type { Id } from '../../core/types.ts';

/** The archive of a process. A crash loses the writes that are not durable. */
export class Disk {
  readonly archive = new Archive(LIMITS);
  readonly final = new Set<Id>();
  readonly #machines: Machines;
  readonly #index: number;
  #lastUs: Micros = 0;

  constructor(machines: Machines, index: number) {
    this.#machines = machines;
    this.#index = index;
  }

  /** Writes become durable in the order of the calls. @param atUs the earliest time for this write, from `Costs` */
  write(entries: readonly Entry[], atUs: Micros, onDurable?: () => void): void {
    this.#lastUs = Math.max(this.#lastUs, atUs);
    this.#machines.at(this.#index, this.#lastUs, () => {
      for (const entry of entries) this.archive.put(entry);
      onDurable?.();
    });
  }

  crash(): void {
    this.#lastUs = 0;
  }

  /** Yields each spent input, with the final transaction that spent it. */
  *entries(): Iterable<LedgerEntry> {
    for (const { transactions } of this.archive.vertices)
      for (const transaction of transactions)
        if (this.final.has(transaction.id))
          for (const key of inputsOf(transaction)) yield { key, value: transaction.id };
  }
}
