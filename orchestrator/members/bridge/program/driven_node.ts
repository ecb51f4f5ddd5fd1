/** A node as the bridge reaches it through the user's driver. */
import { setTimeout as delay } from 'node:timers/promises';
import type { Connection } from '../../../../api/system.ts';
import { within } from '../../../../basics/within.ts';
import { type ConnectionMethods, LEADER, PROBE_CALLER, PROBE_PREFIX } from '../../../model/bridge.ts';
import { MethodCall, methodsOf, Unsupported } from './methods.ts';
import { checkedEntries, checkedMessages, checkedRole, checkedState, type Entry, mistakeIn } from './mistakes.ts';
import { type OpeningBudget, paced } from './pacing.ts';
import { unpadded } from './padding.ts';
import { CallError, Pool } from './pool.ts';
import { PROBE_NAMES, probeKey, writeMethod } from './probe_names.ts';
import { ReaderPool } from './reader_pool.ts';
import type { Session } from './session.ts';
import { Holdings } from './shards/holdings.ts';

const ROLE_EVERY_MS = 100;
const ROLE_MS = 1000;
/** The role is no longer polled when nobody has asked for this long. */
const ASKED_MS = 5000;
/** One connection is enough for roles: waiting for the poll in progress is quicker than opening a second one. */
const ROLE_CONNECTIONS = 1;
/** The connections of the load that are opened before it. With two, calls that happen to meet need no new one. */
const PREPARED_CONNECTIONS = 2;
const PROBE_CONNECTIONS = 4;
const OPERATOR_CONNECTIONS = 4;
/** This limit is only a fallback. The caller of `readAll` sets its own, and then closes its request. */
const READ_ALL_MS = 3_600_000;

type Calling = Pick<Pool, 'call'>;

export interface DrivenNodeOptions {
  readonly open: () => Promise<Session>;
  /** The maximum number of connections for the load. */
  readonly connections: number;
  /** All nodes share this budget. */
  readonly budget: OpeningBudget;
  readonly stalledMs?: () => number;
  readonly onCrowded: () => void;
  readonly onMistake: (message: string) => void;
  readonly onFailure: (message: string) => void;
}

export class DrivenNode {
  readonly holdings = new Holdings();
  readonly #options: DrivenNodeOptions;
  // Writes that block may take all connections of their pool, so each purpose has its own.
  readonly #load: Pool;
  readonly #reader: ReaderPool;
  readonly #roles: Pool;
  readonly #probes: Pool;
  readonly #operator: Pool;
  #methods: ConnectionMethods | undefined;
  #hasRole = false;
  #role: string | null = null;
  #isOutside = false;
  #askedAt = 0;
  /** Resolves with the first answer since polling began; undefined while the role is not polled. */
  #polled: Promise<void> | undefined;

  constructor(options: DrivenNodeOptions) {
    const { connections, budget, stalledMs, onCrowded } = options;
    const open = paced(async () => {
      const session = await budget.spend(options.open);
      this.#methods = methodsOf(session.connection);
      return session;
    });
    this.#options = options;
    this.#load = new Pool({ open, size: connections, refusesStale: true, budget, stalledMs, onCrowded });
    this.#reader = new ReaderPool(open);
    this.#roles = new Pool({ open, size: ROLE_CONNECTIONS, stalledMs });
    this.#probes = new Pool({ open, size: PROBE_CONNECTIONS, stalledMs });
    this.#operator = new Pool({ open, size: OPERATOR_CONNECTIONS });
  }

  /** Opens the first connections of the reader, the load and the probes, as far as the node takes them. */
  async prepare(hasReader: boolean): Promise<void> {
    if (hasReader) await this.#reader.prepare();
    await this.#load.prepare(PREPARED_CONNECTIONS);
    await this.#probes.prepare(1);
  }

  /** Makes a call for the load, or for the node's reader. Throws Unsupported or CallError. */
  call(call: MethodCall, timeoutMs: number, isReader = false): Promise<unknown> {
    return this.#perform(isReader ? this.#reader : this.#load, call, timeoutMs);
  }

