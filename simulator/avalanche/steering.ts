import type { Id, NodeIndex, Output, Report } from '../../services/avalanche/core/types.ts';
import type { Micros } from '../types.ts';
import type { Insight } from './insight.ts';
import type { SimulatedNode } from './node.ts';
import { verticesIn } from './schedule.ts';
import type { Letter } from './types.ts';

/** From one look at a held vertex to the next. */
const LOOK_US: Micros = 10_000;
/** A vertex may hold what a node shall hear first and what it shall hear second, so none is held for longer. */
const HELD_US_MAX: Micros = 200_000;
/** Reports that show a bait come so much later than the others. */
const REPORT_US: Micros = 60_000;

/**
 * Orders the messages of a double spend. It holds both rivals back until it sees the first poll about the bait. Then just enough of the processes
 * that the poll asks hear the bait first, and all others its rival. Leaders get those reports first that do not show the bait.
 */
export class Steering {
  readonly #insight: Insight;
  readonly #hostile: readonly NodeIndex[];
  /** For each bait, the processes that shall hear it first, by their first nodes. */
  readonly #deceived = new Map<Id, ReadonlySet<NodeIndex>>();
  /** For each transaction, the process that a client gave it to. */
  readonly #issuers = new Map<Id, SimulatedNode>();
  /** The weight of each node in the latest poll, and the weight that the poll needs to succeed. */
  #weights: readonly number[] = [];
  #alpha = 0;

  /** @param hostile the nodes of the adversary, which vote for the bait */
  constructor(insight: Insight, hostile: readonly NodeIndex[]) {
    this.#insight = insight;
    this.#hostile = hostile;
  }

  /** The number of baits for which the first recipients have been chosen. */
  get steered(): number {
    return this.#deceived.size;
  }

  submitted(node: SimulatedNode, transaction: Id): void {
    this.#issuers.set(transaction, node);
  }

  /** A poll is about to begin. */
  drawn(weights: readonly number[], alpha: number): void {
    this.#weights = [...weights];
    this.#alpha = alpha;
  }

  /** An honest process is about to send these. */
  sees(asker: SimulatedNode, messages: Output['messages']): void {
    const insight = this.#insight;
    for (const { message } of messages) {
      if (message.type !== 'query') continue;
      for (const { id } of message.vertices.flatMap((vertex) => insight.vertex(vertex)?.transactions ?? []))
        if (insight.isBait(id) && insight.rivalsOf(id).length > 0 && !this.#deceived.has(id))
          this.#deceived.set(id, this.#choose(asker, id));
    }
  }

  /** @param heldUs since the letter was sent @returns how long it waits from now on, before the next look */
  delay(to: NodeIndex, letter: Letter, heldUs: Micros): Micros {
    if (this.#hostile.includes(to)) return 0;
    if (letter.type === 'statement' && letter.statement.type === 'report')
      return heldUs === 0 && this.#showsTarget(letter.statement.report) ? REPORT_US : 0;
    if (heldUs >= HELD_US_MAX) return 0;
    const isEarly = verticesIn(letter).some(({ transactions }) => transactions.some(({ id }) => this.#isEarly(to, id)));
    return isEarly ? LOOK_US : 0;
  }

  /** The asker, and as few others as make its poll succeed. Those that have a rival come last. */
  #choose(asker: SimulatedNode, bait: Id): Set<NodeIndex> {
    const weightOf = (nodes: readonly NodeIndex[]) => nodes.reduce((sum, node) => sum + this.#weights[node]!, 0);
    const hasRival = (node: SimulatedNode) =>
      this.#insight.rivalsOf(bait).some((rival) => this.#issuers.get(rival) === node || node.core.isPreferred(rival));
    const asked = this.#insight.honest
      .filter((node) => node !== asker && node.isUp && weightOf(node.nodes) > 0)
      .sort((a, b) => Number(hasRival(a)) - Number(hasRival(b)) || weightOf(b.nodes) - weightOf(a.nodes));
    const deceived = new Set([asker.index]);
    let votes = weightOf(this.#hostile) + weightOf(asker.nodes);
    for (const { index, nodes } of asked) {
      if (votes >= this.#alpha) break;
      deceived.add(index);
      votes += weightOf(nodes);
    }
    return deceived;
  }

  /** Whether a process would come to prefer a transaction that it shall not, or of which that is not chosen yet. */
  #isEarly(to: NodeIndex, id: Id): boolean {
    const insight = this.#insight;
    const rivals = insight.rivalsOf(id);
    if (rivals.length === 0 || [id, ...rivals].some((each) => insight.prefers(to, each))) return false;
    if (insight.isBait(id)) return this.#deceived.get(id)?.has(to) !== true;
    return rivals.some((rival) => insight.isBait(rival) && this.#deceived.get(rival)?.has(to) !== false);
  }

  #showsTarget({ id, height }: Report): boolean {
    const seen = this.#insight.reports(height).find(({ report }) => report.id === id);
    return seen !== undefined && this.#insight.targets.some((target) => seen.shows.has(target));
  }
}
