/**
 * The manifest describes your system to Gameday. Go through the comments marked "Decide", and delete what your system
 * does not have.
 */
import type { SystemManifest } from 'gameday';

// #region command
/** Decide: how one node is started. The command runs in this folder. */
const start: SystemManifest['start'] = (node, plan) => {
  /** The address at which this node reaches a peer: the peer's port, or a proxy if the scenario has network faults. */
  const address = (peer: typeof node) => {
    const link = plan.links?.find(({ from, to }) => from === node.index && to === peer.index);
    return link ? `http://${link.host}:${link.port}` : `http://${peer.host}:${peer.ports.http}`;
  };
  return {
    command: 'node',
    arguments: ['server.mjs'],
    environment: {
      /** The address to listen on. In a network namespace it is not 127.0.0.1. */
      HOST: node.host,
      PORT: String(node.ports.http),
      /** The addresses of all nodes, in the order of their indices. */
      NODES: plan.nodes.map(address).join(','),
      /** The index of this node in NODES, from 0. */
      NODE_INDEX: String(node.index),
      /** This node's own data folder. It starts empty and is kept when the node restarts. */
      DATA_DIRECTORY: node.dataDirectory,
    },
  };
};
// #endregion

// #region targets
/**
 * Decide: how a node that Gameday did not start is killed, started, paused and resumed. Gameday refuses a fault whose
 * functions are missing from `elsewhere`.
 */
async function ask(verb: 'kill' | 'start' | 'pause' | 'unpause', index: number): Promise<void> {
  const { promisify } = await import('node:util');
  const { execFile } = await import('node:child_process');
  await promisify(execFile)('docker', [verb, `mysystem-${index}`]);
}
// #endregion

/**
 * Decide: how to read all stored data from one node. After the load, Gameday compares it with the writes that were
 * acknowledged to clients.
 */
async function* readAll(nodeUrl: string, signal: AbortSignal): AsyncGenerator<{ key: string; value: string }> {
  const response = await fetch(`${nodeUrl}/registers`, { signal });
  if (!response.ok) throw new Error(`GET ${nodeUrl}/registers was answered with ${response.status}`);
  for (const [key, value] of Object.entries((await response.json()) as Record<string, string>)) yield { key, value };
}

export default {
  version: 1,
  name: 'mysystem',
  title: 'Mysystem',
  nodes: { default: 3, min: 1, max: 9 },
  // Clients and Prometheus use the first port. Decide: add another one if nodes use a separate port between them.
  ports: [{ name: 'http', first: 8101 }],
  // #region command
  start,
  // #endregion
  // #region targets
  elsewhere: {
    targets: ['http://127.0.0.1:8101', 'http://127.0.0.1:8102', 'http://127.0.0.1:8103'],
    kill: (index) => ask('kill', index),
    start: (index) => ask('start', index),
    pause: (index) => ask('pause', index),
    resume: (index) => ask('unpause', index),
  },
  // #endregion
  // Decide: the paths that Gameday checks with GET; status 200 means yes. Leave out those that your system lacks, and
  // `gameday check` says what is then not measured.
  // - `ready`: can this node serve clients? The load begins, and a fault is over, when all nodes can. If a node only
  //   reports that its process is alive, use `health` instead.
  // - `probe`: does the system as a whole work? A fault is not over before it has succeeded. It is
  //   requested many times a second during a fault, so it must be cheap.
  paths: { ready: '/ready', probe: '/registers' },
  // Decide: the path of a node's metrics, in Prometheus' text format. If there are none, delete this line and the rules
  // that read them.
  metrics: { path: '/metrics' },
  // Decide: the roles that a fault can target, such as `leader: async (nodeUrl) => …`. `any`, `all` and `node:0` always
  // work.
  roles: {},
  // Decide: the faults that the system must survive: `kill`, `pause`, `restart`.
  faults: ['kill', 'pause'],
  // #region command
  // Decide: on Linux, partitions and packet loss only need nodes that listen on HOST. For delays, and for network faults
  // on other machines, uncomment `links`. A run with such faults then puts a proxy between every two nodes, and NODES
  // lists the proxies. Each node must reach its peers only through its own NODES. Nodes must refer to each other by
  // index, since each one has different addresses for its peers.
  // links: { port: 'http' },
  // #endregion
  // Decide: `register` if every node shows a write as soon as it is acknowledged, `replicated` if other nodes may lag.
  checkers: { model: 'register', readAll },
  defaultScenario: 'smoke',
  files: {
    rules: ['rules/mysystem.rules.yml'],
    ruleTests: ['rules/mysystem.test.yml'],
    runbooks: 'runbooks',
    readme: 'README.md',
  },
} satisfies SystemManifest;
