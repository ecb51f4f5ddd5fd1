import { assert } from '../../basics/assert.ts';
import type { ServiceError } from '../../services/kit/errors.ts';
import type {
  Entry,
  Input,
  LogIndex,
  Membership,
  Message,
  NodeId,
  Output,
  RaftEvent,
  Role,
  SnapshotMeta,
  Term,
} from '../../services/kv/core/raft/types.ts';
import type { KvStore } from '../../services/kv/core/store/store.ts';
import type { ApplyResult, KVEntry } from '../../services/kv/core/store/types.ts';
import { type Core, Engine, type EngineOutputs } from '../../services/kv/driver/engine.ts';
import { GroupCommit } from '../../services/kv/driver/group_commit.ts';
import { Reads } from '../../services/kv/driver/reads.ts';
import { Writes } from '../../services/kv/driver/writes.ts';
import { violated } from '../types.ts';
import type { Machine, World } from '../world.ts';
import { LOG_FILE, LogFile, SNAPSHOT_FILE } from './log_file.ts';
import { StoredLog, type StoredSnapshot } from './stored_log.ts';
import { TermTable } from './term_table.ts';
import type { KvSetup, KvVariation } from './types.ts';

/** The timers of a node. */
const NodeTimer = { tick: 1, turn: 2, retry: 3, readSnapshot: 4 } as const;

/** As in the product: how often a full disk is tried again, and how long a stuck leader may hand over. */
const RETRY_US = 250_000;
const HAND_OVER_US = 1_000_000;
/** Reading a chunk of a stored snapshot. */
const READ_US = 200;

/** Makes what varies; see KvVariation. */
export interface NodeParts {
  readonly setup: KvSetup;
  readonly variation: KvVariation;
  readonly founders: Membership;
  makeCore(node: SimulatedNode, restored: Parameters<NonNullable<KvVariation['restored']>>[0]): Core;
  makeStore(snapshot: Uint8Array | null): KvStore;
}

/** Told of all that a node does; throws when it must not. */
export interface NodeWatcher {
  started(node: SimulatedNode, found: Found): void;
  /** One step of the core, before the engine has its output. */
  stepped(node: SimulatedNode, inputs: readonly Input[], output: Output): void;
  applied(node: SimulatedNode, entry: Entry, result: ApplyResult | null): void;
  /** All that became known as committed at once has been applied. */
  appliedAll(node: SimulatedNode): void;
  /** The state is that of a snapshot. */
  restored(node: SimulatedNode, snapshot: SnapshotMeta): void;
}

/** The data that a node found on its disk when it started. */
export interface Found {
  readonly snapshot: StoredSnapshot | null;
  readonly entries: readonly Entry[];
  readonly tornBytes: number;
}

/**
 * One node of the cluster: the product's engine, group commit and tables of those who wait, around the core and the store. It connects
 * them as services/kv/driver/member.ts does, but to the world's clock, timers, disk and network.
 */
export class SimulatedNode {
  readonly id: NodeId;
  readonly stored: StoredLog;
  /** The log as the core has it in memory. */
  readonly log = new TermTable();
  readonly machine: Machine;
  incarnation = 0;
  /** Null while the node is down. */
  engine: Engine | null = null;
  store: KvStore;
  appliedIndex: LogIndex = 0;
  /** Role, leader and membership are those after the core's last step, also in the middle of a turn. */
  role: Role = 'follower';
  leader: NodeId | null = null;
  /** The term in which `leader` leads. */
  leaderTerm: Term = 0;
  membership: Membership;
  /** Ticks that the core has seen since the start. */
  ticks = 0;
  /** Damaged or empty: it does not start again. */
  isLost = false;
  stuckSinceUs: number | null = null;
  readonly #world: World<Message>;
  readonly #parts: NodeParts;
  readonly #watcher: NodeWatcher;
  #logFile!: LogFile;
  #writes!: Writes<ApplyResult>;
  #reads!: Reads;
  #entriesSinceSnapshot = 0;
  #snapshotUnderWay: StoredSnapshot | null = null;

