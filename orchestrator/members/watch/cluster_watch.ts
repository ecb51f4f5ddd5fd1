/**
 * Polls the members of a cluster for their roles and their readiness. Faults wait for its events, a trial reports what it has
 * seen, and a run draws its lanes from it. It asks often only for what somebody waits for.
 */

import type { Clock } from '../../context/clock.ts';
import { LEADER } from '../../model/bridge.ts';
import type { FaultEvent } from '../../model/fault_events.ts';
import { type Change, MemberView, type WatchedNode } from './member_view.ts';

export type ClusterEvent = Exclude<FaultEvent, { readonly type: 'log' }>;

/** A member's role from this time on, in epoch milliseconds. See `RoleChange`. */
export interface DatedRole {
  readonly at: number;
  readonly node: number;
  readonly role: string;
}

export interface Observations {
  readonly roles: readonly DatedRole[];
}

/** A member's state costs nothing to read, so it is read this often. So are the answers that a fault waits for. */
const TICK_MS = 20;
const GLANCE_MS = 100;
/** Hundreds of members are looked at less often, to leave the processor to them. */
const MS_PER_MEMBER = 3;
/** The ticks between two questions for which nobody waits. Each costs the node, the bridge and this process CPU. */
const IDLE_TICKS = { leaderless: 5, led: 40, ready: 100, unready: 2 };
/** Bounds the memory of a long run. */
const ENTRIES_MAX = 10_000;

/** What a run needs even while nobody observes the cluster closely. */
export interface Glance {
  /** The roles to ask for then. */
  readonly roles: readonly string[];
  /** Returns the time between two such questions. */
  askMs(): number;
  see(views: readonly MemberView[]): void;
}

interface Waiter {
  readonly event: ClusterEvent;
  see(node: WatchedNode, text: string): void;
}

export class ClusterWatch {
  readonly #clock: Clock;
  readonly #members: readonly WatchedNode[];
  readonly #roleNames: readonly string[];
  #views: readonly MemberView[] = [];
  #glance: Glance | undefined;
  #isClose = false;
  /** Ends the polling of the present views. */
  #polling = new AbortController();
  readonly #waiters = new Set<Waiter>();
  readonly #roles: DatedRole[] = [];
  #hadLeader = false;

  /** @param roles the names of the manifest's roles */
  constructor(members: readonly WatchedNode[], roles: readonly string[], clock: Clock) {
    this.#clock = clock;
    this.#members = members;
    this.#roleNames = roles;
  }

  get observations(): Observations {
    return { roles: [...this.#roles] };
  }

  /** Whether the member was ready when it was last asked. */
  isReady(node: WatchedNode): boolean {
    return node.state === 'running' && this.#views.find((view) => view.node === node)?.isReady !== false;
  }

  /** Whether so many of these members are ready, and one of them leads if any ever has. */
  isServing(members: readonly WatchedNode[], needed: 'all' | 'most'): boolean {
    const leads = (view: MemberView) => members.includes(view.node) && view.has(LEADER);
    const ready = members.filter((node) => this.isReady(node)).length;
    const areReady = needed === 'all' ? ready === members.length : 2 * ready > members.length;
    return areReady && (!this.#hadLeader || this.#views.some(leads));
  }

  /** Polls closely, for events and observations, until the signal aborts. */
  observe(signal: AbortSignal): void {
    const set = () => {
      this.#isClose = !signal.aborted;
      this.#restart();
    };
    signal.addEventListener('abort', set, { once: true });
    set();
  }

  /** Shows the members to `glance` from now on. Undefined ends that. */
  show(glance: Glance | undefined): void {
    this.#glance = glance;
    if (!this.#isClose) this.#restart();
  }

  /** The views begin anew, since an answer from long ago must not make the next one look like an event. */
  #restart(): void {
    this.#polling.abort();
    this.#polling = new AbortController();
    const { signal } = this.#polling;
    const roles = this.#isClose ? this.#roleNames : this.#glance?.roles;
    if (roles === undefined) return;
    this.#views = this.#members.map((node) => {
      const onChange = (change: Change) => this.#isClose && !signal.aborted && this.#changed(node, change);
      return new MemberView(node, node.service === undefined ? roles : [], this.#clock, onChange);
    });
    void this.#poll(signal);
  }

  async #poll(signal: AbortSignal): Promise<void> {
    const [clock, isClose] = [this.#clock, this.#isClose];
    const tickMs = isClose ? Math.max(TICK_MS, this.#views.length * MS_PER_MEMBER) : GLANCE_MS;
    let askedAt = Number.NEGATIVE_INFINITY;
    for (let tick = 0; !signal.aborted; tick += 1) {
      const awaited = [...this.#waiters].map(({ event }) => event.type);
      const roleTicks =
        this.#views.filter((view) => view.has(LEADER)).length === 1 ? IDLE_TICKS.led : IDLE_TICKS.leaderless;
      const asksRoles = isClose
        ? awaited.some((type) => type !== 'ready') || tick % roleTicks === 0
        : clock.now() - askedAt >= this.#glance!.askMs();
      if (asksRoles) askedAt = clock.now();
      for (const view of this.#views) {
        const idleTicks = view.isReady ? IDLE_TICKS.ready : IDLE_TICKS.unready;
        view.look({ roles: asksRoles, ready: isClose && (awaited.includes('ready') || tick % idleTicks === 0) });
      }
      if (tick % Math.ceil(GLANCE_MS / tickMs) === 0) this.#glance?.see(this.#views);
      await clock.until(clock.now() + tickMs, signal).catch(() => undefined);
    }
  }

  /** Calls `see` for each such event from now on, until the result is disposed of. */
  listen(event: ClusterEvent, see: Waiter['see']): Disposable {
    const waiter = { event, see };
    this.#waiters.add(waiter);
    return { [Symbol.dispose]: () => void this.#waiters.delete(waiter) };
  }

  #changed(node: WatchedNode, change: Change): void {
    if (change.type === 'is') {
      if (this.#roleNames.length > 0 && node.service === undefined && this.#roles.length < ENTRIES_MAX)
        this.#roles.push({ at: this.#clock.now(), node: node.index, role: change.role });
      this.#hadLeader ||= this.#views.some((view) => view.has(LEADER));
      return;
    }
    for (const { event, see } of this.#waiters) if (matches(event, change)) see(node, describe(node, change));
  }
}

type Happening = Exclude<Change, { readonly type: 'is' }>;

function matches(event: ClusterEvent, change: Happening): boolean {
  if (change.type === 'ready' || event.type === 'ready') return change.type === event.type;
  if (event.type === 'role_change') return true;
  return change.type === 'took' ? change.role === event.role : change.role === LEADER && event.role === 'follower';
}

function describe({ name }: WatchedNode, change: Happening): string {
  if (change.type === 'ready') return `${name} was ready again`;
  return `${name} ${change.type === 'took' ? 'took' : 'gave up'} the role ${change.role}`;
}
