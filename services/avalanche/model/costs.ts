/** The CPU costs of a process's work, in both modes. `docs/reference/simulation.md` says how they were measured. */

import type { Prng } from '../../../basics/prng.ts';
import type { Hardware } from '../../../simulator/cluster/hardware.ts';
import type { Resources } from '../../../simulator/cluster/resources.ts';
import type { Micros } from '../../../simulator/types.ts';
import type { SignedStatement } from '../core/statements.ts';
import type { Certificate, Message, Report } from '../core/types.ts';
import { TICK_MS } from '../host/parameters.ts';
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES } from '../signatures/algorithm.ts';
import { CHECKS } from '../transport/tls/tunnel.ts';
import { CHECK_MS } from '../transport/transport.ts';
import { ID_BYTES } from '../wire/contents.ts';
import { type Envelope, SEAL_BYTES } from '../wire/envelope.ts';

export const PARTS = [
  'sending and receiving',
  'requests of clients',
  'checking and storing vertices',
  'nodes taking in vertices',
  'polls',
  'agreement on checkpoints',
  'nodes applying checkpoints',
  'ticks',
];
const REQUESTS = 1;
const STORING = 2;
const TAKING_VERTICES = 3;
const POLLS = 4;
const AGREEMENT = 5;
const APPLYING = 6;
const TICKS = 7;

/** The cost of each kind of work, in microseconds. */
export const COSTS = {
  /** Thread pool: one ML-DSA-65 signing attempt, a verification, a commit, and each transaction in a commit. */
  attempt: 231,
  verify: 251,
  commit: 215,
  committed: 4.9,
  /** Background threads (the garbage collector and RocksDB): the work per transaction, and the length of one burst. */
  cleanUp: 79.7,
  burst: 186_000,
  /** All remaining costs are on the main thread. `job` hands a job to the thread pool and takes its result. */
  job: 12.9,
  request: 86.2,
  vertex: 129,
  transaction: 12.9,
  statement: 36.5,
  /** The core: one input, each transaction of a vertex, and each transaction and report of a checkpoint. */
  step: 12.9,
  vertexTransaction: 3.49,
  final: 5.13,
  report: 23.5,
  /** A seal, and the other work of `relay/` on each envelope that it takes. Both are from a CPU profile of six real processes. */
  seal: 8,
  relay: 30,
  /** Encrypting or decrypting a frame of a tunnel was timed on its own. */
  tunnel: 14,
};

export type CostTable = typeof COSTS;

/** ML-DSA-65 tries again until a signature gives nothing away: 5.1 times on average (FIPS 204, table 1). */
const ATTEMPTS = 5.1;

/** The archive writes each byte to its log, and later to a file. */
const WRITES_PER_BYTE = 2;

interface CostsParts {
  readonly machines: { readonly resources: Resources; readonly hardware: Hardware };
  /** The number of peers that a process reaches through tunnels. */
  readonly farPeers?: number;
  readonly costs: CostTable;
  readonly random: Prng;
}

/** Charges work to the process at `index`. A method that returns a time says when that work is done. */
export class Costs {
  readonly #resources: Resources;
  readonly #us: CostTable;
  readonly #random: Prng;
  /** The time that a process spends on its tunnels' receipts in each tick. */
  readonly #receiptsUs: Micros;
  /** The bytes that all processes together have written to their archives. */
  storedBytes = 0;

  constructor({ machines, farPeers = 0, costs, random }: CostsParts) {
    // A question and its receipt are each sealed and opened. Between forwarder and receiver they travel alone.
    const receiptUs = 4 * costs.tunnel + 4 * machines.hardware.messageUs;
    this.#receiptsUs = (farPeers * receiptUs * TICK_MS) / (CHECKS.between * CHECK_MS);
    this.#resources = machines.resources;
    this.#us = costs;
    this.#random = random;
  }

  /** Charges for a client's request, including the verification of its signature. */
  request(index: number): Micros {
    this.#resources.work(index, REQUESTS, this.#us.request + this.#us.job, 2);
    return this.#verify(index, 1);
  }

  /** Charges an issuer for reading and verifying a transaction that another process has handed to it. */
  handed(index: number): Micros {
    this.#resources.work(index, REQUESTS, this.#us.transaction + this.#us.job + this.#us.relay);
    return this.#verify(index, 1);
  }

