import type { Entry, LogIndex } from '../../services/kv/core/raft/types.ts';
import { type Command, decodeCommand } from '../../services/kv/core/store/command.ts';
import type { ApplyResult, KVEntry, Outcome } from '../../services/kv/core/store/types.ts';
import { violated } from '../types.ts';

/** A client's request as the reference model records it. */
export interface RequestRecord {
  readonly name: string;
  readonly idempotencyKey: string | undefined;
  /** Everything up to here was answered before the request began. */
  readonly after: LogIndex;
  /** Where it was decided: more than once only if its idempotency key was forgotten, or is another request's. */
  readonly indices: LogIndex[];
}

/** An attempt at a request, by the id in its command. */
interface Attempt {
  readonly request: RequestRecord;
  /** A node has said that this attempt has had no effect and will have none. */
  isRefused: boolean;
  index: LogIndex;
}

/** The expected result of applying the command at one index. */
interface Expected {
  readonly requestId: string;
  readonly outcome: Outcome;
  readonly entry: KVEntry | null;
  readonly replayed: boolean;
  readonly attempt: Attempt;
}

interface Version {
  readonly index: LogIndex;
  /** Null: there is no entry. */
  readonly entry: KVEntry | null;
}

const NEVER: readonly Version[] = [{ index: 0, entry: null }];

/**
 * The register model that the cluster must behave like: a second, small implementation, fed with the commands in the order in which they
 * were committed. Since that order is known, checking that a history is linearizable takes constant time an operation: each has a place in
 * the order after everything that was answered before it began.
 */
export class Reference {
  readonly #rememberedMax: number;
  readonly #attempts = new Map<string, Attempt>();
  /** By log index; null where there is no command. */
  readonly #expected: (Expected | null)[] = [null];
  readonly #versions = new Map<string, Version[]>();
  /** The result recorded for each idempotency key, oldest first. */
  readonly #remembered = new Map<string, Expected>();
  readonly #hashes: (string | undefined)[] = [];
  /** Up to here the order is fixed by answers that clients have. */
  #answeredIndex: LogIndex = 0;
  reads = 0;
  writes = 0;
  replays = 0;

  /** @param rememberedMax idempotency keys that the store keeps */
  constructor(rememberedMax = Number.POSITIVE_INFINITY) {
    this.#rememberedMax = rememberedMax;
  }

