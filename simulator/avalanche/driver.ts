import { Consensus } from '../../services/avalanche/core/consensus.ts';
import { type NodeIndex, RECENT_HEIGHTS_MAX } from '../../services/avalanche/core/types.ts';
import { type Driver, NO_NODE, type NodeNumber, type NodeRole } from '../types.ts';
import type { World } from '../world.ts';
import { Clients, PATIENCE } from './clients.ts';
import { Conspiracy, LATE, type Late } from './conspiracy.ts';
import { simulatedDigest, transactionOf } from './digest.ts';
import { Invariants } from './invariants.ts';
import { type NodeParts, SimulatedNode } from './node.ts';
import { SimulatedProcess, TURN } from './process.ts';
import { recover } from './recovery.ts';
import type { AvalancheOperation, AvalanchePlan, AvalancheVariation, Letter } from './types.ts';

/** Accounts of the transactions that are asked for when everything is mended. */
const PROBE_ACCOUNT = 1_000_000;

/** QR-Avalanche under simulation: honest nodes, those of the adversary, and clients. */
export class AvalancheDriver implements Driver<Letter, AvalancheOperation, never> {
  readonly #world: World<Letter>;
  readonly #plan: AvalanchePlan;
  readonly #variation: AvalancheVariation;
  /** By number, from 1: node i has number i + 1; second faces of the adversary's come after all. */
  readonly #nodes: readonly SimulatedNode[];
  readonly #honest: readonly SimulatedNode[];
  readonly #processes: SimulatedProcess[] = [];
  readonly #invariants: Invariants;
  readonly #clients: Clients;
  readonly #conspiracy: Conspiracy;

