/** What is known of one member: its roles and its readiness. A member that is slow to answer delays no other. */

import type { Clock } from '../../context/clock.ts';
import type { ClusterNode } from '../node.ts';

export type WatchedNode = Pick<
  ClusterNode,
  'index' | 'name' | 'service' | 'state' | 'pid' | 'isOutside' | 'isReady' | 'hasRole'
> &
  Partial<Pick<ClusterNode, 'hasFinished'>>;

export type Change =
  | { readonly type: 'ready' }
  | { readonly type: 'took' | 'gave up'; readonly role: string }
  /** Its role, as `RoleChange` words it. This follows the changes that explain it. */
  | { readonly type: 'is'; readonly role: string };

const DOWN = 'down';
/** A node that dies denies its roles a moment before its exit is known. That is no change of role. */
const EXIT_NOTICED_MS = 10;

export class MemberView {
  readonly node: WatchedNode;
  readonly #roleNames: readonly string[];
  readonly #clock: Clock;
  readonly #onChange: (change: Change) => void;
  /** Undefined until the first answer, which is no change. A paused node keeps its roles. */
  #roles: readonly string[] | undefined;
  /** All members are ready when the load begins. */
  #isReady = true;
  /** Whether it has answered since it was started or resumed. */
  #isUp = true;
  #role: string | undefined;
  /** Its state and process. An answer counts only if they are still those from the time of the question. */
  #life: string;
  #wasStopped = false;
  #pid: number | undefined;
  readonly #asking = new Map<'roles' | 'ready', string>();

  constructor(node: WatchedNode, roleNames: readonly string[], clock: Clock, onChange: (change: Change) => void) {
    this.node = node;
    this.#roleNames = roleNames;
    this.#clock = clock;
    this.#onChange = onChange;
    this.#life = `running ${node.pid}`;
    this.#pid = node.pid;
  }

  get isReady(): boolean {
    return this.#isReady;
  }

  /** Whether its first answer about its roles is still awaited. */
  get isUnknown(): boolean {
    return this.#roles === undefined && this.#asking.has('roles');
  }

  has(role: string): boolean {
    return this.#isUp && this.#roles?.includes(role) === true;
  }

  /** Reads the member's state, and sends the questions that are not still open. */
  look(asks: { readonly roles: boolean; readonly ready: boolean }): void {
    this.#readState();
    if (this.node.state !== 'running' || this.node.isOutside) return;
    if (asks.roles && this.#roleNames.length > 0) void this.#ask('roles', () => this.#askRoles());
    if (asks.ready) void this.#ask('ready', () => this.#askReady());
  }

  #readState(): void {
    const { state, pid } = this.node;
    if (this.#life === `${state} ${pid}`) return;
    this.#life = `${state} ${pid}`;
    const isNew = state !== 'stopped' && (this.#wasStopped || pid !== this.#pid);
    if (isNew || state === 'stopped') this.#roles = [];
    this.#wasStopped = state === 'stopped';
    this.#pid = pid;
    this.#isReady = false;
    this.#isUp = false;
    this.#reportRole();
  }

  /** @param question resolves with the function that takes in its answer */
  async #ask(subject: 'roles' | 'ready', question: () => Promise<() => void>): Promise<void> {
    const life = this.#life;
    if (this.#asking.get(subject) === life) return;
    this.#asking.set(subject, life);
    const takeIn = await question().catch(() => undefined);
    if (this.#asking.get(subject) === life) this.#asking.delete(subject);
    this.#readState();
    if (life !== this.#life) return;
    takeIn?.();
    this.#reportRole();
  }

  async #askRoles(): Promise<() => void> {
    const answers = await Promise.all(this.#roleNames.map((role) => this.node.hasRole(role)));
    const roles = this.#roleNames.filter((_, place) => answers[place]);
    if (this.#roles?.some((role) => !roles.includes(role)))
      await this.#clock.until(this.#clock.now() + EXIT_NOTICED_MS);
    return () => {
      const before = this.#roles ?? roles;
      this.#roles = roles;
      this.#isUp ||= roles.length > 0;
      for (const role of before) if (!roles.includes(role)) this.#onChange({ type: 'gave up', role });
      for (const role of roles) if (!before.includes(role)) this.#onChange({ type: 'took', role });
    };
  }

  async #askReady(): Promise<() => void> {
    const isReady = await this.node.isReady();
    return () => {
      const isAgain = isReady && !this.#isReady;
      this.#isReady = isReady;
      if (!isAgain) return;
      this.#isUp = true;
      this.#onChange({ type: 'ready' });
    };
  }

  #reportRole(): void {
    const role = this.#isUp ? this.#roles && (this.#roles.join('+') || 'follower') : DOWN;
    if (role === undefined || role === this.#role) return;
    this.#role = role;
    this.#onChange({ type: 'is', role });
  }
}