  /** A request begins. */
  begin(name: string, idempotencyKey: string | undefined): RequestRecord {
    return { name, idempotencyKey, after: this.#answeredIndex, indices: [] };
  }

  /** A node has given a write its id. */
  attempted(requestId: string, request: RequestRecord): void {
    this.#attempts.set(requestId, { request, isRefused: false, index: 0 });
  }

  /** A node says that an attempt certainly had no effect. */
  refused(requestId: string): void {
    const attempt = this.#attempts.get(requestId)!;
    if (attempt.index > 0)
      violated('exactly-once', `${attempt.request.name}: refused, but committed at ${attempt.index}`);
    attempt.isRefused = true;
  }

  committed(entry: Entry): void {
    this.#expected.push(entry.kind === 'command' ? this.#apply(entry.index, decodeCommand(entry.data)) : null);
  }

  #apply(index: LogIndex, command: Command): Expected {
    const { requestId, idempotencyKey } = command;
    const attempt = this.#attempts.get(requestId);
    if (attempt === undefined) violated('state-machine-safety', `entry ${index} holds a command that no client sent`);
    const { name } = attempt.request;
    if (attempt.isRefused) violated('exactly-once', `${name}: committed at ${index}, but was refused`);
    const known = idempotencyKey === undefined ? undefined : this.#remembered.get(idempotencyKey);
    if (known?.attempt.request === attempt.request) return { ...known, requestId, replayed: true, attempt };
    attempt.request.indices.push(index);
    if (known !== undefined) return { requestId, outcome: 'keyReused', entry: null, replayed: false, attempt };
    if (idempotencyKey === undefined && attempt.index > 0)
      violated(
        'exactly-once',
        `${name}: committed at ${attempt.index} and again at ${index}, without an idempotency key`,
      );
    attempt.index = index;
    const expected = { requestId, ...this.#change(index, command), replayed: false, attempt };
    if (idempotencyKey !== undefined) this.#remembered.set(idempotencyKey, expected);
    if (this.#remembered.size > this.#rememberedMax) this.#remembered.delete(this.#remembered.keys().next().value!);
    return expected;
  }

  #change(index: LogIndex, command: Command): Pick<Expected, 'outcome' | 'entry'> {
    const { id, type } = command;
    const versions = this.#versions.get(id) ?? [...NEVER];
    this.#versions.set(id, versions);
    const old = versions.at(-1)!.entry;
    if (type === 'create') {
      if (old !== null) return { outcome: 'created', entry: old };
      const { key, value, sourceNode, timestampMs } = command;
      const created = new Date(timestampMs).toISOString();
      const entry = { id, key, value, seq: index, source_node: sourceNode, created_at: created };
      versions.push({ index, entry });
      return { outcome: 'created', entry };
    }
    if (old === null) return { outcome: 'notFound', entry: null };
    if (type === 'delete') {
      versions.push({ index, entry: null });
      return { outcome: 'deleted', entry: old };
    }
    const entry = { ...old, key: command.key ?? old.key, value: command.value ?? old.value, seq: index };
    versions.push({ index, entry });
    return { outcome: 'updated', entry };
  }

  /** A node has applied a command. */
  applied(node: number, index: LogIndex, result: ApplyResult): void {
    const expected = this.#expected[index]!;
    const { outcome, replayed, requestId, entry } = result;
    if (replayed !== expected.replayed && requestId === expected.requestId)
      violated(
        'exactly-once',
        `node ${node} ${replayed ? 'does not apply' : 'applies again'} ${expected.attempt.request.name} at ${index}`,
      );
    if (requestId !== expected.requestId || !isSameResult(result, expected))
      violated(
        'state-machine-safety',
        `node ${node} has ${outcome} ${describeEntry(entry)} at ${index}, expected ${expected.outcome} ${describeEntry(expected.entry)}`,
      );
  }

  /** The hash of a node's state after `index`. */
  hash(node: number, index: LogIndex, hash: string): void {
    const known = this.#hashes[index];
    if (known === undefined) this.#hashes[index] = hash;
    else if (known !== hash)
      violated('state-machine-safety', `node ${node} has state ${hash} after ${index}, others have ${known}`);
  }

  /** A client has the answer to a write. */
  writeAnswered(request: RequestRecord, result: ApplyResult): void {
    const { name, indices, after } = request;
    this.writes += 1;
    if (indices.length === 0) violated('durability', `${name} was acknowledged, but never committed`);
    if (result.replayed) this.replays += 1;
    const index = indices.find((each) => isSameResult(result, this.#expected[each]!));
    if (index === undefined)
      violated(
        'linearizability',
        `${name} is answered with ${result.outcome} ${result.entry?.value}, not with what it did`,
      );
    if (index <= after)
      violated('linearizability', `${name} took effect at ${index}, but ${after} was answered before it began`);
    this.#answeredIndex = Math.max(this.#answeredIndex, index);
  }

  /**
   * A client has the answer to a read: what it says must have been so at some time since the read began. The earliest place that fits is
   * taken, which leaves the most room for reads that are still to be answered.
   */
  readAnswered(request: RequestRecord, id: string, entry: KVEntry | undefined): void {
    this.reads += 1;
    const versions = this.#versions.get(id) ?? NEVER;
    const value = entry?.value ?? null;
    const { after, name } = request;
    let found = -1;
    for (let i = versions.length - 1; i >= 0; i--) {
      const version = versions[i]!;
      if (isSameEntry(version.entry, entry ?? null)) found = Math.max(version.index, after);
      if (version.index <= after) break;
    }
    if (found < 0)
      violated(
        'linearizability',
        `${name} returned ${value}, but it began after entry ${after} was acknowledged, and the value was ${this.#since(versions, after)}`,
      );
    this.#answeredIndex = Math.max(this.#answeredIndex, found);
  }

  #since(versions: readonly Version[], after: LogIndex): string {
    const from = versions.findLastIndex((version) => version.index <= after);
    return versions
      .slice(Math.max(0, from))
      .map(({ index, entry }) => `${entry?.value ?? null} from entry ${index} on`)
      .join(', ');
  }

  /** The entries that every node must hold at the end of the run, ascending by id. */
  finalState(): KVEntry[] {
    const entries = [...this.#versions.values()].flatMap((versions) => versions.at(-1)!.entry ?? []);
    return entries.sort((a, b) => (a.id < b.id ? -1 : 1));
  }
}

function isSameResult(a: Pick<Expected, 'outcome' | 'entry'>, b: Pick<Expected, 'outcome' | 'entry'>): boolean {
  return a.outcome === b.outcome && isSameEntry(a.entry, b.entry);
}

const FIELDS = ['seq', 'value', 'key', 'id', 'source_node', 'created_at'] as const;

export function isSameEntry(a: KVEntry | null, b: KVEntry | null): boolean {
  return a === null || b === null ? a === b : FIELDS.every((field) => a[field] === b[field]);
}

function describeEntry(entry: KVEntry | null): string {
  return JSON.stringify(entry);
}
