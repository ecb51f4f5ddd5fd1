/** The manifest: all that Gameday knows of the system. Go through what is marked "Decide", and delete what the system does not have. */
import type { SystemManifest } from 'gameday';

// #region command
/** Decide: how one node is started. It runs in this folder. */
const start: SystemManifest['start'] = (node, plan) => {
  /** Where this node reaches another one: its port, or the proxy that stands before it when a scenario disturbs the network. */
  const address = (peer: typeof node) => {
    const link = plan.links?.find(({ from, to }) => from === node.index && to === peer.index);
    return link ? `http://${link.host}:${link.port}` : `http://${peer.host}:${peer.ports.http}`;
  };
  return {
    command: 'node',
    arguments: ['server.mjs'],
    environment: {
      PORT: String(node.ports.http),
      /** The addresses of all nodes, in the order of their indices. */
      NODES: plan.nodes.map(address).join(','),
      /** Which of them this node is, from 0. */
      NODE_INDEX: String(node.index),
      /** A folder of this node alone. It is empty at first, and stays when the node is started again. */
      DATA_DIRECTORY: node.dataDirectory,
    },
  };
};
// #endregion

// #region targets
/** Decide: how a node that runs elsewhere is killed, started, paused and woken. A fault without its functions is refused. */
async function ask(verb: 'kill' | 'start' | 'pause' | 'unpause', index: number): Promise<void> {
  const { promisify } = await import('node:util');
  const { execFile } = await import('node:child_process');
  await promisify(execFile)('docker', [verb, `mysystem-${index}`]);
}
// #endregion

/** Decide: reads everything that is stored, from one node, after the load. Gameday compares it with what clients were told. */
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
  // Clients and Prometheus use the first port. Decide: add another one if nodes talk to each other on a port of its own.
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
  // Decide: what Gameday asks a node by GET. 200 means yes. Leave out what there is not: `gameday check` says what is then not measured.
  // - `ready`: can this node serve clients? The load begins, and a fault is over, when all nodes can. A node that only tells whether its
  //   process lives has `health` instead.
  // - `probe`: does the system as a whole work? It shows for how long a fault keeps clients from being served. It is asked many times a
  //   second then, so the answer has to be cheap.
  paths: { ready: '/ready', probe: '/registers' },
  // Decide: where a node has its metrics, in Prometheus' text format. Without metrics delete this line, and the rules that read them.
  metrics: { path: '/metrics' },
  // Decide: roles that a fault can strike, such as `leader: async (nodeUrl) => …`. `any`, `all` and `node:0` always work.
  roles: {},
  // Decide: what the system has to survive: `kill`, `pause`, `restart`.
  faults: ['kill', 'pause'],
  // #region command
  // Decide: partitions, delays and other faults of the network. To allow them, uncomment `links`. A run that needs them then puts a proxy
  // between every two nodes, and NODES has the addresses of the proxies. Two things are up to the nodes: they send everything that is for
  // another node to its address in their own NODES, and they tell each other indices, since an address means something else to each.
  // links: { port: 'http' },
  // #endregion
  // Decide: `register` if every node shows a write as soon as it is acknowledged, `replicated` if other nodes may be behind for a while.
  checkers: { model: 'register', readAll },
  defaultScenario: 'smoke',
  files: {
    rules: ['rules/mysystem.rules.yml'],
    ruleTests: ['rules/mysystem.test.yml'],
    runbooks: 'runbooks',
    readme: 'README.md',
  },
} satisfies SystemManifest;
