/** Polls all nodes of a key-value cluster, and derives rates and agreement from successive polls. */

import { recordState, StateAgreement } from '../../../../orchestrator/index.ts';
import type { FollowerSync, NodeStatus, RaftHealth } from '../../api.ts';
import { toReportedState } from '../../checked.ts';
import { NodeClient } from '../node_client.ts';

/** A node at one poll. Unknown values are null. */
export interface NodeView {
  readonly url: string;
  readonly address: string;
  /** The node's id, kept from its last answer. */
  readonly node: number | null;
  readonly status: NodeStatus | null;
  readonly health: RaftHealth['status'] | null;
  /** The node's replication status, as the leader sees it. */
  readonly follower: FollowerSync | null;
  /** Client requests per second since the previous poll. */
  readonly operationsPerSecond: number | null;
  /** This is `equal` if the node's state matches that of every node with which it shares an applied index. */
  readonly agreement: 'equal' | 'different' | 'unknown';
}

export interface ClusterView {
  /** Epoch ms. */
  readonly at: number;
  readonly nodes: readonly NodeView[];
  /** Position in `nodes` of the leader of the highest term; null when none says that it leads. */
  readonly leader: number | null;
  readonly term: number | null;
}

interface NodeAnswers {
  readonly status: NodeStatus | undefined;
  readonly health: RaftHealth | undefined;
  readonly requests: number | undefined;
}

/** The last count of requests of a node, and when it was read. */
interface RequestCount {
  readonly requests: number;
  readonly atMs: number;
}

/** The number of indices that are kept for each node. At two a second, a repaired difference stays visible for half a minute. */
const REMEMBERED = 60;

export class ClusterPoller {
  #clients: readonly NodeClient[];
  #agreement: StateAgreement;
  #ids: (number | null)[];
  #counted: (RequestCount | undefined)[];

  /** @param urls the known nodes; the members that they report are added */
  constructor(urls: readonly string[]) {
    this.#clients = urls.map((url) => new NodeClient(url));
    this.#agreement = new StateAgreement(urls.length, REMEMBERED);
    this.#ids = urls.map(() => null);
    this.#counted = urls.map(() => undefined);
  }

  async poll(): Promise<ClusterView> {
    let polled = await this.#ask();
    if (this.#addMembers(polled)) polled = await this.#ask();
    for (const [node, { status }] of polled.entries()) {
      if (status === undefined) this.#agreement.forget(node);
      else {
        this.#ids[node] = status.node_id;
        recordState(this.#agreement, node, toReportedState(status));
      }
    }
    const leader = findLeader(polled);
    const sync = leader === null ? undefined : await this.#clients[leader]!.syncStatus();
    const views = polled.map((answers, node) => this.#view(node, answers, sync?.followers ?? []));
    const nodes = views.toSorted((a, b) => (a.node ?? Infinity) - (b.node ?? Infinity) || a.url.localeCompare(b.url));
    if (leader === null) return { at: Date.now(), nodes, leader, term: null };
    return { at: Date.now(), nodes, leader: nodes.indexOf(views[leader]!), term: views[leader]!.status!.term };
  }

  #ask(): Promise<NodeAnswers[]> {
    return Promise.all(
      this.#clients.map(async (client) => {
        const [status, health, requests] = await Promise.all([client.status(), client.health(), client.requests()]);
        return { status, health, requests };
      }),
    );
  }

  /** Adds the members that the nodes report, so that one address is enough. @returns whether any were new */
  #addMembers(polled: readonly NodeAnswers[]): boolean {
    const known = new Set(this.#clients.map(({ address }) => address));
    const members = polled.flatMap(({ status }) => status?.members ?? []);
    const added = [...new Map(members.map((member) => [member.address, member])).values()].filter(
      ({ address }) => !known.has(address),
    );
    if (added.length === 0) return false;
    this.#clients = [...this.#clients, ...added.map(({ url }) => new NodeClient(url))];
    this.#agreement = new StateAgreement(this.#clients.length, REMEMBERED);
    this.#ids = [...this.#ids, ...added.map(({ node_id }) => node_id)];
    this.#counted = this.#clients.map((_, node) => this.#counted[node]);
    return true;
  }

  #view(node: number, answers: NodeAnswers, followers: readonly FollowerSync[]): NodeView {
    const { url, address } = this.#clients[node]!;
    const { status } = answers;
    return {
      url,
      address,
      node: this.#ids[node]!,
      status: status ?? null,
      health: answers.health?.status ?? null,
      follower: followers.find((follower) => follower.address === address) ?? null,
      operationsPerSecond: this.#rate(node, answers.requests),
      agreement: status === undefined ? 'unknown' : this.#agrees(node),
    };
  }

  /** Compares a node with the others at common indices. It is `different` if it is not in the majority, or there is no majority. */
  #agrees(node: number): NodeView['agreement'] {
    const all = this.#clients.map((_, position) => position);
    const together = this.#agreement.among(all);
    if (together.result === 'different') {
      return together.odd.length === 0 || together.odd.includes(node) ? 'different' : 'equal';
    }
    const others = all.filter((other) => other !== node);
    const pairs = others.map((other) => this.#agreement.among([node, other]).result);
    return pairs.includes('equal') ? 'equal' : 'unknown';
  }

  #rate(node: number, requests: number | undefined): number | null {
    const before = this.#counted[node];
    const atMs = performance.now();
    this.#counted[node] = requests === undefined ? undefined : { requests, atMs };
    // A counter that went down means that the node has restarted.
    if (before === undefined || requests === undefined || requests < before.requests) return null;
    return (requests - before.requests) / ((atMs - before.atMs) / 1000);
  }
}

/** If several nodes claim to lead, the one with the highest term does: the others have not heard of it yet. */
function findLeader(polled: readonly NodeAnswers[]): number | null {
  const leaders = polled.flatMap(({ status }, node) => (status?.is_leader ? [{ node, term: status.term }] : []));
  return leaders.sort((a, b) => b.term - a.term)[0]?.node ?? null;
}
