import { SERVER, StarDriver } from '../star/driver.ts';
import type { NodeNumber } from '../types.ts';
import type { World } from '../world.ts';
import { Clients } from './clients.ts';
import { SimulatedNode } from './node.ts';
import { Reference } from './reference.ts';
import { SimulatedStream } from './stream.ts';
import type { CounterAction, CounterMessage, CounterOperation, CounterPlan, CounterVariation } from './types.ts';

/** The counter under simulation; its server is that of the stream. */
export class CounterDriver extends StarDriver<CounterMessage, CounterOperation, CounterAction, SimulatedNode> {
  readonly #stream: SimulatedStream;
  protected readonly nodes: readonly SimulatedNode[];
  readonly #reference = new Reference();
  protected readonly clients: Clients;

  constructor(world: World<CounterMessage>, plan: CounterPlan, variation: CounterVariation) {
    super(world);
    const { setup, nodes } = plan;
    this.#stream = new SimulatedStream(world, setup, variation);
    const numbers = Array.from({ length: Math.max(1, nodes - 1) }, (_, place) => SERVER + 1 + place);
    this.nodes = numbers.map((number) => new SimulatedNode(number, world, setup, variation, this.#reference));
    this.clients = new Clients(world, setup, this.#reference, this.nodes, (target) => this.find(target));
  }

  deliver(to: NodeNumber, message: CounterMessage, sameLife: boolean): void {
    // Connections end with the process.
    if (!sameLife) return;
    if (to === SERVER) this.#stream.receive(message);
    else this.node(to).receive(message);
  }

  written(node: NodeNumber): void {
    if (node === SERVER) this.#stream.written();
    else this.node(node).written();
  }

  crash(node: NodeNumber): void {
    if (node === SERVER) this.#stream.crash();
    else this.node(node).crash();
  }

  start(node: NodeNumber): void {
    this.world.started(node);
    if (node !== SERVER) this.node(node).start();
  }

  override act({ type, node }: CounterAction): void {
    const target = this.find(node);
    if (target === null) return;
    const other = this.nodes.find(({ number, isUp, isReady }) => number !== target && isUp && isReady);
    if (type === 'leave') this.node(target).leave();
    else if (type === 'twin') other?.joinAs(target);
    else other?.retire(target);
  }

  protected checkFinal(): void {
    for (const counter of this.#reference.counters)
      for (const node of this.nodes) this.#reference.final(counter, node.value(`c${counter}`));
  }

  whyNotAtRest(): { readonly invariant: string; readonly message: string } {
    if (this.clients.open > 0) return { invariant: 'operations', message: `${this.clients.open} requests are open` };
    const { last } = this.#stream;
    for (const { number, isUp, replica, pending, hasJoined } of this.nodes) {
      const lacks = !isUp
        ? 'is down'
        : !hasJoined
          ? 'has not joined'
          : pending > 0
            ? `has ${pending} operations that are not counted`
            : undefined;
      if (lacks !== undefined) return { invariant: 'operations', message: `node ${number} ${lacks}` };
      if (replica.sequence !== last)
        return {
          invariant: 'convergence',
          message: `node ${number} is at ${replica.sequence}, the stream ends at ${last}`,
        };
    }
    return { invariant: '', message: '' };
  }

  stats(): Readonly<Record<string, number>> {
    const { reads, acknowledgements } = this.#reference;
    return {
      'checked.reads': reads,
      'checked.writes': acknowledgements,
      'rare.deposed': this.nodes.reduce((sum, { depositions }) => sum + depositions, 0),
      'stream.messages': this.#stream.last,
      ...this.clients.counts,
    };
  }
}
