import { join } from 'node:path';
import {
  type ClusterPlan,
  type LinkPlan,
  NODE_FAULTS,
  type NodeCommand,
  type NodePlace,
  type SystemManifest,
} from '../../api/system.ts';
import { faultsByHttp } from '../kit/admin_routes.ts';
import { commonFields } from '../kit/manifest_fields.ts';
import { nodeCommand } from '../kit/node_command.ts';
import type { NodeStatus, RaftHealth } from './api.ts';
import { checkers } from './checked.ts';
import { MISBEHAVIOURS } from './faults/fault_set.ts';
import { storedNodeId } from './storage/identity.ts';

/** Returns all nodes, also one that is being replaced. */
function placesOf({ nodes, outside = [] }: ClusterPlan): NodePlace[] {
  return [...nodes, ...outside].sort((a, b) => a.index - b.index);
}

/** Returns `ID@HOST:PORT/PEERPORT,…`. */
function memberList(places: readonly NodePlace[]): string {
  return places.map(({ index, host, ports }) => `${index}@${host}:${ports.http}/${ports.peer}`).join(',');
}

/** A node keeps the id that its data have. A new id is the node's index, plus the cluster's size for each replacement. */
function idOf({ index, generation = 0, dataDirectory }: NodePlace, plan: ClusterPlan): number {
  return storedNodeId(dataDirectory) ?? index + generation * placesOf(plan).length;
}

/** A node that has taken the place of another asks the others to let it join. */
function start(node: NodePlace, plan: ClusterPlan): NodeCommand {
  const places = placesOf(plan);
  const others = places.filter(({ index }) => index !== node.index);
  const links = plan.links?.filter(({ from }) => from === node.index) ?? [];
  const id = idOf(node, plan);
  const flags = {
    'node-id': id,
    port: node.ports.http!,
    'peer-port': node.ports.peer!,
    host: node.host,
    ...(id === node.index ? { peers: memberList(places) } : { join: memberList(others) }),
    'data-dir': node.dataDirectory,
    'base-dir': plan.sharedDirectory,
    ...(links.length === 0 ? {} : { dial: links.flatMap((link) => proxyAddresses(link, places.length)).join(',') }),
  };
  return command(flags, plan);
}

/** How often a node can be replaced and still be reached through the proxies. */
const LIVES_MAX = 8;

/** Maps each id that a link's target may have to its proxy. */
function proxyAddresses({ to, host, port }: LinkPlan, count: number): string[] {
  return Array.from({ length: LIVES_MAX }, (_, life) => `${to + life * count}=${host}:${port}`);
}

/**
 * Node and its allocator are set for a process that holds little and writes much: a quarter of the default room for young objects, one arena
 * for all threads, large blocks given back as soon as they are free. No full collections at idle: each costs as much as half a minute of
 * heartbeats, and frees a few megabytes.
 */
function command(flags: Readonly<Record<string, string | number>>, plan: ClusterPlan): NodeCommand {
  const node = nodeCommand(join(import.meta.dirname, 'main.ts'), flags, plan);
  return {
    ...node,
    arguments: ['--max-semi-space-size=4', '--no-memory-reducer', ...node.arguments],
    environment: { ...node.environment, MALLOC_ARENA_MAX: '1', MALLOC_MMAP_THRESHOLD_: '131072' },
  };
}

async function share(_: NodePlace, { sharedDirectory }: ClusterPlan, secret: string): Promise<void> {
  // The library for certificates is slow to load.
  const { deriveAuthority } = await import('../kit/certificates.ts');
  await deriveAuthority(join(sharedDirectory, 'ca'), secret);
}

const RESYNC_MS_MAX = 5000;

async function isLeader(nodeUrl: string): Promise<boolean> {
  const response = await fetch(`${nodeUrl}/_raft/health`, { signal: AbortSignal.timeout(1000) }).catch(() => null);
  if (!response?.ok) return false;
  const health = (await response.json()) as RaftHealth;
  // A leader that was cut off still calls itself leader, so CheckQuorum must confirm it.
  return health.role === 'leader' && health.has_quorum;
}

/** All others are asked, since one of them may be cut off. */
async function isMember(node: NodePlace, plan: ClusterPlan, others: readonly NodePlace[]): Promise<boolean> {
  const id = idOf(node, plan);
  const listsIt = async ({ host, ports }: NodePlace) => {
    const response = await fetch(`http://${host}:${ports.http}/status`, { signal: AbortSignal.timeout(1000) });
    const { members } = (await response.json()) as NodeStatus;
    return members.some(({ node_id, kind }) => node_id === id && kind === 'voter');
  };
  return (await Promise.all(others.map((other) => listsIt(other).catch(() => false)))).includes(true);
}

/** Makes the leader send its snapshot to this node, as `bombarder cluster resync` does. */
async function forceResync(nodeUrl: string, nodeUrls: readonly string[]): Promise<void> {
  const answers = await Promise.all(nodeUrls.map(isLeader));
  const leader = nodeUrls[answers.indexOf(true)];
  if (leader === undefined) throw new Error('there is no leader that could send a snapshot');
  const response = await fetch(`${leader}/_raft/force-resync?target=${new URL(nodeUrl).host}`, {
    method: 'POST',
    signal: AbortSignal.timeout(RESYNC_MS_MAX),
  });
  if (!response.ok) throw new Error(`${leader} refused: ${response.status} ${await response.text()}`);
  await response.body?.cancel();
}

export default {
  version: 1,
  name: 'kv',
  title: 'Raft-replicated key-value store',
  ...commonFields('kv'),
  nodes: { default: 3, min: 1, max: 7 },
  ports: [
    { name: 'http', first: 8080 },
    { name: 'peer', first: 9080 },
  ],
  start,
  share,
  paths: { ready: '/ready', probe: '/api/kv?limit=1' },
  metrics: {
    path: '/metrics',
    // The rules were written for prometheus/prometheus.yml.
    timeoutSeconds: 1,
    // The lag is the number of entries that a follower lacks.
    lag: 'label_replace(max by (job, peer) (raft_follower_lag_entries{job="kv"}), "node", "$1", "peer", "(.*)")',
  },
  roles: { leader: isLeader },
  faults: ['kill', 'pause', 'restart', 'upgrade'],
  links: { port: 'peer' },
  nodeFaults: faultsByHttp(NODE_FAULTS, MISBEHAVIOURS),
  checkers,
  // A new node removes the member whose address it takes. Other changes need the admin token.
  membership: { isMember, faults: ['replace'] },
  operations: { resync: forceResync },
  commands: { bombarder: () => import('./commands/program.ts') },
  watch: async (nodeUrls) => (await import('./commands/watch/watch.ts')).watchStandingCluster(nodeUrls),
  defaultScenario: 'kv/leader-kill',
  files: {
    rules: ['alerts/kv.rules.yml', 'alerts/kv_slo.rules.yml', 'prometheus/recording/kv.rules.yml'],
    ruleTests: [
      'alerts/tests/kv_consensus.test.yml',
      'alerts/tests/kv_slo_days.test.yml',
      'alerts/tests/kv_slo_hours.test.yml',
      'alerts/tests/kv_storage.test.yml',
    ],
    scenarios: 'scenarios/kv',
    loadtests: 'loadtests/kv',
    dashboards: ['grafana/dashboards/kv.json'],
    readme: 'services/kv/README.md',
  },
} satisfies SystemManifest;
