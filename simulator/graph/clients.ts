import { happens } from '../distribution.ts';
import { StarClients, type StarRequest } from '../star/clients.ts';
import { type NodeNumber, type Target, violated } from '../types.ts';
import type { World } from '../world.ts';
import type { Answer, AskedChange, SimulatedNode } from './node.ts';
import { EPOCH_US } from './past.ts';
import type { Reference } from './reference.ts';
import { isTooLarge, requestFor } from './requests.ts';
import type { GraphMessage, GraphOperation, GraphSetup } from './types.ts';

/** Attempts at nodes that do not answer, or do not have the element yet. */
const ATTEMPTS_MAX = 6;

interface Request extends StarRequest {
  readonly operation: GraphOperation;
  /** An attempt without an answer may have had an effect, or may yet have. */
  isUncertain: boolean;
  /** `Graph-Sent`. */
  sent?: number;
}

/** The state of a client that runs its operations one at a time. */
interface Session {
  readonly waiting: GraphOperation[];
  isBusy: boolean;
  /** The latest `Graph-Time` that it has seen, or `Graph-Sent` that it has used. */
  time: number;
}

export class Clients extends StarClients<Request, SimulatedNode, AskedChange> {
  readonly #world: World<GraphMessage>;
  readonly #setup: GraphSetup;
  readonly #reference: Reference;
  readonly #random;
  readonly #sessions = new Map<number, Session>();
  readonly counts = { 'clients.answered': 0, 'clients.refused': 0, 'clients.unknown': 0, 'clients.retries': 0 };

  constructor(
    world: World<GraphMessage>,
    setup: GraphSetup,
    reference: Reference,
    nodes: readonly SimulatedNode[],
    find: (target: Target) => NodeNumber | null,
  ) {
    super(world, setup.attemptUs, nodes, find);
    this.#world = world;
    this.#setup = setup;
    this.#reference = reference;
    this.#random = world.fork('clients');
  }

  begin(operation: GraphOperation): void {
    this.open += 1;
    if (operation.session === null) {
      this.#start(operation);
      return;
    }
    const session = this.#sessions.get(operation.session) ?? { waiting: [], isBusy: false, time: 0 };
    this.#sessions.set(operation.session, session);
    session.waiting.push(operation);
    if (!session.isBusy) this.#next(session);
  }

  protected unanswered(request: Request): void {
    request.isUncertain = true;
    this.ask(request);
  }

  #next(session: Session): void {
    const operation = session.waiting.shift();
    session.isBusy = operation !== undefined;
    if (operation !== undefined) this.#start(operation);
  }

  #start(operation: GraphOperation): void {
    const place = this.placeOf(operation.node);
    this.ask({ operation, place, attempts: 0, isUncertain: false, isOpen: true });
  }

  protected ask(request: Request): void {
    const { operation } = request;
    if (request.attempts === ATTEMPTS_MAX) {
      this.#end(request, 'clients.unknown', request.isUncertain ? null : undefined);
      return;
    }
    const node = this.nextNode(request);
    if (!node.isUp) {
      this.again(request);
      return;
    }
    if (operation.type === 'read') {
      this.#reference.has(node.number, node.replica, operation.id);
      this.#end(request, 'clients.answered', undefined);
      return;
    }
    const attempt = request.attempts;
    const session = operation.session === null ? undefined : this.#sessions.get(operation.session);
    if (request.sent === undefined) this.#stamp(request, session, 0);
    const asked: AskedChange = {
      request: requestFor(operation, request.sent),
      after: session?.time ?? 0,
      answer: (answer, time, entries) => {
        if (answer === 'changed' && isTooLarge(operation))
          violated('resolution', `node ${node.number} has taken a change beyond the limits`);
        for (const entry of entries) this.#reference.acknowledged(node.number, entry);
        if (!request.isOpen || request.attempts !== attempt || happens(this.#random, this.#setup.answerLoss)) return;
        if (session !== undefined) session.time = Math.max(session.time, time);
        if (answer === 'overtaken') this.#stamp(request, session, time);
        this.#answered(request, answer);
      },
    };
    this.wait(request, node, asked);
    node.change(asked);
  }

  /** Chooses `Graph-Sent` as the graph's README tells clients to. */
  #stamp(request: Request, session: Session | undefined, after: number): void {
    if (!this.#setup.sendsTime) return;
    request.sent = Math.max(EPOCH_US + Math.floor(this.#world.now), after + 1, (session?.time ?? 0) + 1);
    if (session !== undefined) session.time = request.sent;
  }

  #answered(request: Request, answer: Answer): void {
    const { type, session, value } = request.operation;
    // The client's own element has not reached this node yet, but another node may have it.
    const isEarly = answer === 'absent' && session !== null;
    if (isEarly || answer === 'overtaken' || answer === 'unavailable') this.again(request);
    else if (answer === 'changed' || (answer === 'repeated' && type === 'change'))
      this.#end(request, 'clients.answered', value);
    else this.#end(request, 'clients.refused', request.isUncertain ? null : undefined);
  }

  /** @param value that was written; null when nobody knows, undefined when nothing was */
  #end(request: Request, how: keyof Clients['counts'], value: number | null | undefined): void {
    const { session: number, element, id } = request.operation;
    this.close(request);
    this.counts[how] += 1;
    if (number === null) return;
    // Without `Graph-Sent`, an unanswered change may come after whatever is written next.
    const { sendsTime } = this.#setup;
    const isUnknown = value === null || (!sendsTime && request.isUncertain && request.operation.type === 'change');
    if (value !== undefined || isUnknown)
      this.#reference.session(`${element} ${id}`, isUnknown ? null : value!, sendsTime);
    this.#next(this.#sessions.get(number)!);
  }
}