  constructor(id: NodeId, world: World<Message>, parts: NodeParts, watcher: NodeWatcher) {
    this.id = id;
    this.#world = world;
    this.#parts = parts;
    this.#watcher = watcher;
    this.machine = world.machine(id);
    this.stored = new StoredLog(parts.setup.segmentRecords);
    this.store = parts.makeStore(null);
    this.membership = parts.founders;
  }

  get isUp(): boolean {
    return this.engine !== null;
  }

  get nowMs(): number {
    return this.machine.clock.monotonic(this.#world.now) / 1000;
  }

  /** Nobody hears from it: its log cannot be written. */
  get standsStill(): boolean {
    const since = this.stuckSinceUs;
    return since !== null && (this.leader !== this.id || this.#world.now - since > HAND_OVER_US);
  }

  // Life and death

  /** Starts with what is on the disk. @throws StorageCorruptError */
  start(): void {
    const { setup, variation } = this.#parts;
    const isFirst = this.incarnation === 0;
    this.incarnation += 1;
    const found = this.stored.recover(setup.raft.entriesKeptAfterSnapshot);
    const onDisk = isFirst ? null : found.restored;
    const restored = variation.restored === undefined ? onDisk : variation.restored(onDisk, this.id);
    const engine = new Engine(this.#watched(this.#parts.makeCore(this, restored)), this.#engineOutputs(), (turn) =>
      this.#world.timer(this.id, setup.turnUs, NodeTimer.turn, turn),
    );
    this.engine = engine;
    this.store = this.#parts.makeStore(found.snapshot?.data ?? null);
    this.appliedIndex = found.snapshot?.meta.index ?? 0;
    const { role, leader, membership } = engine.status();
    Object.assign(this, { role, leader, membership, ticks: 0, stuckSinceUs: null });
    this.#connect(engine);
    this.#world.started(this.id);
    this.#world.timer(this.id, setup.tickUs, NodeTimer.tick);
    this.#watcher.started(this, { ...found, entries: restored?.entries ?? [] });
    if (found.snapshot !== null) this.#watcher.restored(this, found.snapshot.meta);
  }

  #connect(engine: Engine): void {
    const now = () => this.nowMs;
    const prefix = `${this.id}.${this.incarnation}`;
    this.#entriesSinceSnapshot = 0;
    this.#snapshotUnderWay = null;
    const commit = new GroupCommit(
      {
        persisted: (number, messages) => {
          engine.send(messages);
          engine.input({ type: 'persisted', number });
        },
        synced: () => {},
      },
      this.#parts.setup.groupBytes,
    );
    this.#logFile = new LogFile(this.#world, this.id, this.stored, this.#parts.variation.release ?? 'synced', commit);
    const leaderKnown = () => this.leader !== null;
    this.#writes = new Writes(
      { propose: (proposal) => engine.propose(proposal), withdraw: (id) => engine.withdraw(id), leaderKnown },
      { acknowledged: () => {}, refused: () => {}, timedOut: () => {} },
      prefix,
      now,
    );
    const asker = { read: (id: string) => engine.read(id), leaderKnown, appliedIndex: () => this.appliedIndex };
    this.#reads = new Reads(asker, () => {}, prefix, now);
  }

