import type { Height } from '../../core/types.ts';
import type { Page, SharedVertex } from './shared_vertex.ts';

/** For each process: the vertices that it has, until it knows the checkpoint that settles them. */
export class Unsettled {
  /** The pages in which it has any. */
  readonly #pages: Page[][];
  readonly #transactions: Int32Array;

  constructor(processes: number) {
    this.#pages = Array.from({ length: processes }, () => []);
    this.#transactions = new Int32Array(processes);
  }

  /** @param vertex one that the process did not have */
  add(index: number, { page, bit, size }: SharedVertex): void {
    const bits = page.unsettled[index]!;
    if (bits === 0) this.#pages[index]!.push(page);
    page.unsettled[index] = bits | bit;
    this.#transactions[index]! += size;
  }

  transactionsAt(index: number): number {
    return this.#transactions[index]!;
  }

  /** A copy, with the bits of each page. */
  verticesAt(index: number): Map<Page, number> {
    const vertices = new Map<Page, number>();
    for (const page of this.#pages[index]!) vertices.set(page, page.unsettled[index]!);
    return vertices;
  }

  /** The process knows this checkpoint. */
  settle(index: number, height: Height): void {
    const pages: Page[] = [];
    let transactions = 0;
    for (const page of this.#pages[index]!) {
      const bits = page.unsettled[index]! & ~page.settledBy(height);
      page.unsettled[index] = bits;
      if (bits === 0) continue;
      pages.push(page);
      transactions += page.transactionsIn(bits);
    }
    this.#pages[index] = pages;
    this.#transactions[index] = transactions;
  }
}