  constructor(world: World<Letter>, plan: AvalanchePlan, variation: AvalancheVariation) {
    this.#world = world;
    this.#plan = plan;
    this.#variation = variation;
    const { setup } = plan;
    this.#invariants = new Invariants(setup, variation.overlooks);
    this.#conspiracy = new Conspiracy(world, setup);
    const parts: NodeParts = {
      setup,
      makeCore: (node) => this.#makeCore(node),
      send: (from, to, letter) => this.#send(from, to, letter),
      stepped: (node, _input, output) => {
        for (const { statement } of output.statements) {
          if (statement.type === 'vertex')
            for (const each of statement.vertex.transactions) this.#invariants.know(each);
          // A process gives reports their ids.
          if (node.process === null || statement.type !== 'report') this.#conspiracy.sees(node, statement);
          if (statement.type === 'ballot') world.signal('voted', node.number);
          else if (statement.type === 'report') world.signal('reported', node.number);
        }
        if (this.#conspiracy.owns(node.index)) return;
        this.#conspiracy.hears(output.events);
        this.#invariants.stepped(node, output);
      },
    };
    const faces = [...setup.core.stakes.keys(), ...this.#conspiracy.secondFaces];
    this.#nodes = faces.map((index, place) => new SimulatedNode(index, place + 1, world, parts));
    this.#honest = this.#nodes.filter(({ index }) => !this.#conspiracy.owns(index));
    this.#host(setup.hostNodes ?? 1);
    this.#conspiracy.honest = this.#honest;
    this.#clients = new Clients(world, setup, this.#invariants, this.#honest);
  }

  begin(): void {
    for (const { number } of this.#nodes) this.start(number);
  }

  operation(operation: AvalancheOperation): void {
    const { account, sequences, payload } = operation;
    this.#conspiracy.asked(transactionOf(account, sequences, payload));
    this.#clients.begin(operation);
  }

  deliver(to: NodeNumber, letter: Letter): void {
    this.#node(to).receive(letter);
  }

  timer(node: NodeNumber, what: number, data: unknown): void {
    if (node !== NO_NODE) this.#node(node).timer();
    else if (what === PATIENCE) this.#clients.timer(data as Parameters<Clients['timer']>[0]);
    else if (what === TURN) (data as SimulatedProcess).speak();
    else if (what === LATE) {
      const { from, to, letter } = data as Late;
      this.#world.send(from, to, letter);
    }
  }

  written(node: NodeNumber): void {
    this.#node(node).written();
  }

  noSpace(): void {
    throw new Error('no plan fills a disk');
  }

  crash(node: NodeNumber): void {
    this.#node(node).crash();
  }

  start(number: NodeNumber): void {
    if (this.#conspiracy.isGone(number)) return;
    this.#world.started(number);
    this.#node(number).start();
    this.#invariants.started(this.#node(number));
  }

  mayLose(): boolean {
    return false;
  }

  wipe(): void {}

  flipBit(): void {}

  inRole(role: NodeRole): readonly NodeNumber[] {
    if (role === 'any') return this.#nodes.map(({ number }) => number);
    const up = this.#honest.filter(({ isUp }) => isUp);
    if (role === 'follower') return up.map(({ number }) => number);
    const latest = up.reduce<SimulatedNode | null>(
      (best, node) => (best === null || node.core.height > best.core.height ? node : best),
      null,
    );
    return latest === null ? [] : [this.#conspiracy.leaderOf(latest.core.height + 1, latest.core.view) + 1];
  }

  act(): void {}

  healed(): void {
    this.#invariants.isHealed = true;
    this.#conspiracy.healed(this.#nodes);
    for (const { number, isUp } of this.#nodes) if (!isUp) this.start(number);
    const probe = { atUs: this.#world.now, sequences: [0], payload: 0 };
    for (const [nth] of this.#honest.entries()) this.#clients.begin({ ...probe, account: PROBE_ACCOUNT + nth, nth });
  }

  isAtRest(): boolean {
    return this.whyNotAtRest().invariant === '';
  }

  whyNotAtRest(): { readonly invariant: string; readonly message: string } {
    if (this.#invariants.mayFork) return this.#whyNotDetected();
    const nodes = this.#honest;
    const { open } = this.#clients;
    if (open.length > 0)
      return { invariant: 'finality', message: `${open.length} are not decided, ${open[0]!.id} among them` };
    const height = Math.max(...nodes.map(({ core }) => core.height));
    for (const { index, core, isIdle } of nodes) {
      if (core.height < height)
        return { invariant: 'convergence', message: `node ${index} is at ${core.height}, others at ${height}` };
      if (core.underWay.transactions > 0)
        return { invariant: 'finality', message: `node ${index} has ${core.underWay.transactions} undecided` };
      if (!isIdle) return { invariant: 'convergence', message: `node ${index} is writing` };
    }
    return REST;
  }

  /** Whoever is far ahead of the other branch has no longer the certificates at hand to compare with those from there. */
  #whyNotDetected(): typeof REST {
    const blind = this.#honest.filter(
      (node) =>
        !node.archive.provesFork &&
        this.#honest.some(
          (other) => other.core.height > node.core.height - RECENT_HEIGHTS_MAX && areOnTwoBranches(node, other),
        ),
    );
    if (blind.length === 0) return REST;
    return { invariant: 'detection', message: `nodes ${blind.map(({ index }) => index)} have no proof of the fork` };
  }

  stats(): Readonly<Record<string, number>> {
    const sum = (of: (node: SimulatedNode) => number) => this.#honest.reduce((all, node) => all + of(node), 0);
    return {
      ...this.#invariants.counts,
      ...this.#clients.counts,
      'joint.messages': this.#processes.reduce((all, { counts }) => all + counts.messages, 0),
      'joint.statements': this.#processes.reduce((all, { counts }) => all + counts.statements, 0),
      'polls.begun': sum(({ core }) => core.counts.polls),
      'polls.timeouts': sum(({ core }) => core.counts.timeouts),
    };
  }

  #host(hostNodes: number): void {
    if (hostNodes === 1) return;
    for (const [place, node] of this.#honest.entries()) {
      if (place % hostNodes === 0)
        this.#processes.push(new SimulatedProcess(this.#world, (...signed) => this.#conspiracy.sees(...signed)));
      node.process = this.#processes.at(-1)!;
    }
  }

  #node(number: NodeNumber): SimulatedNode {
    return this.#nodes[number - 1]!;
  }

  #makeCore(node: SimulatedNode): ReturnType<NodeParts['makeCore']> {
    const config = { ...this.#plan.setup.core, index: node.index };
    const random = this.#world.fork(`node ${node.number} life ${node.life}`);
    const { rules, remembers } = this.#variation;
    const restored = recover(node.archive, config, rules);
    const known = restored !== null && remembers === false ? { ...restored, statements: [] } : restored;
    const core = new Consensus(config, simulatedDigest, random, known, rules);
    return { core, stepped: this.#conspiracy.corrupt(node, core) };
  }

  #send(from: SimulatedNode, to: NodeIndex, letter: Letter): void {
    const number = this.#conspiracy.route(from, to);
    if (number === null) return;
    const waitUs = this.#conspiracy.delay(from, to, letter);
    if (waitUs === 0) this.#world.send(from.number, number, letter);
    else if (waitUs > 0) this.#world.timer(NO_NODE, waitUs, LATE, { from: from.number, to: number, letter });
  }
}

const REST = { invariant: '', message: '' };

function areOnTwoBranches(a: SimulatedNode, b: SimulatedNode): boolean {
  const height = Math.min(a.core.height, b.core.height);
  const [one, other] = [a, b].map(({ archive }) => archive.certificates(height)[0]?.checkpoint.id);
  return one !== other;
}
