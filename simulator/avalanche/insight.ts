import type { Prng } from '../../basics/prng.ts';
import { inputsOf } from '../../services/avalanche/core/inputs.ts';
import type {
  Height,
  Id,
  NodeIndex,
  Report,
  Statement,
  Transaction,
  TransactionPlace,
  Vertex,
} from '../../services/avalanche/core/types.ts';
import { SIGNATURE, type SimulatedNode } from './node.ts';

/** Heights of which reports are remembered. */
const HEIGHTS_MAX = 4;
const LATELY = 40;

/** A report, and which contested transactions it shows. */
export interface SeenReport {
  readonly report: Report;
  readonly shows: ReadonlySet<Id>;
}

interface Seen {
  readonly transaction: Transaction;
  /** Null until it is in a vertex. */
  place: TransactionPlace | null;
  readonly rivals: Id[];
  /** True for one transaction in each set of rivals: the adversary wants it accepted and then reversed. */
  readonly isBait: boolean;
}

/** The adversary's view of the network, which is complete. */
export class Insight {
  honest: readonly SimulatedNode[] = [];
  isHealed = false;
  isSteering = false;
  /** The adversary attacks with vertices up to this height. */
  lastAttackHeight = Number.POSITIVE_INFINITY;
  /** The signed vertices, in order of arrival. */
  readonly #said: Vertex[] = [];
  readonly #asked: Transaction[] = [];
  readonly #vertices = new Map<Id, Vertex>();
  readonly #transactions = new Map<Id, Seen>();
  readonly #spenders = new Map<string, Seen[]>();
  readonly #reports = new Map<Height, SeenReport[]>();
  /** The undecided transactions that have rivals. */
  readonly #contested = new Set<Id>();
  /** The contested transactions that honest nodes have accepted. */
  readonly #accepted = new Set<Id>();

  /** A client is about to ask for it. */
  asks(transaction: Transaction): void {
    this.#addTransaction(transaction);
  }

  sees(node: SimulatedNode, statement: Statement): void {
    if (statement.type === 'vertex') {
      this.#addVertex(statement.vertex);
      // Signed as it will be.
      this.#said.push({ ...statement.vertex, signature: SIGNATURE });
    } else if (statement.type === 'report') this.#addReport(node, statement.report);
  }

  /** The height of the last checkpoint that any honest node knows. */
  get height(): Height {
    return Math.max(...this.honest.map(({ core }) => core.height));
  }

  /** Returns a random recent transaction, or null if there is none. */
  someTransaction(random: Prng): Transaction | null {
    return lately(this.#asked, random);
  }

  someVertex(random: Prng): Vertex | null {
    return lately(this.#said, random);
  }

  accepted(id: Id): void {
    if (this.#contested.has(id)) this.#accepted.add(id);
  }

  decided(id: Id): void {
    this.#contested.delete(id);
    this.#accepted.delete(id);
  }

  /** The transactions to attack: contested ones that were accepted, and baits that may still be accepted. */
  get targets(): readonly Id[] {
    const isLost = (id: Id) => this.rivalsOf(id).some((rival) => this.#accepted.has(rival));
    return [...this.#contested].filter((id) => this.#accepted.has(id) || (this.isBait(id) && !isLost(id)));
  }

  isBait(id: Id): boolean {
    return this.#transactions.get(id)?.isBait === true;
  }

  vertex(id: Id): Vertex | undefined {
    return this.#vertices.get(id);
  }

  rivalsOf(id: Id): readonly Id[] {
    return this.#transactions.get(id)?.rivals ?? [];
  }

  placeOf(id: Id): TransactionPlace | null {
    return this.#transactions.get(id)?.place ?? null;
  }

  reports(height: Height): readonly SeenReport[] {
    return this.#reports.get(height) ?? [];
  }

  /** @param index the first node of a process */
  prefers(index: NodeIndex, id: Id): boolean {
    return this.honest.find((node) => node.index === index)?.core.isPreferred(id) === true;
  }

  /** How many honest nodes prefer a transaction. */
  support(id: Id): number {
    return this.honest.reduce(
      (sum, { isUp, core, nodes }) => sum + (isUp && core.isPreferred(id) ? nodes.length : 0),
      0,
    );
  }

  #addVertex(vertex: Vertex): void {
    if (this.#vertices.has(vertex.id)) return;
    this.#vertices.set(vertex.id, vertex);
    for (const [index, transaction] of vertex.transactions.entries())
      this.#addTransaction(transaction).place ??= { vertex: vertex.id, index };
  }

  #addTransaction(transaction: Transaction): Seen {
    const { id } = transaction;
    const known = this.#transactions.get(id);
    if (known !== undefined) return known;
    this.#asked.push(transaction);
    const inputs = inputsOf(transaction);
    const rivals = new Set(inputs.flatMap((input) => this.#spenders.get(input) ?? []));
    const seen: Seen = {
      transaction,
      place: null,
      rivals: [...rivals].map((rival) => rival.transaction.id),
      isBait: ![...rivals].some(({ isBait }) => isBait),
    };
    this.#transactions.set(id, seen);
    for (const input of inputs) this.#spenders.set(input, [...(this.#spenders.get(input) ?? []), seen]);
    for (const rival of rivals) {
      rival.rivals.push(id);
      this.#contested.add(rival.transaction.id).add(id);
    }
    return seen;
  }

  #addReport({ core }: SimulatedNode, report: Report): void {
    const seen = this.#reports.get(report.height) ?? [];
    if (seen.some((other) => other.report.id === report.id)) return;
    const places = new Set(report.loose.map(({ vertex, index }) => `${vertex}/${index}`));
    // Lies about targets have no tips.
    const isShown = (id: Id) => {
      const place = this.placeOf(id);
      return report.tips.length > 0 ? core.isPreferred(id) : places.has(`${place?.vertex}/${place?.index}`);
    };
    this.#reports.set(report.height, [...seen, { report, shows: new Set([...this.#contested].filter(isShown)) }]);
    this.#reports.delete(report.height - HEIGHTS_MAX);
  }
}

function lately<T>(all: readonly T[], random: Prng): T | null {
  return all.length === 0 ? null : all[random.integer(Math.max(0, all.length - LATELY), all.length)]!;
}
