/** Counts what one struck node was asked during one injection. Pure. */
import { isReaderProcess } from '../../../loadtests/workloads/list.ts';
import type { NodeCall } from '../../inputs/history/calls.ts';
import type { Answers, AskedNode } from '../../model/asked.ts';
import { intersect, totalMs, union } from '../../model/spans.ts';
import type { Span } from '../../model/verdict.ts';

/** A read speaks for this long after its end. */
const READ_COVERS_MS = 1000;

const none = (): Record<keyof Answers, number> => ({ answered: 0, failed: 0, unanswered: 0, unsent: 0 });

export class AskedTally {
  readonly node: number;
  readonly #span: Span;
  readonly #needed: readonly Span[];
  readonly #counts = { read: none(), write: none(), request: none() };
  readonly #covered: Span[] = [];
  /** Whether the last read that the node's reader could send is still unanswered. */
  #holdsReader = false;

  /** @param needed the parts of `span` in which the claim needs reads at the node */
  constructor(node: number, span: Span, needed: readonly Span[]) {
    this.node = node;
    this.#span = span;
    this.#needed = needed;
  }

  /** Takes the node's calls in the order in which they ended. Those that begin during the fault count. */
  add({ kind, outcome, start, end, process = 0 }: NodeCall): void {
    const isReader = isReaderProcess(process);
    if (isReader && outcome !== 'unsent') this.#holdsReader = outcome === 'unanswered';
    if (end < this.#span.from || start >= this.#span.to) return;
    // A reader whose connections all wait for the node has asked as much as a client can.
    if (kind === 'read' && (outcome !== 'unsent' || (isReader && this.#holdsReader))) this.#cover(start, end);
    if (start < this.#span.from) return;
    // What a node answers after the heal, it has not answered during the fault.
    this.#counts[kind][outcome !== 'unsent' && end > this.#span.to ? 'unanswered' : outcome] += 1;
  }

  result(): AskedNode {
    const { read: reads, write: writes, request: requests } = this.#counts;
    const coveredMs = totalMs(intersect(this.#needed, union(this.#covered)));
    return {
      node: this.node,
      reads,
      writes,
      ...(Object.values(requests).some((count) => count > 0) && { requests }),
      ...(this.#needed.length > 0 && { reading: { neededMs: totalMs(this.#needed), coveredMs } }),
    };
  }

  #cover(start: number, end: number): void {
    const to = end + READ_COVERS_MS;
    const last = this.#covered.at(-1);
    if (last === undefined || start > last.to || to < last.from) this.#covered.push({ from: start, to });
    else this.#covered.splice(-1, 1, { from: Math.min(start, last.from), to: Math.max(to, last.to) });
  }
}
