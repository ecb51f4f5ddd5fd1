import { assert } from '../../../../kit/assert.ts';
import { Chain } from '../../../../services/avalanche/core/chain.ts';
import { inputsOf } from '../../../../services/avalanche/core/conflicts.ts';
import { resolve } from '../../../../services/avalanche/core/resolve.ts';
import { UNSIGNED } from '../../../../services/avalanche/core/statements.ts';
import type {
  Certificate,
  Height,
  Id,
  Report,
  Spending,
  Transaction,
  Vertex,
} from '../../../../services/avalanche/core/types.ts';
import type { Entry } from '../../../cluster/types.ts';
import type { Micros } from '../../../types.ts';
import { BYTES } from '../costs.ts';

/** The states of a vertex at one process. */
export const [ON_ITS_WAY, MISSED, STORING, KNOWN] = [0, 1, 2, 3];

/** A vertex, once for all processes. It has no parents and never becomes void. */
export class SharedVertex implements Vertex {
  readonly id: Id;
  readonly issuer = 0;
  readonly process: number;
  /** The last checkpoint that its issuer knew. */
  readonly issuedAt: Height;
  readonly bytes: number;
  readonly height = Number.POSITIVE_INFINITY;
  readonly parents: readonly Id[] = [];
  readonly transactions: readonly Transaction[];
  readonly signature = UNSIGNED;
  /** By process. */
  readonly states: Uint8Array;
  /** The checkpoint that has decided all its transactions. */
  settledAt: Height = 2 ** 30;
  /** For `Ledger`: reports of a checkpoint that show it. */
  shown = 0;
  readonly times = { issuedUs: 0 as Micros, sentUs: 0 as Micros };

  constructor(id: Id, origin: number, issuedAt: Height, transactions: readonly Transaction[], processes: number) {
    this.id = id;
    this.issuedAt = issuedAt;
    this.bytes = BYTES.vertex(transactions.length);
    this.process = origin;
    this.transactions = transactions;
    this.states = new Uint8Array(processes);
  }
}

/** The vertices and transactions that the nodes of a process prefer when they report. */
export interface Shown {
  /** The first `count` of these, with all their transactions. The list only grows. */
  readonly vertices: readonly SharedVertex[];
  readonly count: number;
  readonly transactions: readonly Transaction[];
}

/** The summary that the ledger keeps of a checkpoint. */
export interface Decision {
  readonly id: Id;
  readonly height: Height;
  /** The size of the checkpoint's certificate. */
  readonly bytes: number;
  readonly ballots: number;
  readonly reports: number;
  readonly final: number;
  readonly contested: readonly Spending[];
}

/** The chain that all processes come to, computed once by the core's `resolve`. Each process knows it up to its own height. */
export class Ledger {
  readonly #stakes: readonly number[];
  readonly #chain = new Chain();
  readonly #decisions: Decision[] = [];
  /** By input: the transaction that has spent it. */
  readonly #spent = new Map<string, { readonly id: Id; readonly height: Height }>();
  /** By transaction. */
  readonly #vertices = new Map<Id, SharedVertex>();
  /** For the checkpoints that are being agreed on. */
  readonly #reports = new Map<Id, Report>();
  readonly #shown = new Map<Id, Shown>();
  /** Vertices that were sent and are not settled, in their order. */
  open: SharedVertex[] = [];

  constructor(stakes: readonly number[]) {
    this.#stakes = stakes;
  }

  add(vertex: SharedVertex): void {
    this.open.push(vertex);
    for (const { id } of vertex.transactions) this.#vertices.set(id, vertex);
  }

  vertexOf({ id }: Spending): SharedVertex | undefined {
    return this.#vertices.get(id);
  }

  /** @param shown none for a report that shows nothing */
  addReport(report: Report, shown: Shown | undefined): void {
    this.#reports.set(report.id, report);
    if (shown !== undefined) this.#shown.set(report.id, shown);
  }

  report(id: Id): Report | undefined {
    return this.#reports.get(id);
  }

  at(height: Height): Decision {
    return this.#decisions[height - 1]!;
  }

  /** As a process sees it that knows this height. */
  outcome(transaction: Spending, height: Height): 'final' | 'rejected' | null {
    for (const input of inputsOf(transaction)) {
      const spent = this.#spent.get(input);
      if (spent !== undefined && spent.height <= height) return spent.id === transaction.id ? 'final' : 'rejected';
    }
    return null;
  }

  *entries(height: Height): Iterable<Entry> {
    for (const [key, spent] of this.#spent) if (spent.height <= height) yield { key, value: spent.id };
  }

  /** The first process that has a certificate decides for all. */
  certified(certificate: Certificate): void {
    const { id, height, reports } = certificate.checkpoint;
    if (height > this.#chain.height)
      this.#decide(
        certificate,
        reports.map((report) => this.#reports.get(report)!),
      );
    assert(this.at(height).id === id, `two checkpoints are certified at height ${height}`);
  }

  #decide(certificate: Certificate, reports: readonly Report[]): void {
    const { id, height } = certificate.checkpoint;
    const chain = this.#chain;
    const byId = new Map<Id, Vertex>(this.open.map((vertex) => [vertex.id, vertex]));
    const resolution = resolve(this.#spelledOut(reports, byId), chain, this.#stakes, (each) => byId.get(each));
    chain.advance(id, { contested: resolution.contested, settled: [] });
    for (const transaction of resolution.final)
      for (const input of inputsOf(transaction)) this.#spent.set(input, { id: transaction.id, height });
    this.open = this.open.filter((vertex) => {
      if (vertex.transactions.some((transaction) => chain.stateOf(transaction) !== 'spent')) return true;
      vertex.settledAt = height;
      for (const transaction of vertex.transactions) this.#vertices.delete(transaction.id);
      return false;
    });
    for (const report of this.#reports.values())
      if (report.height < height) for (const kept of [this.#reports, this.#shown]) kept.delete(report.id);
    this.#decisions.push({
      id,
      height,
      bytes: BYTES.certificate(certificate),
      ballots: certificate.ballots.length,
      reports: reports.length,
      final: resolution.final.length,
      contested: resolution.contested,
    });
  }

  /** The reports with what they show. The vertices that all of them show are the parents of one tip, which is added to `byId`. */
  #spelledOut(reports: readonly Report[], byId: Map<Id, Vertex>): Report[] {
    const shown = reports.map(({ id }) => this.#shown.get(id) ?? { vertices: [], count: 0, transactions: [] });
    for (const vertex of this.open) vertex.shown = 0;
    for (const { vertices, count } of shown) for (let i = 0; i < count; i++) vertices[i]!.shown += 1;
    const full = shown.filter(({ count }) => count > 0).length;
    const tip = new SharedVertex('common', 0, 0, [], 0);
    byId.set(tip.id, {
      ...tip,
      parents: this.open.flatMap((each) => (each.shown === full && full > 0 ? [each.id] : [])),
    });
    return reports.map((report, place) => {
      const { vertices, count, transactions } = shown[place]!;
      const tips = count > 0 ? [tip.id] : [];
      for (let i = 0; i < count; i++) if (vertices[i]!.shown !== full) tips.push(vertices[i]!.id);
      const loose = transactions.flatMap(({ id }) => {
        const vertex = this.#vertices.get(id);
        return vertex === undefined
          ? []
          : [{ vertex: vertex.id, index: vertex.transactions.findIndex((each) => each.id === id) }];
      });
      return { ...report, tips, loose };
    });
  }
}
