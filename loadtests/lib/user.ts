/**
 * One virtual user of a store of entries, whichever store that is: does operations, counts them, and looks whether what was
 * acknowledged to it is there. The scripts decide which operation comes next, a `StoreClient` how it is asked for.
 */
import type { LoadInput } from './environment.ts';
import type { History } from './history.ts';
import type { OperationResult, Operations, Reply } from './operation.ts';
import { VirtualUser } from './virtual_user.ts';
import type { AcknowledgedEntry, Mix, Step } from './workload.ts';
import { Workload } from './workload.ts';

/** An entry as the store has it. */
export interface StoredEntry {
  readonly id: string;
  readonly key: string;
  readonly value: string;
}

export interface StoreReply extends Reply {
  /** Null unless the status is 2xx and the answer holds an entry. */
  readonly body: StoredEntry | null;
}

export type StoreResult = OperationResult<StoreReply>;

/**
 * The store as a user needs it. Each call is one operation: all its attempts until the deadline, and its line in the history.
 * An entry that is not there is the status 404. Reads are linearizable; with `readsMayLag`, a node has to show only what it has acknowledged itself.
 *
 * An idempotency key is `<client>-<number>`. Numbers of one client grow from write to write, so that a store that has no such
 * keys can be asked, by a condition of the write, to do nothing once it has seen this number or a later one.
 */
export interface StoreClient {
  /** Whether a write that is sent again is executed once; yes when absent. Where it is not, an entry is written no more after a retry. */
  readonly idempotent?: boolean;
  /** @param node index of the node to ask first; any when absent, here and below */
  create(entry: { key: string; value: string }, idempotencyKey: string, node?: number): StoreResult;
  update(id: string, change: { value: string }, idempotencyKey: string, node?: number): StoreResult;
  delete(id: string, idempotencyKey: string, node?: number): OperationResult<Reply>;
  get(id: string, node?: number): StoreResult;
  /** A create that was answered with `first`, sent again with its key; null when this was not answered. */
  repeat(entry: { key: string; value: string }, idempotencyKey: string, first: StoredEntry): { once: boolean } | null;
}

/**
 * The share of acknowledged writes that are read back at once from another node. A user's next read is seconds away,
 * when every node has long applied the write. Only a read within the same millisecond can tell a confirmed read from an
 * unconfirmed one.
 */
const LOOK_AT_ONCE = 0.1;
/** The share of acknowledged creates that are sent again with their idempotency key, as if the response was lost. */
const REPEAT = 0.05;

export class StoreUser extends VirtualUser {
  readonly #client: StoreClient;
  /** The client for verification requests. They are not part of the load, so they do not count as operations. */
  readonly #lookout: StoreClient;
  readonly workload: Workload;