  /** The power goes. */
  crash(): void {
    const ofLog = this.#world.remains(this.id, LOG_FILE);
    if (ofLog !== null) this.#logFile.keep(ofLog);
    const ofSnapshot = this.#world.remains(this.id, SNAPSHOT_FILE);
    if (ofSnapshot === 1) this.stored.store(this.#snapshotUnderWay!);
    this.engine = null;
    this.role = 'follower';
    this.leader = null;
  }

  // Clients

  write(
    encode: (requestId: string) => Uint8Array,
    options: { readonly deadlineMs: number; readonly idempotencyKey?: string },
    resolve: (result: ApplyResult) => void,
    reject: (error: ServiceError) => void,
  ): void {
    this.#writes.begin(encode, options, resolve, reject);
  }

  read(id: string, deadlineMs: number, resolve: (entry: KVEntry | undefined) => void, reject: () => void): void {
    this.#reads.begin(deadlineMs, () => resolve(this.store.get(id)), reject);
  }

  // Events from the world

  timer(what: number, data: unknown): void {
    switch (what) {
      case NodeTimer.tick:
        this.#tick();
        break;
      case NodeTimer.turn:
        (data as () => void)();
        break;
      case NodeTimer.retry:
        this.#world.write(this.id, LOG_FILE);
        break;
      default:
        this.#readSnapshot(data as Output['snapshotReads'][number]);
    }
  }

  #tick(): void {
    this.#world.timer(this.id, this.#parts.setup.tickUs, NodeTimer.tick);
    this.#writes.tick();
    this.#reads.tick();
    if (!this.standsStill) this.engine!.tick();
  }

  deliver(message: Message): void {
    if (this.standsStill) return;
    // A leader that has no space for writes refuses those of others.
    if (message.type === 'forwardProposals' && this.stuckSinceUs !== null && this.leader === this.id) {
      this.engine!.input({ type: 'refuseForwarded', message, reason: 'overloaded' });
      return;
    }
    this.engine!.input({ type: 'message', message });
  }

  written(file: number): void {
    if (file === LOG_FILE) {
      this.stuckSinceUs = null;
      this.#logFile.written();
      return;
    }
    const snapshot = this.#snapshotUnderWay!;
    this.#snapshotUnderWay = null;
    this.stored.store(snapshot);
    this.engine!.input({ type: 'snapshotStored', snapshot: snapshot.meta });
  }

  noSpace(file: number): void {
    if (file === SNAPSHOT_FILE) {
      this.#snapshotUnderWay = null;
      return;
    }
    this.stuckSinceUs ??= this.#world.now;
    this.#world.timer(this.id, RETRY_US, NodeTimer.retry);
  }

  // The engine

