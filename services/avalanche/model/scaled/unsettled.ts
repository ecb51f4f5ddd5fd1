import type { Height } from '../../core/types.ts';
import type { Page, SharedVertex } from './shared_vertex.ts';

/** Tracks the vertices that each process has, until it knows the checkpoint that settles them. */
export class Unsettled {
  /** For each process, the pages in which it has unsettled vertices. */
  readonly #pages: Page[][];
  readonly #transactions: Int32Array;

  constructor(processes: number) {
    this.#pages = Array.from({ length: processes }, () => []);
    this.#transactions = new Int32Array(processes);
  }

  /** Adds a vertex that the process did not have. */
  add(index: number, { page, bit, size }: SharedVertex): void {
    const bits = page.unsettled[index]!;
    if (bits === 0) this.#pages[index]!.push(page);
    page.unsettled[index] = bits | bit;
    this.#transactions[index]! += size;
  }

  transactionsAt(index: number): number {
    return this.#transactions[index]!;
  }

  /** Returns a copy of the process's vertices, as a bit set for each page. */
  verticesAt(index: number): Map<Page, number> {
    const vertices = new Map<Page, number>();
    for (const page of this.#pages[index]!) vertices.set(page, page.unsettled[index]!);
    return vertices;
  }

  /** Drops the vertices that the checkpoint at this height has settled. */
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
