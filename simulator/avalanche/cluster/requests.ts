import type { Id, TransactionEvent } from '../../../services/avalanche/core/types.ts';
import type { AvalancheMetrics } from '../../../services/avalanche/metrics.ts';
import type { Micros } from '../../types.ts';

/** `broken`: the process has ended. */
export type Answer = 'accepted' | 'final' | 'rejected' | 'broken';

interface Request {
  readonly atUs: Micros;
  /** Of the node that took it. */
  readonly place: number;
  readonly clients: ((answer: Answer) => void)[];
  isAccepted: boolean;
}

/** The undecided transactions that clients have submitted to one process. */
export class Requests {
  readonly #metrics: AvalancheMetrics;
  readonly #clock: { readonly now: Micros };
  readonly #open = new Map<Id, Request>();
  /** Open requests by place. */
  readonly #counts: number[] = [];

  constructor(metrics: AvalancheMetrics, clock: { readonly now: Micros }) {
    this.#metrics = metrics;
    this.#clock = clock;
  }

  get size(): number {
    return this.#open.size;
  }

  get oldestSeconds(): number {
    for (const { atUs } of this.#open.values()) return (this.#clock.now - atUs) / 1e6;
    return 0;
  }

  /** @returns whether it is new */
  add(id: Id, place: number, client: (answer: Answer) => void): boolean {
    const known = this.#open.get(id);
    known?.clients.push(client);
    if (known?.isAccepted) client('accepted');
    if (known !== undefined) return false;
    this.#open.set(id, { atUs: this.#clock.now, place, clients: [client], isAccepted: false });
    this.#counts[place] = (this.#counts[place] ?? 0) + 1;
    this.#metrics.submitted.inc();
    return true;
  }

  follows(place: number): boolean {
    return (this.#counts[place] ?? 0) > 0;
  }

  happened(event: TransactionEvent, place: number): void {
    const request = this.#open.get(event.transaction);
    if (request?.place !== place || event.type === 'processing') return;
    const { transactions, acceptance, finality } = this.#metrics;
    const value = (this.#clock.now - request.atUs) / 1e6;
    transactions.inc({ outcome: event.type });
    if (event.type !== 'rejected') (event.type === 'final' ? finality : acceptance).observe({ value });
    else if (event.wasAccepted) transactions.inc({ outcome: 'reversed' });
    if (event.type === 'accepted') request.isAccepted = true;
    else {
      this.#open.delete(event.transaction);
      this.#counts[place]! -= 1;
    }
    for (const client of request.clients) client(event.type);
  }

  abandon(): void {
    for (const { clients } of this.#open.values()) for (const client of clients) client('broken');
  }
}