  /** Charges for a request that is refused without being read. */
  refuse(index: number): Micros {
    this.#resources.work(index, REQUESTS, this.#us.request / 4);
    return this.#resources.freeAt(index);
  }

  /** Charges for signing and storing a vertex that the process issues. */
  issue(index: number, transactions: number): Micros {
    const { vertex, transaction, job } = this.#us;
    this.#resources.work(index, STORING, vertex + transactions * transaction + job);
    return this.write(index, this.#sign(index), transactions);
  }

  /** Charges for signing and storing any other statement of the process. */
  sign(index: number): Micros {
    this.#resources.work(index, AGREEMENT, this.#us.statement + this.#us.job);
    return this.write(index, this.#sign(index), 0);
  }

  /** Charges for reading and verifying another process's vertex. */
  read(index: number, transactions: number): Micros {
    const { vertex, transaction, job } = this.#us;
    this.#resources.work(index, STORING, vertex + job + transactions * (transaction + job));
    return this.#verify(index, 1 + transactions);
  }

  /** Charges for reading a vertex that the process already has. */
  readAgain(index: number, transactions: number): Micros {
    this.#resources.work(index, STORING, transactions * this.#us.transaction);
    return this.#resources.freeAt(index);
  }

  /** Returns when a vertex that is written at `atUs` becomes durable. Without transactions, the write is a statement. */
  write(index: number, atUs: Micros, transactions: number): Micros {
    const resources = this.#resources;
    const { commit, committed, job } = this.#us;
    const isNew = !resources.joinsSync(index, atUs);
    // The main thread begins the write, and then the sync. It is asleep between them if it has nothing else to do.
    if (isNew) resources.work(index, STORING, 2 * job + 2 * resources.idleWakeUs(index, atUs));
    const us = (isNew ? commit : 0) + transactions * committed;
    const committedUs = us === 0 ? atUs : resources.compute(index, atUs, 1, us, true);
    const writtenUs = transactions === 0 ? 0 : this.#store(index, committedUs, BYTES.vertex(transactions));
    return Math.max(writtenUs, resources.sync(index, committedUs));
  }

  /** Returns the time at which a write that is issued now becomes durable. */
  sync(index: number): Micros {
    return this.write(index, this.#resources.freeAt(index), 0);
  }

  /** Returns the time at which this many statements of other processes are verified. */
  check(index: number, statements: number): Micros {
    this.#resources.work(index, AGREEMENT, statements * (this.#us.statement + this.#us.job));
    return this.#verify(index, statements);
  }

  tick(index: number): void {
    this.#resources.work(index, TICKS, this.#us.step + this.#receiptsUs);
  }

  takeVertex(index: number, transactions: number): void {
    const { step, vertexTransaction, cleanUp, burst } = this.#us;
    this.#resources.work(index, TAKING_VERTICES, step + transactions * vertexTransaction);
    this.#resources.background(index, transactions * cleanUp, burst);
  }

  /** @param isStored whether it is stored at once, as reports and proposals are. Ballots are stored later, as a basis or in a certificate. */
  takeStatement(index: number, isStored: boolean, bytes: number): void {
    this.#resources.work(index, AGREEMENT, this.#us.step);
    this.#store(index, 0, bytes);
    if (isStored) this.sync(index);
  }

  apply(index: number, transactions: number, reports: number): void {
    this.#resources.work(index, APPLYING, transactions * this.#us.final + reports * this.#us.report);
  }

  /** Charges for one step in which the core sends a query, answers one, or counts an answer. */
  step(index: number): void {
    this.#resources.work(index, POLLS, this.#us.step);
  }

  /** Charges for a vertex or for votes that come to or from a relay. */
  relay(index: number): void {
    this.#resources.work(index, POLLS, this.#us.relay);
  }

  /** Charges for making or checking `count` seals. */
  seals(index: number, count: number): void {
    this.#resources.work(index, POLLS, count * this.#us.seal);
  }

  /** @returns when the disk has written the bytes */
  #store(index: number, atUs: Micros, bytes: number): Micros {
    this.storedBytes += bytes;
    return this.#resources.write(index, atUs, WRITES_PER_BYTE * bytes);
  }

  /** Signs in the thread pool, after the main thread has done its queued work. */
  #sign(index: number): Micros {
    const attempts = Math.max(1, Math.ceil(Math.log(1 - this.#random.float()) / Math.log(1 - 1 / ATTEMPTS)));
    return this.#resources.compute(index, this.#resources.freeAt(index), 1, attempts * this.#us.attempt, true);
  }

  /** Verifies in the thread pool, after the main thread has done its queued work. */
  #verify(index: number, signatures: number): Micros {
    const atUs = this.#resources.freeAt(index);
    return signatures === 0 ? atUs : this.#resources.compute(index, atUs, signatures, this.#us.verify);
  }
}

/** The bytes for the lengths, tags and small numbers of an envelope or a record. */
const HEAD_BYTES = 12;
const NODE_BYTES = 2;
const TRANSACTION_BYTES = 250 + PUBLIC_KEY_BYTES + SIGNATURE_BYTES + HEAD_BYTES;

/** The sizes of messages on the wire. */
export const BYTES = {
  vertex: (transactions: number) => HEAD_BYTES + ID_BYTES + SIGNATURE_BYTES + transactions * TRANSACTION_BYTES,
  transaction: HEAD_BYTES + TRANSACTION_BYTES,
  query: (vertices: number) => HEAD_BYTES + vertices * ID_BYTES,
  votes: (nodes: number, vertices: number) => HEAD_BYTES + nodes * NODE_BYTES + vertices,
  /** @param nodes the number of nodes in each process */
  sealed: (nodes: number, processes: number) => HEAD_BYTES + ID_BYTES + processes * (nodes * NODE_BYTES + SEAL_BYTES),
  progress: HEAD_BYTES + ID_BYTES,
  want: (ids: number) => HEAD_BYTES + ids * ID_BYTES,
  ballots: (count: number) => HEAD_BYTES + count * (HEAD_BYTES + ID_BYTES + SIGNATURE_BYTES),
  report: ({ signers, tips, loose }: Report) =>
    HEAD_BYTES + SIGNATURE_BYTES + (signers?.length ?? 0) * NODE_BYTES + (tips.length + loose.length) * ID_BYTES,
  certificate: ({ checkpoint, ballots }: Certificate) =>
    BYTES.want(checkpoint.reports.length) + BYTES.ballots(ballots.length),
  statement(statement: SignedStatement): number {
    switch (statement.type) {
      case 'vertex':
        return BYTES.vertex(statement.vertex.transactions.length);
      case 'report':
        return BYTES.report(statement.report);
      case 'proposal':
        return BYTES.want(statement.proposal.checkpoint.reports.length) + SIGNATURE_BYTES;
      case 'ballot':
        return BYTES.ballots(1) + (statement.ballot.signers?.length ?? 0) * NODE_BYTES;
    }
  },
  message(message: Message, senders: number): number {
    if (message.type === 'query') return BYTES.query(message.vertices.length);
    if (message.type === 'votes') return BYTES.votes(senders, message.preferred.length);
    return message.type === 'progress' ? BYTES.progress : BYTES.ballots(message.ballots.length);
  },
  envelope(envelope: Envelope): number {
    switch (envelope.type) {
      case 'statement':
        return BYTES.statement(envelope.statement as SignedStatement);
      case 'messages':
        return BYTES.message(envelope.message, envelope.from.length);
      case 'relay':
      case 'relayed':
        return BYTES.vertex(envelope.vertex.transactions.length);
      case 'vote':
      case 'votes':
        return (
          BYTES.sealed(envelope.votes[0]!.voters.length, envelope.votes.length) +
          (envelope.votes[0]!.further?.length ?? 0) * SEAL_BYTES
        );
      case 'found':
        return (
          sum(envelope.vertices, (each) => BYTES.vertex(each.transactions.length)) + sum(envelope.reports, BYTES.report)
        );
      case 'certificates':
        return sum(envelope.certificates, BYTES.certificate);
      default:
        return BYTES.want(envelope.type === 'want' ? envelope.ids.length : 1);
    }
  },
};

function sum<Item>(items: readonly Item[], of: (item: Item) => number): number {
  return items.reduce((all, item) => all + of(item), 0);
}
