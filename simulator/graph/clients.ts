import type { Action } from '../../services/graph/core/operation.ts';
import { happens } from '../distribution.ts';
import { StarClients, type StarRequest } from '../star/clients.ts';
import type { NodeNumber, Target } from '../types.ts';
import type { World } from '../world.ts';
import type { AskedChange, SimulatedNode } from './node.ts';
import type { Reference } from './reference.ts';
import type { GraphMessage, GraphOperation, GraphSetup } from './types.ts';

/** Attempts at nodes that do not answer, or do not have the element yet. */
const ATTEMPTS_MAX = 6;

interface Request extends StarRequest {
  readonly operation: GraphOperation;
  /** An attempt without an answer may have had an effect, or may yet have. */
  isUncertain: boolean;
}

/** The state of a client that runs its operations one at a time. */
interface Session {
  readonly waiting: GraphOperation[];
  isBusy: boolean;
  /** `Graph-Time` of its last answer. */
  time: number;
}

export class Clients extends StarClients<Request, SimulatedNode, AskedChange> {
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
    const asked: AskedChange = {
      request: { element: operation.element, id: operation.id, action: actionOf(operation) },
      after: session?.time ?? 0,
      answer: (answer, time, entries) => {
        for (const entry of entries) this.#reference.acknowledged(node.number, entry);
        if (!request.isOpen || request.attempts !== attempt || happens(this.#random, this.#setup.answerLoss)) return;
        if (session !== undefined) session.time = Math.max(session.time, time);
        // Not there yet: another node may have it. An attempt before may have made it what it is.
        if (answer === 'refused' && operation.type !== 'put' && operation.session !== null) this.again(request);
        else if (answer === 'changed') this.#end(request, 'clients.answered', operation.value);
        else this.#end(request, 'clients.refused', request.isUncertain ? null : undefined);
      },
    };
    this.wait(request, node, asked);
    node.change(asked);
  }

  /** @param value that was written; null when nobody knows, undefined when nothing was */
  #end(request: Request, how: keyof Clients['counts'], value: number | null | undefined): void {
    const { session: number, element, id } = request.operation;
    this.close(request);
    this.counts[how] += 1;
    if (number === null) return;
    // A change without an answer may come after whatever is written next. To make something twice is to make it once.
    const isUnknown = value === null || (request.isUncertain && request.operation.type === 'change');
    if (value !== undefined || isUnknown) this.#reference.session(`${element} ${id}`, isUnknown ? null : value!);
    this.#next(this.#sessions.get(number)!);
  }
}

function actionOf({ type, element, value }: GraphOperation): Action {
  if (type === 'remove') return { action: 'remove' };
  const properties = { value, [`p${value % 3}`]: value };
  if (type === 'change') return { action: 'change', properties };
  return { action: 'put', type: 't', properties, ...(element === 'edge' ? { from: 'a', to: 'b' } : {}) };
}
