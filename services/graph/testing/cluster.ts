import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { freePorts } from '../../../basics/testing/ports.ts';
import { until } from '../../../basics/until.ts';
import { type Flags, NodeProcess, type Variables } from '../../kit/testing/node_process.ts';
import { GraphClient } from '../client.ts';

const MAIN = join(import.meta.dirname, '../main.ts');
const RELAY = join(import.meta.dirname, '../relay/main.ts');

/** A real `graph_node` with a client of its own. */
export class GraphProcess extends NodeProcess {
  readonly client: GraphClient;

  constructor(flags: Flags, environment: Variables = {}) {
    super(MAIN, flags, environment);
    this.client = new GraphClient(this.url);
  }
}

const ports = await freePorts(40);

/** Relays and nodes of one test file, each on a port of its own; `close` ends them all. */
export class TestCluster {
  readonly directory = mkdtempSync(join(tmpdir(), 'graph-node-'));
  readonly #processes: NodeProcess[] = [];

  /** Not started yet: see `start`. */
  relay(flags: Flags = {}, environment: Variables = {}): NodeProcess {
    const relay = new NodeProcess(RELAY, { port: ports.pop()!, ...flags }, environment);
    this.#processes.push(relay);
    return relay;
  }

  node(name: string, relay: NodeProcess, flags: Flags = {}, environment: Variables = {}): GraphProcess {
    const port = ports.pop()!;
    const own = {
      'node-id': name,
      port,
      peers: relay.url,
      'data-dir': join(this.directory, `${name}-${port}`),
    };
    const node = new GraphProcess({ ...own, ...flags }, environment);
    this.#processes.push(node);
    return node;
  }

  /** Three nodes that are ready and know both relays. */
  async withTwoRelays() {
    const relays = await Promise.all([0, 1].map(() => this.relay().start().ready()));
    const peers = relays.map(({ url }) => url).join(',');
    const nodes = ['p1', 'p2', 'p3'].map((name) => this.node(name, relays[0]!, { peers }).start());
    await Promise.all(nodes.map((node) => node.ready()));
    return { relays, clients: nodes.map(({ client }) => client) };
  }

  async close(): Promise<void> {
    await Promise.all(this.#processes.map((each) => each.kill()));
    rmSync(this.directory, { recursive: true, force: true });
  }
}

/** Resolves when all nodes have the same operations and show the same graph. */
export async function settled(clients: readonly GraphClient[]): Promise<void> {
  const agree = async () => {
    const all = await Promise.all(clients.map((node) => node.status()));
    return new Set(all.map(({ operations, stateHash }) => operations.digest + stateHash)).size === 1;
  };
  await until(agree, { everyMs: 50, what: 'one state at all nodes' });
}
