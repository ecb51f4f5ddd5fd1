/** A virtual user of the graph: creates nodes and edges, changes and removes its own nodes, and looks whether others see them. */
import type { LoadInput } from '../lib/environment.ts';
import { VirtualUser } from '../lib/virtual_user.ts';
import { steadyMix, Workload } from '../lib/workload.ts';
import { GraphClient, type GraphResult, isAbsent } from './client.ts';

/** The share of creations that add an edge between two of this user's nodes. */
const EDGES = 0.3;
/** The share of reads that go to a node other than the one that acknowledged the write. Such a read may be stale. */
const ELSEWHERE = 0.5;
/** Target: everything is seen by all nodes within 2 s. */
const VISIBLE_MS_MAX = 2000;

export class GraphUser extends VirtualUser {
  readonly #client: GraphClient;
  /** The client for verification requests, which do not count as operations. */
  readonly #lookout: GraphClient;
  readonly #workload: Workload;
  /** The last two graph nodes that this user created, to be joined by an edge. */
  #recent: readonly string[] = [];

  /** @param number k6's of the virtual user; 0 in setup() */
  constructor(input: LoadInput, number: number) {
    super(input, number);
    this.#workload = new Workload(this.name, this.random, steadyMix(input.readShare));
    this.#client = new GraphClient(input.targets, this.newOperations(), this.history);
    this.#lookout = new GraphClient(
      input.targets,
      this.newOperations(() => {}),
      null,
    );
  }

  /** One operation of the steady mix. */
  operate(): void {
    const step = this.#workload.next();
    switch (step.kind) {
      case 'create':
        if (this.#recent.length === 2 && this.random.float() < EDGES) this.#joinRecent(step.key);
        else this.#created(step.key, step.value, this.#client.createNode(step.key, step.value));
        return;
      case 'update': {
        const { id, key, node } = step.entry;
        const result = this.#client.changeNode(id, step.value, node);
        this.metrics.operation('write', result.ok, result.seconds);
        if (result.ok) this.#workload.acknowledged({ id, key, value: step.value, node: result.node });
        else this.#workload.forget(step.entry);
        return;
      }
      case 'delete': {
        const result = this.#client.removeNode(step.entry.id, step.entry.node);
        this.metrics.operation('write', result.ok || (isAbsent(result) && result.uncertain), result.seconds);
        this.#workload.forget(step.entry);
        return;
      }
      case 'read': {
        const { id, value, node } = step.entry;
        const at = this.random.float() < ELSEWHERE ? this.#other(node) : node;
        const result = this.#client.getNode(id, at);
        this.metrics.operation('read', result.ok || isAbsent(result), result.seconds);
        if (result.node === node && (result.ok || isAbsent(result)))
          this.metrics.check(result.reply.body?.node?.properties.value === value);
      }
    }
  }

  /** Creates a node, and waits until all see it. */
  createAndWatch(node: number): void {
    const { key, value } = this.#workload.newEntry();
    const result = this.#client.createNode(key, value, node);
    this.metrics.operation('write', result.ok, result.seconds);
    if (!result.ok) return;
    const isThere = (at: number) => this.#lookout.getNode(key, at).reply.body?.node?.properties.value === value;
    this.metrics.check(this.#isSoonEverywhere(isThere));
  }

  /** Creates two graph nodes at one server and an edge between them at another, and checks that every server sees both ends. */
  joinAcross(): void {
    const ends = [this.#workload.newEntry(), this.#workload.newEntry()];
    for (const { key, value } of ends) {
      const result = this.#client.createNode(key, value, 0);
      this.metrics.operation('write', result.ok, result.seconds);
      if (!result.ok) return;
    }
    const { key } = this.#workload.newEntry();
    const result = this.#client.createEdge(key, ends[0]!.key, ends[1]!.key, 1 % this.input.targets.length);
    this.metrics.operation('write', result.ok, result.seconds);
    if (!result.ok) return;
    const isWhole = (at: number) => {
      const edge = this.#lookout.getEdge(key, at).reply.body?.edge;
      return edge !== undefined && edge.missing === undefined;
    };
    this.metrics.check(this.#isSoonEverywhere(isWhole));
  }

  #joinRecent(id: string): void {
    const [from, to] = this.#recent;
    const result = this.#client.createEdge(id, from!, to!);
    this.metrics.operation('write', result.ok, result.seconds);
  }

  #created(key: string, value: string, result: GraphResult): void {
    this.metrics.operation('write', result.ok, result.seconds);
    if (!result.ok) return;
    this.#workload.acknowledged({ id: key, key, value, node: result.node });
    this.#recent = [...this.#recent.slice(-1), key];
  }

  #isSoonEverywhere(isThere: (node: number) => boolean): boolean {
    const deadline = Date.now() + VISIBLE_MS_MAX;
    return this.input.targets.every((_, node) => {
      while (!isThere(node)) if (Date.now() > deadline) return false;
      return true;
    });
  }

  #other(node: number): number {
    return (node + 1) % this.input.targets.length;
  }
}
