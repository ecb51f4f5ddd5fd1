/** The node to which a client sends with `send_to: leader`. Pure: the nodes' roles and the clock are given. */

/** What each node says it is; null for one that does not answer. */
export type Roles = readonly (string | null)[];

export interface LeaderRouteOptions {
  readonly roles: () => Roles;
  /** Seconds since any fixed moment. */
  readonly now: () => number;
  readonly random: { below(limit: number): number };
}

/** The bridge asks the nodes for their roles this often, so a client need not ask it more often. */
const FRESH_SECONDS = 0.1;

export function leadersOf(roles: Roles): number[] {
  return roles.flatMap((role, node) => (role === 'leader' ? [node] : []));
}

/** A client stays with its node as long as that says it leads, even if another one says so too. */
export class LeaderRoute {
  readonly #options: LeaderRouteOptions;
  #node: number;
  #leads = false;
  #askedAt = Number.NEGATIVE_INFINITY;

  /** @param leaders those at the start of the load: a client that begins later has been with one of them, too */
  constructor(options: LeaderRouteOptions, leaders: readonly number[]) {
    this.#options = options;
    this.#node = leaders[options.random.below(leaders.length)] ?? 0;
  }

  /** Whether the node that `choose` returned last says it leads. If not, no node does. */
  get leads(): boolean {
    return this.#leads;
  }

  /** An answer of the chosen node has just shown that it leads, which saves a request for the roles. */
  confirm(): void {
    this.#askedAt = this.#options.now();
  }

  choose(): number {
    const { roles, now, random } = this.#options;
    if (this.#leads && now() - this.#askedAt < FRESH_SECONDS) return this.#node;
    this.#askedAt = now();
    const leaders = leadersOf(roles());
    this.#leads = leaders.length > 0;
    if (this.#leads && !leaders.includes(this.#node)) this.#node = leaders[random.below(leaders.length)]!;
    return this.#node;
  }
}
