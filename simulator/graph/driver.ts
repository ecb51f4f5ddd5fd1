import type { Prng } from '../../basics/prng.ts';
import { happens } from '../distribution.ts';
import { SERVER, StarDriver } from '../star/driver.ts';
import { type NodeNumber, violated } from '../types.ts';
import type { World } from '../world.ts';
import { Clients } from './clients.ts';
import { SimulatedNode } from './node.ts';
import { noiseFor } from './noise.ts';
import { Reference } from './reference.ts';
import type { GraphMessage, GraphOperation, GraphPlan, GraphVariation } from './types.ts';

/** The graph under simulation; its server is the relay. */
export class GraphDriver extends StarDriver<GraphMessage, GraphOperation, never, SimulatedNode> {
  protected readonly nodes: readonly SimulatedNode[];
  readonly #reference = new Reference();
  protected readonly clients: Clients;
  readonly #noise: number;
  readonly #random: Prng;

  constructor(world: World<GraphMessage>, { setup, nodes }: GraphPlan, variation: GraphVariation) {
    super(world);
    this.#noise = setup.noise;
    this.#random = world.fork('noise');
    const numbers = Array.from({ length: Math.max(2, nodes - 1) }, (_, place) => SERVER + 1 + place);
    this.nodes = numbers.map((number) => new SimulatedNode(number, world, setup, variation, this.#reference));
    this.clients = new Clients(world, setup, this.#reference, this.nodes, (target) => this.find(target));
  }

  /** Delivers a message. The relay forwards each message to all nodes but its sender, and stores nothing. */
  deliver(to: NodeNumber, message: GraphMessage, sameLife: boolean): void {
    // Connections end with the process.
    if (!sameLife) return;
    if (to === SERVER) {
      for (const { number } of this.nodes) if (number !== message.sender) this.world.send(SERVER, number, message);
      return;
    }
    this.node(to).receive(message.text);
    if (message.letter.kind === 'hello' && happens(this.#random, this.#noise))
      this.node(to).receive(this.#random.pick(noiseFor(`n${to}`)));
  }

  written(node: NodeNumber): void {
    this.node(node).written();
  }

  crash(node: NodeNumber): void {
    if (node !== SERVER) this.node(node).crash();
  }

  start(node: NodeNumber): void {
    this.world.started(node);
    if (node === SERVER) return;
    this.node(node).start();
    this.#reference.has(node, this.node(node).replica);
  }

  protected checkFinal(): void {
    for (const { number, replica, unstored } of this.nodes) {
      if (unstored !== undefined) violated('durability', `node ${number} will never store ${unstored.text}`);
      this.#reference.has(number, replica);
      this.#reference.final(number, replica);
    }
  }

  whyNotAtRest(): { readonly invariant: string; readonly message: string } {
    if (this.clients.open > 0) return { invariant: 'operations', message: `${this.clients.open} requests are open` };
    const [first] = this.nodes;
    for (const { number, isUp, isIdle, replica, missing } of this.nodes) {
      if (!isUp || !isIdle)
        return { invariant: 'operations', message: `node ${number} is ${isUp ? 'writing' : 'down'}` };
      if (missing > 0) return { invariant: 'convergence', message: `node ${number} misses ${missing} operations` };
      if (replica.operations.root !== first!.replica.operations.root)
        return { invariant: 'convergence', message: `nodes ${first!.number} and ${number} have different operations` };
    }
    return { invariant: '', message: '' };
  }

  stats(): Readonly<Record<string, number>> {
    const { reads, acknowledgements } = this.#reference;
    return { 'checked.reads': reads, 'checked.writes': acknowledgements, ...this.clients.counts };
  }
}
