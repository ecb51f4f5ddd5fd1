/** A `Cluster` of simulated nodes. */

import type { NodeFaultSet, SystemCheckers, SystemManifest } from '../../api/system.ts';
import { createFaults } from '../../orchestrator/faults/injectors.ts';
import type { Faults } from '../../orchestrator/faults/types.ts';
import { assemble } from '../../orchestrator/members/cluster.ts';
import type { Address, Member } from '../../orchestrator/members/member.ts';
import type { Network } from '../../orchestrator/members/network.ts';
import type { Cluster, ClusterNode, NodeState } from '../../orchestrator/members/types.ts';
import { NODE_GROUP } from '../../orchestrator/model/groups.ts';
import type { Ending } from '../../orchestrator/programs/process/process_tree.ts';
import type { Machines } from '../cluster/machines.ts';
import { START_SPREAD_US } from '../cluster/steady.ts';
import type { ModelProcess } from '../cluster/types.ts';
import type { Page } from './scraper.ts';

const NOT_SIMULATED = 'the simulator cannot do this';

export class SimulatedCluster implements Omit<Cluster, 'watch'> {
  readonly nodes: readonly ClusterNode<SimulatedNode>[];
  readonly all: readonly ClusterNode<SimulatedNode>[];
  readonly network: Network;
  readonly faults: Faults;
  readonly checkers: SystemCheckers;

  /** @param startUs the shortest time that a process takes to start */
  constructor(manifest: SystemManifest, machines: Machines, processes: readonly ModelProcess[], startUs: number) {
    const random = machines.fork('starts');
    const delayUs = () => startUs + random.integer(0, START_SPREAD_US);
    const members = processes.map((model, index) => new SimulatedNode(index, machines, model, delayUs));
    const memberAt = (url: string) => members.find(({ address }) => address.url === url)!;
    const nodeFaults = manifest.nodeFaults && {
      ...manifest.nodeFaults,
      apply: async (url: string, _token: string, set: NodeFaultSet) => memberAt(url).applyFaults(set),
      read: async (url: string) => memberAt(url).faults,
    };
    // The manifest's other functions would send real requests.
    const simulated = { ...manifest, nodeFaults, groups: undefined, roles: undefined, operations: undefined };
    this.nodes = assemble(members, { manifest: simulated, faultToken: '', onUnexpectedExit() {} }).nodes;
    this.all = this.nodes;
    this.network = simulatedNetwork(machines, processes.length);
    const remedy = { links: NOT_SIMULATED, nodes: NOT_SIMULATED };
    this.faults = createFaults({ manifest, cluster: this, hasFaultEndpoints: true, remedy });
    const at = (url: string) => processes[memberAt(url).index]!;
    this.checkers = {
      model: manifest.checkers!.model,
      async *readAll(url) {
        yield* at(url).entries();
      },
      state: async (url) => at(url).state() ?? Promise.reject(new Error('work is still under way')),
    };
  }

  async stop(): Promise<void> {}
}

function simulatedNetwork(machines: Machines, count: number): Network {
  return {
    whyNot: () => (count > 1 ? undefined : 'a single process has no links'),
    async set({ kind, links, parameters: { delayMs = 0, jitterMs = 0 } }) {
      const delay = { delayUs: Math.round(1000 * delayMs), jitterUs: Math.round(1000 * jitterMs) };
      const heals = links.map(({ from, to }) =>
        machines.links.disturb(from, to, kind === 'partition' ? { cuts: 1 } : delay),
      );
      return async () => {
        for (const heal of heals) heal();
        return { reported: 'the simulator applied it to the links' };
      };
    },
  };
}

class SimulatedNode implements Member {
  readonly index: number;
  readonly name: string;
  readonly group = NODE_GROUP;
  readonly address: Address;
  readonly ends = { status: () => undefined, listen() {} };
  readonly #machines: Machines;
  readonly #model: ModelProcess;
  readonly #delayUs: () => number;
  faults: NodeFaultSet = {};
  state: NodeState = 'stopped';

  constructor(index: number, machines: Machines, model: ModelProcess, delayUs: () => number) {
    this.index = index;
    this.name = `node ${index}`;
    const url = `simulated-${index}`;
    this.address = { url, place: { index, host: url, ports: {}, dataDirectory: '' } };
    this.#machines = machines;
    this.#model = model;
    this.#delayUs = delayUs;
  }

  get #answers(): boolean {
    return this.state === 'running' && this.#machines.isUp(this.index);
  }

  scrape(): Page {
    return new Map(Object.entries(this.#answers ? { up: 1, ...this.#model.gauges() } : { up: 0 }));
  }

  async isReady(): Promise<boolean> {
    return this.#answers && this.#model.isReady();
  }

  async start(): Promise<void> {
    this.state = 'running';
    this.#machines.at(this.index, this.#machines.now + this.#delayUs(), () => {
      this.#machines.start(this.index);
      this.#model.start();
      this.#activateFaults();
    });
  }

  async kill(): Promise<void> {
    this.#machines.stop(this.index);
    this.#model.crash();
    this.faults = {};
    this.state = 'stopped';
  }

  async terminate(): Promise<Ending> {
    await this.kill();
    return 'in order';
  }

  async pause(): Promise<void> {
    this.#machines.pause(this.index);
    this.state = 'paused';
  }

  resume(): void {
    this.#machines.resume(this.index);
    if (this.state === 'paused') this.state = 'running';
  }

  applyFaults(set: NodeFaultSet): void {
    this.faults = set;
    if (this.#machines.isUp(this.index)) this.#activateFaults();
  }

  #activateFaults(): void {
    this.#machines.links.messageFaults[this.index] = this.faults.messages;
    this.#model.obey(this.faults);
  }

  readiness = async () => (await this.isReady()) || 'is not ready';
  serves = this.isReady;
  verifyDown = async () => true as const;
}