  /** Passes on every entry except those of probes. A connection without `readAll` has written none. */
  readAll(onEntry: (entry: Entry) => unknown, signal: AbortSignal): Promise<void> {
    return this.#stream('readAll', signal, async (connection) => {
      if (connection.readAll === undefined) return;
      for await (const { key, value } of checkedEntries(await connection.readAll()))
        if (!key.startsWith(PROBE_PREFIX)) await onEntry({ key, value: unpadded(value) });
    });
  }

  async readLog(name: string, onMessage: (message: string) => unknown, signal: AbortSignal): Promise<void> {
    if (this.#methods?.calls.includes('readLog') === false) throw unsupported('readLog');
    await this.#stream('readLog', signal, async (connection) => {
      for await (const message of checkedMessages(await connection.readLog!(name))) await onMessage(unpadded(message));
    });
  }

  async state(timeoutMs: number): Promise<object> {
    const state = await this.#call(this.#operator, 'state', timeoutMs, async (connection) =>
      connection.state === undefined ? undefined : checkedState(await connection.state()),
    );
    if (state === undefined) throw unsupported('state');
    return state;
  }

  /** Writes an entry under a key of Gameday's own, and returns that key. */
  async probe(timeoutMs: number, own = PROBE_NAMES): Promise<string> {
    const key = own.key();
    const call = MethodCall.probe(writeMethod(await this.methods(timeoutMs, this.#probes)) ?? 'write', key, own.log);
    if ((await this.#perform(this.#probes, call, timeoutMs)) === 'aborted')
      throw new CallError('rejected', '`transaction` was aborted');
    return key;
  }

  /**
   * Like `probe`, and then calls further methods. Any answer will do, since reads may lag.
   * @param names by default `read`, if the connection has it
   */
  async trial(timeoutMs: number, names?: readonly string[], own = PROBE_NAMES): Promise<void> {
    const key = await this.probe(timeoutMs, own);
    for (const name of names ?? this.#methods!.calls.filter((each) => each === 'read')) {
      // A write may be a plain insert, and a comparison needs an entry.
      const call = MethodCall.probe(
        name,
        name === 'compareAndSet' || name.startsWith('read') ? key : own.key(),
        own.log,
      );
      await this.#perform(this.#probes, call, timeoutMs);
    }
  }

  /** Asks the node for its role now. Without `role`, it must answer a read, or else a write, and the result is undefined. */
  askRole(timeoutMs: number): Promise<string | undefined> {
    const method = this.holdings.shards === undefined ? 'role' : 'shards';
    return this.#call(this.#roles, method, timeoutMs, async (connection) => {
      this.#hasRole = (connection.role ?? connection.shards) !== undefined;
      if (connection.shards !== undefined) {
        const shards = await connection.shards();
        return (this.#isOutside ? new Holdings() : this.holdings).note(shards);
      }
      if (connection.role !== undefined) return checkedRole(await connection.role());
      if (connection.read !== undefined) await connection.read(`${PROBE_PREFIX}0`);
      else await MethodCall.probe(writeMethod(methodsOf(connection))!, probeKey()).on(connection);
      return undefined;
    });
  }

  /** Returns the role at the last poll: `leader` without `role`, null if the node did not answer. Only the first call waits for the node. */
  async role(): Promise<string | null> {
    await this.#keepPolling();
    return this.#role;
  }

  get isOutside(): boolean {
    return this.#isOutside;
  }

  /** A node that is no member has no role and holds no shard, whatever it says. */
  setOutside(isOutside: boolean): void {
    this.#isOutside = isOutside;
    if (!isOutside) return;
    this.#role = null;
    if (this.holdings.shards !== undefined) this.holdings.note({});
  }

  /** Like `role`, but it never waits. */
  lastRole(): string | null {
    void this.#keepPolling();
    return this.#role;
  }

  /** Whether the role is being polled, and is `leader`. */
  get leads(): boolean {
    return this.#role === LEADER;
  }

  /** Whether the connection was seen to have a `role`. */
  get hasRole(): boolean {
    return this.#hasRole;
  }

  /** Like `methods`, but it never waits. */
  get knownMethods(): ConnectionMethods | undefined {
    return this.#methods;
  }

  /** Returns the methods of the connection that was opened last, so they are known even while the node is down. */
  async methods(timeoutMs: number, pool = this.#operator): Promise<ConnectionMethods> {
    return this.#methods ?? this.#call(pool, 'connect', timeoutMs, methodsOf);
  }

  async operate(name: string, timeoutMs: number): Promise<void> {
    const { operations } = await this.#call(this.#operator, 'connect', timeoutMs, methodsOf);
    if (!operations.includes(name))
      throw new Unsupported(`the connection has no operation "${name}": it has ${operations.join(', ') || 'none'}`);
    await this.#call(this.#operator, `operations.${name}`, timeoutMs, (connection) => connection.operations![name]!());
  }

  #keepPolling(): Promise<void> {
    this.#askedAt = performance.now();
    this.#polled ??= this.#poll().then(() => void this.#pollWhileAsked());
    return this.#polled;
  }

  async #pollWhileAsked(): Promise<void> {
    while (performance.now() - this.#askedAt < ASKED_MS) {
      await delay(ROLE_EVERY_MS, undefined, { ref: false });
      await this.#poll();
    }
    this.#polled = undefined;
    this.#role = null;
  }

  async #poll(): Promise<void> {
    if (this.#isOutside) return;
    const role = await this.askRole(ROLE_MS).then(
      (said = LEADER) => said,
      () => null,
    );
    this.#role = this.#isOutside ? null : role;
  }

  async #perform(pool: Calling, call: MethodCall, timeoutMs: number): Promise<unknown> {
    const answer = await this.#call(pool, call.name, timeoutMs, (connection) => call.on(connection));
    if (answer === undefined) throw unsupported(call.name);
    return answer;
  }

  #stream(name: string, signal: AbortSignal, read: (connection: Connection) => Promise<void>): Promise<void> {
    return this.#call(this.#operator, name, READ_ALL_MS, (connection) =>
      within(READ_ALL_MS, `\`${name}\``, () => read(connection), signal),
    );
  }

  async #call<T>(pool: Calling, name: string, timeoutMs: number, work: (connection: Connection) => T | PromiseLike<T>) {
    try {
      return await pool.call(name, timeoutMs, work);
    } catch (error) {
      const { outcome, message, cause } = error as CallError;
      const mistake = mistakeIn(cause, outcome === 'unsent' ? 'connect' : name);
      const caller = pool === this.#probes ? PROBE_CALLER : '';
      if (mistake === undefined) this.#options.onFailure(caller + message);
      else this.#options.onMistake(mistake.message);
      throw error;
    }
  }
}

function unsupported(name: string): Unsupported {
  return new Unsupported(`the connection has no \`${name}\``);
}