  /**
   * @param number k6's number of the virtual user; 0 in setup()
   * @param connect makes a client that uses `operations` and records in `history`; a null history records nothing
   */
  constructor(
    input: LoadInput,
    number: number,
    connect: (operations: Operations, history: History | null) => StoreClient,
    mix?: Mix,
  ) {
    super(input, number);
    this.workload = new Workload(this.name, this.random, mix);
    this.#client = connect(this.newOperations(), this.history);
    this.#lookout = connect(
      this.newOperations(() => {}),
      this.history,
    );
  }

  /** In setup(): entries that all users share, so that several of them contend for each. Throws when one cannot be made. */
  createShared(count: number): string[] {
    return Array.from({ length: count }, (_, index) => {
      const name = `${this.name}-shared-${index}`;
      const { reply } = this.#lookout.create({ key: name, value: `${name}#0` }, name);
      if (reply.body === null) throw new Error(`the shared entry ${name} could not be created: status ${reply.status}`);
      return reply.body.id;
    });
  }

  /** Does what the workload says. @param node index of the node to ask first; for a read one that has to show the entry */
  perform(step: Step, node?: number): void {
    switch (step.kind) {
      case 'create':
        this.create({ key: step.key, value: step.value }, node);
        return;
      case 'update':
        this.#written(
          this.#client.update(step.entry.id, { value: step.value }, this.nextKey(), node),
          step.value,
          step.entry,
        );
        return;
      case 'delete':
        this.#deleted(this.#client.delete(step.entry.id, this.nextKey(), node), step.entry);
        return;
      case 'read':
        this.#read(this.#client.get(step.entry.id, node ?? this.#nodeToRead(step.entry)), step.entry);
    }
  }

  create(entry: { key: string; value: string }, node?: number): void {
    const idempotencyKey = this.nextKey();
    const first = this.#client.create(entry, idempotencyKey, node);
    this.#written(first, entry.value);
    if (!first.ok || first.reply.body === null || this.random.float() >= REPEAT) return;
    const again = this.#lookout.repeat(entry, idempotencyKey, first.reply.body);
    if (again !== null) this.metrics.repeated(again.once);
  }

  /** Which value it shows, others write, too: whether it was the right one only the history tells. That there is none, this user. */
  readShared(id: string, node: number): void {
    const { ok, reply, seconds } = this.#client.get(id, node);
    const found = ok && reply.body !== null;
    const isBehind = this.input.readsMayLag === true && reply.status === 404;
    this.metrics.operation('read', found || isBehind, seconds);
    if (found || (reply.status === 404 && !isBehind)) this.metrics.check(found);
  }

  updateShared(id: string, value: string, node: number): void {
    const { ok, reply, seconds } = this.#client.update(id, { value }, this.nextKey(), node);
    this.metrics.operation('write', ok && reply.body?.value === value, seconds);
    if (reply.status === 404 && !this.input.readsMayLag) this.metrics.check(false);
  }

  /** @param before the entry that was updated; absent for a create */
  #written(result: StoreResult, value: string, before?: AcknowledgedEntry): void {
    const entry = result.reply.body;
    const ok = result.ok && entry !== null && entry.value === value;
    this.metrics.operation('write', ok, result.seconds);
    if (ok) {
      const acknowledged = { id: entry.id, key: entry.key, value, node: result.node };
      // Otherwise the attempt without an answer may overwrite what is written next.
      if (result.attempts === 1 || this.#client.idempotent !== false) this.workload.acknowledged(acknowledged);
      else this.workload.forget(acknowledged);
      if (this.random.float() < LOOK_AT_ONCE) this.#look(acknowledged);
      return;
    }
    if (before === undefined) return;
    // An acknowledged entry cannot be unknown to an update.
    if (result.reply.status === 404 && this.#mustKnow(result.node, before)) this.metrics.check(false);
    this.workload.forget(before);
  }

  #deleted(result: OperationResult<Reply>, entry: AcknowledgedEntry): void {
    // A 404 counts as success if an earlier, unanswered attempt may have deleted the entry.
    const gone = result.reply.status === 404 && result.uncertain;
    this.metrics.operation('write', result.ok || gone, result.seconds);
    if (result.reply.status === 404 && !gone && this.#mustKnow(result.node, entry)) this.metrics.check(false);
    this.workload.forget(entry);
  }

  #look(entry: AcknowledgedEntry): void {
    const result = this.#lookout.get(entry.id, this.#otherNode(entry));
    if (!result.ok && result.reply.status !== 404) return;
    // The history has the answer, and the checkers judge it.
    if (!this.#mustKnow(result.node, entry)) return;
    const visible = result.reply.body !== null && result.reply.body.value === entry.value;
    this.metrics.check(visible);
    if (!visible) this.workload.forget(entry);
  }

  #read(result: StoreResult, entry: AcknowledgedEntry): void {
    const found = result.reply.status === 404 ? null : result.reply.body;
    const answered = result.ok || result.reply.status === 404;
    const visible = found !== null && found.value === entry.value && found.key === entry.key;
    const mustKnow = this.#mustKnow(result.node, entry);
    this.metrics.operation('read', answered && (visible || !mustKnow), result.seconds);
    if (!answered || !mustKnow) return;
    this.metrics.check(visible);
    // A lost write is counted once, not with every later read.
    if (!visible) this.workload.forget(entry);
  }

  /** Whether the node has to know the last write of the entry by now. */
  #mustKnow(node: number, entry: AcknowledgedEntry): boolean {
    return !this.input.readsMayLag || node === entry.node;
  }

  #nodeToRead(entry: AcknowledgedEntry): number {
    return this.input.readsMayLag ? entry.node : this.#otherNode(entry);
  }

  #otherNode(entry: AcknowledgedEntry): number {
    return (entry.node + 1) % this.input.targets.length;
  }
}