  /** The core, with the watcher looking at each step. */
  #watched(core: Core): Core {
    return {
      step: (input) => this.#step(core, [input], () => core.step(input)),
      stepAll: (inputs) => this.#step(core, inputs, () => core.stepAll(inputs)),
      status: () => core.status(),
      termAt: (index) => core.termAt(index),
      snapshotMeta: (index, size) => core.snapshotMeta(index, size),
      ticksUntilDue: () => core.ticksUntilDue(),
    };
  }

  #step(core: Core, inputs: readonly Input[], step: () => Output): Output {
    // A real node sleeps through the ticks at which its core says that nothing is due.
    const isAsleep = inputs.every(({ type }) => type === 'tick') && inputs.length < core.ticksUntilDue();
    const output = step();
    if (isAsleep && output.messages.length + output.events.length > 0)
      violated('assertion', `node ${this.id} acts at a tick that it would have slept through`);
    for (const { type } of inputs) if (type === 'tick') this.ticks += 1;
    this.#watcher.stepped(this, inputs, output);
    for (const event of output.events) {
      if (event.type === 'roleChanged') this.role = event.role;
      else if (event.type === 'membershipChanged') this.membership = event.membership;
      else if (event.type === 'leaderChanged') {
        this.leader = event.leader;
        this.leaderTerm = event.term;
      }
    }
    return output;
  }

  #engineOutputs(): EngineOutputs {
    return {
      send: (to, messages) => this.#send(to, messages),
      persist: (records) => this.#logFile.push(records),
      commit: (entries) => this.#apply(entries),
      restore: (snapshot) => this.#restore(snapshot),
      readConfirmed: (id, index) => this.#reads.readConfirmed(id, index),
      accepted: () => {},
      placed: (ids, term) => {
        for (const id of ids) this.#writes.placed(id, term);
      },
      refused: (id, reason) => {
        this.#writes.refused(id, reason);
        this.#reads.refused(id);
      },
      snapshotRead: (to, index, offset, length) =>
        this.#world.timer(this.id, READ_US, NodeTimer.readSnapshot, { to, index, offset, length }),
      event: (event) => this.#event(event),
      // A simulated node does not sleep.
      rested: () => 0,
      readsTaken: () => this.#reads.taken(),
      turned: () => {},
      failed: (error) => {
        throw error;
      },
    };
  }

  /** Each message travels alone, so the network may lose, copy or reorder a part of a frame. @returns those that did not leave */
  #send(to: NodeId, messages: readonly Message[]): readonly Message[] {
    const { network } = this.#world;
    if (this.#parts.setup.connectionsBreak && network.isCut(this.id, to) && network.isCut(to, this.id)) return messages;
    for (const message of messages) this.#world.send(this.id, to, message);
    return [];
  }

  #apply(entries: readonly Entry[]): void {
    for (const entry of entries) {
      this.appliedIndex = entry.index;
      const result = entry.kind === 'command' ? this.#applyCommand(entry) : null;
      this.#watcher.applied(this, entry, result);
      this.#writes.applied(entry.index, entry.term, result?.requestId ?? null, result);
    }
    this.#assertInLog(entries.at(-1));
    this.#watcher.appliedAll(this);
    this.#entriesSinceSnapshot += entries.length;
    this.#appliedTo(this.appliedIndex);
  }

  /** The core still knows an entry that it has just committed under the same term, unless a snapshot has replaced it. */
  #assertInLog(entry: Entry | undefined): void {
    if (entry === undefined) return;
    const term = this.engine!.termAt(entry.index);
    if (term === null ? entry.index <= this.engine!.status().lastIndex : term === entry.term) return;
    violated('log-matching', `node ${this.id} applies entry ${entry.index}, which is not in its log`);
  }

  #applyCommand({ index, data }: Entry): ApplyResult | null {
    const { setup, variation } = this.#parts;
    const command = variation.command?.(data) ?? data;
    return setup.answersAll ? this.store.apply(index, command) : this.store.apply(index, command, this.id);
  }

  #appliedTo(index: LogIndex): void {
    this.engine!.input({ type: 'applied', index });
    this.#reads.applied(index);
    if (this.#entriesSinceSnapshot >= this.#parts.setup.snapshotEntries) this.takeSnapshot();
  }

  #restore(snapshot: SnapshotMeta): void {
    this.#writes.restored();
    const found = this.stored.snapshotAt(snapshot.index);
    assert(found !== null, `node ${this.id} is to restore snapshot ${snapshot.index}, which is not on its disk`);
    this.store = this.#parts.makeStore(found.data);
    this.appliedIndex = snapshot.index;
    this.#watcher.restored(this, snapshot);
    this.#appliedTo(snapshot.index);
  }

  #event(event: RaftEvent): void {
    if (event.type === 'leaderChanged') this.#reads.leaderChanged();
    else if (event.type === 'compacted')
      this.stored.compact(Math.min(event.index, this.stored.snapshot?.meta.index ?? 0));
  }

  // Snapshots

  takeSnapshot(): void {
    if (this.#snapshotUnderWay !== null || this.engine === null) return;
    this.#entriesSinceSnapshot = 0;
    if (this.appliedIndex <= (this.stored.snapshot?.meta.index ?? 0)) return;
    const meta = this.engine.snapshotMeta(this.appliedIndex);
    if (meta === null) return;
    const data = Buffer.concat([...this.store.snapshot(this.#parts.setup.storeChunkBytes)]);
    this.#snapshotUnderWay = { meta: { ...meta, size: data.length }, data };
    this.#world.write(this.id, SNAPSHOT_FILE);
  }

  #readSnapshot({ to, index, offset, length }: Output['snapshotReads'][number]): void {
    const found = this.stored.snapshotAt(index);
    // Not there any more: the leader starts again with its newest one.
    if (found === null) return;
    const data = found.data.subarray(offset, offset + length);
    const done = offset + data.length >= found.data.length;
    this.engine!.input({ type: 'snapshotChunk', to, index, offset, data, done });
  }
}
