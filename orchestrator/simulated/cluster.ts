/** The simulator as a place where nodes run. */
import { createMetrics, type Metrics } from '../../kit/metrics.ts';
import type { FaultKind, NodeFaultSet, NodePlace, SystemCheckers, SystemManifest } from '../../kit/system.ts';
import type { Machines } from '../../simulator/cluster/machines.ts';
import type { ModelProcess } from '../../simulator/cluster/types.ts';
import type { Cluster, ClusterNode, NodeState } from '../cluster/types.ts';
import { createFaults } from '../faults/kinds.ts';
import { struckLinks } from '../faults/struck_links.ts';
import type { Fault, Faults } from '../faults/types.ts';
import type { Link } from '../links.ts';
import type { FaultParameters } from '../model/scenario.ts';

export const SIMULATED_FAULTS: readonly FaultKind[] = [
  ...(['kill', 'pause', 'restart', 'partition', 'latency'] as const),
  ...(['message_loss', 'message_duplication', 'message_reordering', 'misbehave'] as const),
];

const NOT_SIMULATED = 'the simulator cannot do this';

export class SimulatedCluster implements Cluster {
  readonly nodes: readonly SimulatedNode[];
  readonly all: readonly SimulatedNode[];
  readonly faults: Faults;
  readonly checkers: SystemCheckers;

  constructor(manifest: SystemManifest, machines: Machines, processes: readonly ModelProcess[]) {
    this.nodes = this.all = processes.map((model, index) => new SimulatedNode(manifest.name, index, machines, model));
    this.faults = {
      ...createFaults({ manifest, nodesObey: true, remedy: { links: NOT_SIMULATED, nodes: NOT_SIMULATED } }),
      partition: this.#linkFault('partition', ({ from, to }) => machines.cut(from, to)),
      latency: this.#linkFault('latency', ({ from, to }, { delayMs = 0, jitterMs = 0 }) =>
        machines.delay(from, to, Math.round(1000 * delayMs), Math.round(1000 * jitterMs)),
      ),
    };
    const at = (url: string) => processes[this.nodes.findIndex((node) => node.url === url)]!;
    this.checkers = {
      model: manifest.checkers!.model,
      async *readAll(url) {
        yield* at(url).entries();
      },
      state: async (url) => at(url).state() ?? Promise.reject(new Error('work is still under way')),
    };
  }

  async stop(): Promise<void> {}

  #linkFault(kind: FaultKind, disturb: (link: Link, parameters: FaultParameters) => () => void): Fault {
    const links = this.nodes.flatMap(({ index: from }) =>
      this.nodes.slice(0, from).map(({ index: to }) => ({ from, to })),
    );
    return {
      kind,
      available: () => links.length > 0 || 'one process has no links',
      inject: async (strike) => {
        const heals = struckLinks(strike, links).map((link) => disturb(link, strike.parameters));
        return async () => {
          for (const heal of heals) heal();
        };
      },
    };
  }
}

class SimulatedNode implements ClusterNode {
  readonly index: number;
  readonly name: string;
  readonly url: string;
  readonly place: NodePlace;
  readonly #system: string;
  readonly #machines: Machines;
  readonly #model: ModelProcess;
  #metrics: Metrics | undefined;
  state: NodeState = 'stopped';

  constructor(system: string, index: number, machines: Machines, model: ModelProcess) {
    this.index = index;
    this.name = `node ${index}`;
    this.url = `simulated-${index}`;
    this.place = { index, host: this.url, ports: {}, dataDirectory: '' };
    this.#system = system;
    this.#machines = machines;
    this.#model = model;
  }

  /** Its metrics as text; undefined when it does not answer. */
  async scrape(): Promise<string | undefined> {
    return this.state === 'running' ? (await this.#metrics!.exposition()).body : undefined;
  }

  async isReady(): Promise<boolean> {
    return this.state === 'running' && this.#model.isReady();
  }

  async start(): Promise<void> {
    const info = { system: this.#system, node: String(this.index), version: 'simulated' };
    this.#metrics = createMetrics({ info, runtime: false, exemplars: true });
    this.#machines.start(this.index);
    this.#model.start(this.#metrics);
    this.state = 'running';
  }

  async kill(): Promise<void> {
    this.#machines.stop(this.index);
    this.#model.crash();
    this.state = 'stopped';
  }

  async pause(): Promise<void> {
    this.#machines.pause(this.index);
    this.state = 'paused';
  }

  resume(): void {
    this.#machines.resume(this.index);
    if (this.state === 'paused') this.state = 'running';
  }

  async applyFaults(set: NodeFaultSet): Promise<NodeFaultSet> {
    this.#machines.messageFaults[this.index] = set.messages;
    this.#model.obey(set);
    return set;
  }

  readiness = async () => (await this.isReady()) || 'is not ready';
  serves = this.isReady;
  terminate = this.kill;
  hasRole = async () => false;
  outOfService = async () => {};
  logTail = () => '';
  endsWithin = refuse;
  upgrade = refuse;
  operate = refuse;
  rejoin = refuse;
}

function refuse(): never {
  throw new Error(NOT_SIMULATED);
}
