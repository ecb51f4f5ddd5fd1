import { Queue } from '../../../../kit/queue.ts';
import { TICK_MS } from '../../../../services/avalanche/host/parameters.ts';
import { Groups, patienceTicks, type Route } from '../../../../services/avalanche/relay/groups.ts';
import { BYTES } from '../costs.ts';
import { BROUGHT, GATHERED, VERTEX } from './events.ts';
import type { Host } from './host.ts';
import type { SharedVertex } from './ledger.ts';
import type { Brought, Poll, Visit } from './messages.ts';

interface Spread {
  readonly direct: Visit;
  readonly routes: readonly Route[];
  readonly tick: number;
}

/** One process as issuer, relay and member of a group, as `services/avalanche/relay/` has them. */
export class Relays {
  readonly #process: Host;
  readonly #isConnected: (other: number) => boolean;
  #groups: Groups;
  readonly #unchecked = new Queue<Spread>();
  /** With votes that go on at the next tick. */
  #gathering: Visit[] = [];

  constructor(host: Host) {
    const { machines, index } = host;
    this.#process = host;
    this.#groups = new Groups(index, machines.count);
    this.#isConnected = (other) => machines.reaches(index, other);
  }

  spread(vertex: SharedVertex, poll: Poll): void {
    const { machines, index, tick, network } = this.#process;
    const visit = (relay: number): Visit => ({ vertex, poll, relay, silent: 0, gathered: [] });
    const all = this.#groups.routes(vertex.id, tick, this.#isConnected);
    const routes = all.filter(({ relay }) => relay !== null);
    const direct = visit(-1);
    for (const { relay } of routes) machines.transmit(index, relay!, vertex.bytes, VERTEX, 0, visit(relay!));
    for (const { relay, members } of all) if (relay === null) this.#sendDirectly(direct, members);
    if (routes.length > 0) this.#unchecked.push({ direct, routes, tick });
    if (all.reduce((sum, { members }) => sum + members.length, 1) === machines.count) return;
    for (const other of network.processes)
      if (other.index !== index && !this.#isConnected(other.index)) other.vertices.miss(vertex);
  }

  /** As the relay, when the signatures are verified. */
  pass(visit: Visit): void {
    const { machines, index } = this.#process;
    const others = this.#groups.othersFor(visit.vertex.process, this.#isConnected);
    visit.silent = others.length + 1;
    for (const to of others) machines.transmit(index, to, visit.vertex.bytes, VERTEX, 0, visit);
  }

  /** The nodes of this process can vote on the vertex. */
  vote(visit: Visit): void {
    const { machines, index, costs, polls, nodes } = this.#process;
    if (visit.relay < 0) {
      polls.answer(visit.poll);
      return;
    }
    costs.step();
    costs.seals(1);
    machines.transmit(index, visit.relay, BYTES.sealed(nodes.length, 1), GATHERED, index, visit);
  }

  /** As the relay. */
  gather(visit: Visit, from: number): void {
    const { machines, index, nodes } = this.#process;
    if (from !== index) machines.received(index, BYTES.sealed(nodes.length, 1));
    visit.silent -= 1;
    if (visit.gathered.push(from) === 1) this.#gathering.push(visit);
    if (visit.silent <= 0) this.#bring(visit);
  }

  /** As the issuer. */
  count({ visit: { poll, relay }, voters }: Brought): void {
    const { machines, index, costs, polls, nodes } = this.#process;
    const { links } = machines;
    machines.received(index, BYTES.sealed(nodes.length, voters.length));
    costs.seals(voters.length);
    costs.step();
    const roundTripsUs = poll.isOpen ? links.roundTripUs(index, relay) + links.roundTripUs(relay, voters.at(-1)!) : 0;
    for (const from of voters) polls.count(poll, from, roundTripsUs);
  }

  onTick(): void {
    const { tick, pauseMs } = this.#process;
    const isDue = (spread: Spread) =>
      tick >= spread.tick + patienceTicks(pauseMs / TICK_MS, spread.direct.vertex.transactions.length);
    if (this.#gathering.length > 0) for (const visit of this.#gathering.splice(0)) this.#bring(visit);
    while (this.#unchecked.first !== undefined && isDue(this.#unchecked.first)) {
      const { direct, routes } = this.#unchecked.shift()!;
      for (const route of routes) {
        const silent = route.members.filter((member) => direct.poll.heard[member] === 0);
        this.#groups.judge(route, silent.length, tick);
        this.#sendDirectly(direct, silent);
      }
    }
  }

  crash(): void {
    const { machines, index } = this.#process;
    this.#groups = new Groups(index, machines.count);
    this.#unchecked.clear();
    this.#gathering = [];
  }

  #bring(visit: Visit): void {
    const { machines, index, nodes } = this.#process;
    const voters = visit.gathered;
    if (voters.length === 0) return;
    visit.gathered = [];
    const brought: Brought = { visit, voters };
    machines.transmit(index, visit.poll.process, BYTES.sealed(nodes.length, voters.length), BROUGHT, 0, brought);
  }

  #sendDirectly(visit: Visit, members: readonly number[]): void {
    const { machines, index, network } = this.#process;
    const { vertex } = visit;
    for (const to of members)
      if (!machines.transmit(index, to, vertex.bytes + BYTES.query(1), VERTEX, 0, visit))
        network.processes[to]!.vertices.miss(vertex);
  }
}
