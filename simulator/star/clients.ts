import { NO_NODE, type NodeNumber, type Target } from '../types.ts';
import type { World } from '../world.ts';

const AGAIN_US = 40_000;
/** A node gives up before its client does: its time-out is this share of the client's. */
const NODE_TIMEOUT_SHARE = 0.8;

/** They belong to no node. */
const ClientTimer = { timeout: 101, again: 102, refuse: 103 } as const;

/** A node as its clients see it; `Asked` is what one of them wants of it. */
export interface AskedNode<Asked> {
  readonly number: NodeNumber;
  readonly isUp: boolean;
  /** Takes a request back. @returns false when it has begun already */
  withdraw(asked: Asked): boolean;
}

export interface StarRequest {
  /** The position of the node to ask next, modulo the number of nodes. Each attempt advances it. */
  place: number;
  attempts: number;
  isOpen: boolean;
}

interface Wait<Request, Node, Asked> {
  readonly request: Request;
  readonly attempt: number;
  readonly node?: Node;
  readonly asked?: Asked;
}

/** Each request is asked at one node and, when that one does not serve, at the next. */
export abstract class StarClients<Request extends StarRequest, Node extends AskedNode<Asked>, Asked> {
  /** Requests without an outcome. */
  open = 0;
  abstract readonly counts: { 'clients.retries': number };
  readonly #world: World<never>;
  readonly #attemptUs: number;
  readonly #nodes: readonly Node[];
  readonly #find: (target: Target) => NodeNumber | null;

  /** @param attemptUs a client gives up waiting for a node after this long */
  constructor(
    world: World<never>,
    attemptUs: number,
    nodes: readonly Node[],
    find: (target: Target) => NodeNumber | null,
  ) {
    this.#world = world;
    this.#attemptUs = attemptUs;
    this.#nodes = nodes;
    this.#find = find;
  }

  timer(what: number, { request, attempt, node, asked }: Wait<Request, Node, Asked>): void {
    if (!request.isOpen || request.attempts !== attempt) return;
    if (what === ClientTimer.again) this.ask(request);
    else if (what === ClientTimer.timeout) this.unanswered(request);
    else if (node!.isUp && node!.withdraw(asked!)) this.again(request);
  }

  /** Makes an attempt at `nextNode`. */
  protected abstract ask(request: Request): void;
  /** The attempt may have had an effect, or may yet have. */
  protected abstract unanswered(request: Request): void;

  /** The position of the node that a request asks first. */
  protected placeOf(target: Target): number {
    const at = this.#find(target);
    return Math.max(
      0,
      this.#nodes.findIndex(({ number }) => number === at),
    );
  }

  protected nextNode(request: Request): Node {
    const node = this.#nodes[request.place % this.#nodes.length]!;
    request.place += 1;
    request.attempts += 1;
    if (request.attempts > 1) this.counts['clients.retries'] += 1;
    return node;
  }

  /** The client waits for this node's answer. */
  protected wait(request: Request, node: Node, asked: Asked): void {
    const wait: Wait<Request, Node, Asked> = { request, attempt: request.attempts, node, asked };
    this.#world.timer(NO_NODE, this.#attemptUs, ClientTimer.timeout, wait);
    this.#world.timer(NO_NODE, NODE_TIMEOUT_SHARE * this.#attemptUs, ClientTimer.refuse, wait);
  }

  /** The attempt had no effect; one before it may have had. */
  protected again(request: Request): void {
    this.#world.timer(NO_NODE, AGAIN_US, ClientTimer.again, { request, attempt: request.attempts });
  }

  protected close(request: Request): void {
    request.isOpen = false;
    this.open -= 1;
  }
}
