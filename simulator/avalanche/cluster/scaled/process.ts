import type { Attacks } from '../../../../services/avalanche/core/byzantine/misbehave.ts';
import { Conflicts } from '../../../../services/avalanche/core/conflicts.ts';
import type { Height, Id, NodeIndex, Transaction } from '../../../../services/avalanche/core/types.ts';
import { Batches } from '../../../../services/avalanche/host/batches.ts';
import { TICK_MS } from '../../../../services/avalanche/host/parameters.ts';
import type { Machines } from '../../../cluster/machines.ts';
import type { Entry } from '../../../cluster/types.ts';
import { Costs } from '../costs.ts';
import type { Client, Process } from '../network.ts';
import { Requests } from '../requests.ts';
import { Checkpoints } from './checkpoints.ts';
import { TICK } from './events.ts';
import type { Host, Peers } from './host.ts';
import type { Decision } from './ledger.ts';
import { Polls } from './polls.ts';
import { Relays } from './relays.ts';
import { Vertices } from './vertices.ts';

/** A process of the scaled mode. A crash costs it the work under way; what it had stored or signed stays. */
export class ScaledProcess implements Process, Host {
  readonly network: Peers;
  readonly machines: Machines;
  readonly index: number;
  readonly nodes: readonly NodeIndex[];
  readonly costs: Costs;
  readonly requests: Requests;
  /** With rivals it has all transactions. Without, only those that clients wait for here: the others are preferred as soon as they are known. */
  readonly conflicts: Conflicts;
  readonly vertices: Vertices;
  readonly polls: Polls;
  readonly relays: Relays;
  readonly checkpoints: Checkpoints;
  batches!: Batches<Transaction>;
  /** The attacks of this process's hostile nodes, and the number of its nodes that lie in polls. */
  attacks: Attacks = {};
  liars = 0;
  tick = 0;
  height: Height = 0;
  last: Id = '';

  constructor(network: Peers, index: number) {
    const { machines, hostNodes, parameters } = network.shared;
    this.network = network;
    this.machines = machines;
    this.index = index;
    this.nodes = Array.from({ length: hostNodes }, (_, place) => index * hostNodes + place);
    this.costs = new Costs(network.shared, index);
    this.requests = new Requests(network.shared, index);
    this.conflicts = new Conflicts(parameters);
    this.vertices = new Vertices(this);
    this.polls = new Polls(this);
    this.relays = new Relays(this);
    this.checkpoints = new Checkpoints(this);
  }

  get view(): number {
    return this.checkpoints.view;
  }

  get isBusy(): boolean {
    return this.vertices.known.length > 0;
  }

  get pauseMs(): number {
    return this.batches.pauseMs;
  }

  start(): void {
    const { machines, index } = this;
    this.batches = new Batches(machines.count, (batch) => this.#issue(batch), {
      now: () => machines.now / 1000,
      after: (delayMs, action) => machines.at(index, machines.now + 1000 * delayMs, action),
    });
    this.checkpoints.start();
    this.onTick();
  }

  crash(): void {
    this.misbehave(null, () => false);
    this.vertices.crash();
    this.polls.crash();
    this.relays.crash();
  }

  submit(transaction: Transaction, client: Client): void {
    const outcome = this.network.ledger.outcome(transaction, this.height);
    if (outcome !== null) client.hear(outcome);
    else if (this.requests.add(transaction, client))
      this.batches.add(transaction, (this.machines.now - client.atUs) / 1000);
  }

  misbehave(attacks: Attacks | null, isHostile: (node: NodeIndex) => boolean): void {
    this.attacks = attacks ?? {};
    this.liars = attacks?.votes === undefined ? 0 : this.nodes.filter(isHostile).length;
    this.checkpoints.misbehave(isHostile);
  }

  entries(): Iterable<Entry> {
    return this.network.ledger.entries(this.height);
  }

  /** Time passes no faster than the work is done. */
  onTick(): void {
    const { machines, index } = this;
    this.tick += 1;
    this.costs.tick();
    this.relays.onTick();
    this.polls.onTick();
    this.checkpoints.onTick();
    machines.post(index, Math.max(machines.now + 1000 * TICK_MS, machines.resources.freeAt(index)), TICK, 0, null);
  }

  /** Preferences count at once: their writes are not followed. */
  keepPreferences(): void {
    for (const id of this.conflicts.takeRemembered()) this.conflicts.stored(id);
  }

  /** Goes on to the next checkpoint. */
  apply({ id, height, final, reports, contested }: Decision): void {
    const { ledger } = this.network;
    [this.height, this.last] = [height, id];
    this.costs.apply(final, reports);
    for (const candidate of this.conflicts.values())
      if (ledger.outcome(candidate.transaction, height) !== null) this.conflicts.remove(candidate);
    this.conflicts.settle(contested);
    this.keepPreferences();
    this.vertices.reached(height);
    this.machines.at(this.index, this.costs.sync(), () => {
      this.#tell(height);
      this.vertices.certified(height);
    });
  }

  #tell(height: Height): void {
    for (const { transaction, isAccepted } of this.requests.values()) {
      const type = this.network.ledger.outcome(transaction, height);
      if (type !== null) this.requests.happened({ type, transaction: transaction.id, wasAccepted: isAccepted });
    }
  }

  /** Issues a vertex with the new transactions of a batch. A resubmitted transaction may be in a vertex already. */
  #issue(batch: readonly Transaction[]): void {
    const { ledger } = this.network;
    const news: Transaction[] = [];
    for (const transaction of batch) {
      const vertex = ledger.vertexOf(transaction);
      this.costs.step();
      if (ledger.outcome(transaction, this.height) !== null) continue;
      if (vertex !== undefined && this.vertices.has(vertex)) this.vertices.watch(vertex, transaction);
      else news.push(transaction);
    }
    this.costs.step();
    if (news.length > 0) this.vertices.issue(news);
  }
}
