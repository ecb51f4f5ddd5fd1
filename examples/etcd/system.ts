/** etcd 3.5 to 3.7 as a system under test, talked to through its JSON gateway. */
import { join } from 'node:path';
import type { ClusterPlan, NodeCommand, NodePlace, SystemManifest } from '../../api/system.ts';
import { checkers } from './checked.ts';
import { connect } from './connection.ts';
import { ask, type EtcdStatus } from './gateway.ts';
import { membership, peerUrl } from './membership.ts';

const PARAMETERS = {
  version: '3.7.5',
  // 64 MiB, so that a drill can fill it: https://etcd.io/docs/v3.6/op-guide/maintenance/#space-quota
  quota_backend_bytes: '67108864',
  snapshot_count: 'default',
  backend_batch_interval: 'default',
  backend_batch_limit: 'default',
  log_level: 'warn',
};

/** The kinds of write that a search uses: etcd's Put, a Put in a Txn, and DeleteRange. */
const WRITES = ['write', 'put_in_transaction', 'delete'];

/** The account of the members when Gameday runs as root. */
const USER = 'nobody';

/** Each parameter but `version` is a flag of etcd. */
function flagsOfParameters(plan: ClusterPlan): Readonly<Record<string, string>> {
  const { version, ...settings } = { ...PARAMETERS, ...plan.parameters };
  const given = Object.entries(settings).filter(([, value]) => value !== 'default');
  return Object.fromEntries(given.map(([name, value]) => [name.replaceAll('_', '-'), value]));
}

/** etcd has its defaults except where a flag says otherwise: an election time-out of 1 s, PreVote, CheckQuorum, and fsync. */
function flagsOf(node: NodePlace, plan: ClusterPlan): Readonly<Record<string, string>> {
  const clients = `http://${node.host}:${node.ports.client}`;
  return {
    name: nameOf(node),
    'data-dir': node.dataDirectory,
    'listen-client-urls': clients,
    'advertise-client-urls': clients,
    'listen-peer-urls': `http://${node.host}:${node.ports.peer}`,
    'initial-advertise-peer-urls': peerUrl(node, plan),
    'initial-cluster': plan.nodes.map((member) => `${nameOf(member)}=${peerUrl(member, plan)}`).join(','),
    // A member whose data directory has a log goes on with that, and these say nothing to it.
    'initial-cluster-state': node.joins ? 'existing' : 'new',
    ...flagsOfParameters(plan),
    // With histograms of how long calls take.
    metrics: 'extensive',
  };
}

function nameOf({ index }: NodePlace): string {
  return `etcd-${index}`;
}

function start(node: NodePlace, plan: ClusterPlan): NodeCommand {
  const flags = Object.entries(flagsOf(node, plan)).map(([name, value]) => `--${name}=${value}`);
  if (plan.links === undefined) return { command: 'etcd', arguments: flags, environment: {}, user: USER };
  const routes = plan.links.filter(({ from }) => from === node.index);
  const places = [...plan.nodes, ...(plan.outside ?? [])];
  const peerPort = (to: number) => places.find(({ index }) => index === to)!.ports.peer;
  return {
    command: process.execPath,
    arguments: [
      join(import.meta.dirname, 'member.mjs'),
      ...routes.map(({ to, host, port }) => `--route=${peerPort(to)}=${host}:${port}`),
      '--',
      'etcd',
      ...flags,
    ],
    environment: {},
    user: USER,
  };
}

/** CheckQuorum: a leader that was cut off says so of itself for an election time-out at most. */
async function isLeader(nodeUrl: string): Promise<boolean> {
  const status = await statusOf(nodeUrl).catch(() => null);
  return status !== null && status.leader === status.header.member_id;
}

function statusOf(nodeUrl: string): Promise<EtcdStatus> {
  return ask<EtcdStatus>(nodeUrl, 'maintenance/status', {}, AbortSignal.timeout(1000));
}

/** As `etcdctl move-leader`: the leader hands over to another member. */
async function moveLeader(_: string, nodeUrls: readonly string[]): Promise<void> {
  const members = (await Promise.allSettled(nodeUrls.map(statusOf))).map((answer) =>
    answer.status === 'fulfilled' ? answer.value : null,
  );
  const at = members.findIndex((status) => status !== null && status.leader === status.header.member_id);
  const next = members.find((status, index) => status !== null && index !== at)?.header.member_id;
  if (at < 0 || next === undefined) throw new Error('nobody leads, or there is nobody to hand over to');
  await ask(nodeUrls[at]!, 'maintenance/transfer-leadership', { targetID: next }, AbortSignal.timeout(5000));
}

async function releaseOf(nodeUrl: string): Promise<string> {
  const response = await fetch(`${nodeUrl}/version`, { signal: AbortSignal.timeout(1000) });
  if (!response.ok) throw new Error(`GET ${nodeUrl}/version was answered with ${response.status}`);
  return ((await response.json()) as { readonly etcdserver: string }).etcdserver;
}

export default {
  version: 1,
  name: 'etcd',
  title: 'etcd, a replicated key-value store that is not ours',
  nodes: { default: 3, min: 1, max: 7 },
  ports: [
    { name: 'client', first: 23_790 },
    { name: 'peer', first: 23_800 },
  ],
  parameters: PARAMETERS,
  programs: ({ version }) => [`go:go.etcd.io/etcd/server/v3@v${version}`],
  start,
  connect,
  // The scripts in `loadtests/` talk to the gateway themselves.
  connectFor: 'workloads',
  // `/health` makes a linearizable read. A member whose quota is full still serves reads, so it is ready.
  paths: { ready: '/health?exclude=NOSPACE', probe: '/health' },
  metrics: {
    path: '/metrics',
    job: 'etcd',
    // Maps gRPC calls, including those of the JSON gateway, to the HTTP request metrics of the shared dashboard.
    series: {
      http_requests_total:
        'label_replace(grpc_server_handled_total{grpc_type="unary"}, "status", "$1", "grpc_code", "(.+)")',
      http_request_duration_seconds_bucket: 'grpc_server_handling_seconds_bucket{grpc_type="unary"}',
    },
  },
  roles: { leader: isLeader },
  faults: ['kill', 'pause', 'restart'],
  // Where the machine has no namespaces, and for `stall`, the proxies of `links` take over.
  network: 'isolated',
  links: { port: 'peer' },
  operations: { 'move-leader': moveLeader },
  membership,
  checkers,
  search: ({ version }) => ({
    // The default quota is there for a drill, and a search would fill it. A low snapshot count lets a short trial have snapshots.
    parameters: { quota_backend_bytes: ['2147483648'], snapshot_count: ['default', '100'], log_level: ['info'] },
    mix: {
      register: [...WRITES, 'compare_and_set', 'read', 'get_by_range', 'get_in_transaction'],
      set: WRITES,
    },
    // etcd goes from one minor release to the next, and back only after `etcdctl downgrade`.
    upgrades: version!.startsWith('3.7.') ? [{ from: { version: '3.6.18' } }] : [],
  }),
  release: { of: releaseOf, accepts: '>=3.5.0 <3.8' },
  defaultScenario: 'storm',
  files: {
    rules: ['rules/etcd.rules.yml'],
    ruleTests: ['rules/etcd.test.yml'],
    dashboards: ['dashboards/etcd.json'],
    runbooks: 'runbooks',
    readme: 'README.md',
  },
} satisfies SystemManifest;
