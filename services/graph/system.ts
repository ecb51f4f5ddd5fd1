import { randomBytes } from 'node:crypto';
import { existsSync, mkdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan, NodeCommand, NodePlace, System } from '../../api/system.ts';
import { programCommand } from '../../basics/program_command.ts';
import { faultsByHttp } from '../kit/admin_routes.ts';
import { derive } from '../kit/derive.ts';
import { commonFields } from '../kit/manifest_fields.ts';
import { nodeCommand } from '../kit/node_command.ts';
import { checkers } from './checked.ts';
import { MISBEHAVIOURS, NODE_FAULT_KINDS } from './faults/fault_set.ts';

/** Flags of Node. */
const SHORT_PAUSES = [
  // Nearly all that a node keeps of a change stays, and V8 copies it twice before it counts as old. With little room for
  // young objects that takes under a millisecond at a time, too little to be worth waking other threads for.
  '--max-semi-space-size=1',
  '--no-parallel-scavenge',
  // The reducer takes a lighter load for idleness, and then stops the node twice to compact its heap.
  '--no-memory-reducer',
  // V8 would start a full collection whenever the heap has grown by a few megabytes, and find little to free.
  '--heap-growing-percent=100',
] as const;

/** The comma-separated URLs at which a node reaches the relays, through a link's proxy if there is one. */
function relaysFor(node: NodePlace, { backing = [], nodes, links }: ClusterPlan): string {
  const urls = backing.map(({ index, host, ports }) => {
    const link = links?.find(({ from, to }) => from === node.index && to === nodes.length + index);
    return `http://${link === undefined ? `${host}:${ports.gun}` : `${link.host}:${link.port}`}/gun`;
  });
  return urls.join(',');
}

/** Returns the token of this cluster's relays. It is made once, and stays the same after restarts. */
function relayToken({ sharedDirectory }: ClusterPlan, bytes: Buffer = randomBytes(24)): string {
  const file = join(sharedDirectory, 'relay-token');
  if (!existsSync(file)) {
    mkdirSync(sharedDirectory, { recursive: true });
    writeFileSync(file, bytes.toString('hex'), { mode: 0o600 });
  }
  return readFileSync(file, 'utf8');
}

function start(node: NodePlace, plan: ClusterPlan): NodeCommand {
  const flags = {
    'node-id': `node-${node.index + 1}`,
    port: node.ports.http!,
    host: node.host,
    peers: relaysFor(node, plan),
    'data-dir': node.dataDirectory,
  };
  return completed(nodeCommand(join(import.meta.dirname, 'main.ts'), flags, plan), plan);
}

function startRelay(relay: NodePlace, plan: ClusterPlan): NodeCommand {
  const flags = { port: relay.ports.gun!, host: relay.host };
  return completed(programCommand(join(import.meta.dirname, 'relay/main.ts'), flags), plan);
}

/** Adds the settings that nodes and relays share. */
function completed(command: NodeCommand, plan: ClusterPlan): NodeCommand {
  return {
    ...command,
    arguments: [...SHORT_PAUSES, ...command.arguments],
    environment: { ...command.environment, GUN_TOKEN: relayToken(plan) },
  };
}

export default {
  version: 1,
  name: 'graph',
  title: 'Graph synchronised through GUN',
  ...commonFields('graph'),
  nodes: { default: 3, min: 1, max: 12 },
  ports: [{ name: 'http', first: 3001 }],
  start,
  share: async (_, plan, secret) => void relayToken(plan, derive(secret, 'relay token', 24)),
  groups: {
    relay: {
      nodes: { default: 1, min: 1, max: 3 },
      ports: [{ name: 'gun', first: 8765 }],
      start: startRelay,
      paths: { ready: '/ready' },
      links: { nodes: 'gun' },
    },
  },
  paths: { ready: '/ready', probe: '/nodes?limit=1' },
  // All nodes are alike.
  roles: {},
  metrics: {
    path: '/metrics',
    // The rules were written for prometheus/prometheus.yml.
    timeoutSeconds: 1,
    // The lag is the number of operations that a node knows of but lacks.
    lag: 'graph_missing_operations{job="graph"}',
  },
  faults: ['kill', 'pause', 'restart'],
  nodeFaults: faultsByHttp(NODE_FAULT_KINDS, MISBEHAVIOURS),
  checkers,
  defaultScenario: 'graph/game-day',
  files: {
    rules: ['alerts/graph.rules.yml'],
    ruleTests: ['alerts/tests/graph.test.yml'],
    scenarios: 'scenarios/graph',
    loadtests: 'loadtests/graph',
    dashboards: ['grafana/dashboards/graph.json'],
    reference: 'services/graph/reference.json',
    readme: 'services/graph/README.md',
  },
} satisfies System;
