import { hash64 } from '../../basics/hash.ts';
import type { Outcome } from '../../services/counter/core/author.ts';
import type { KeyWords } from '../../services/counter/core/key_table.ts';
import { happens } from '../distribution.ts';
import { StarClients, type StarRequest } from '../star/clients.ts';
import { type NodeNumber, type Target, violated } from '../types.ts';
import type { World } from '../world.ts';
import type { SimulatedNode, SimulatedOperation } from './node.ts';
import type { OperationRecord, Reference } from './reference.ts';
import type { CounterMessage, CounterOperation, CounterSetup } from './types.ts';

interface Request extends StarRequest {
  readonly operation: CounterOperation;
  readonly record: OperationRecord;
  readonly key: KeyWords | undefined;
}

/** A request goes to the next node with the same key; without one only if it had no effect. */
export class Clients extends StarClients<Request, SimulatedNode, SimulatedOperation> {
  readonly #setup: CounterSetup;
  readonly #reference: Reference;
  readonly #random;
  #count = 0;
  /** The key of the last operation that is known to be in the stream. */
  #counted: KeyWords | undefined;
  readonly counts = { 'clients.answered': 0, 'clients.unknown': 0, 'clients.retries': 0, 'clients.repeated': 0 };

  constructor(
    world: World<CounterMessage>,
    setup: CounterSetup,
    reference: Reference,
    nodes: readonly SimulatedNode[],
    find: (target: Target) => NodeNumber | null,
  ) {
    super(world, setup.attemptUs, nodes, find);
    this.#setup = setup;
    this.#reference = reference;
    this.#random = world.fork('clients');
  }

  begin(operation: CounterOperation): void {
    const { type, counter, digit, idempotent } = operation;
    if (type === 'reuse' && this.#counted === undefined) return;
    const key = type !== 'read' && idempotent ? this.#keyFor(operation) : undefined;
    const record = this.#reference.begin(counter, type === 'add' ? digit : null);
    const place = this.placeOf(operation.node);
    this.open += 1;
    this.ask({ operation, record, key, place, attempts: 0, isOpen: true });
  }

  /** The last word of a key says what was asked for. */
  #keyFor({ type }: CounterOperation): KeyWords {
    if (type === 'reuse') return [this.#counted![0], this.#counted![1], 0, this.#counted![3] + 1];
    this.#count += 1;
    // With a journal, different operations share keys in pairs. The nodes acknowledge both, so both must count.
    const number = this.#setup.durability === 'journal' ? this.#count >> 1 : this.#count;
    const { hi, lo } = hash64(`key ${number}`);
    return [hi, lo, 0, this.#count];
  }

  protected unanswered(request: Request): void {
    if (request.key !== undefined || request.operation.type === 'read') this.ask(request);
    else this.#end(request, 'clients.unknown');
  }

  protected ask(request: Request): void {
    const node = this.nextNode(request);
    if (!node.isUp || !node.isReady) {
      this.again(request);
      return;
    }
    const { operation, record, key } = request;
    const name = `c${operation.counter}`;
    if (operation.type === 'read') {
      this.#reference.read(record, node.number, node.value(name));
      this.#end(request, 'clients.answered');
      return;
    }
    const amount = this.#reference.amountOf(operation.counter, operation.digit);
    record.state = 'open';
    const attempt = request.attempts;
    const answer = (outcome: Outcome) => this.#answered(request, attempt, node, outcome);
    const refuse = () => {
      if (request.isOpen && request.attempts === attempt) this.again(request);
    };
    const asked: SimulatedOperation = { name, amount, answer, refuse, key };
    this.wait(request, node, asked);
    node.add(asked);
  }

  #answered(request: Request, attempt: number, node: SimulatedNode, outcome: Outcome): void {
    if (!request.isOpen || request.attempts !== attempt) return;
    if (happens(this.#random, this.#setup.answerLoss)) return;
    const { operation, key, record } = request;
    if ((outcome === 'reused') !== (operation.type === 'reuse'))
      violated('exactly-once', `node ${node.number} answers ${outcome} to ${operation.type}`);
    if (operation.type === 'add') {
      this.#reference.acknowledged(record, node.number);
      if (this.#setup.durability === 'stream') this.#counted = key ?? this.#counted;
    }
    if (outcome === 'repeated') this.counts['clients.repeated'] += 1;
    this.#end(request, 'clients.answered');
  }

  #end(request: Request, how: 'clients.answered' | 'clients.unknown'): void {
    this.close(request);
    this.counts[how] += 1;
  }
}
