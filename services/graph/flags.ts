import type { ConfigurationSchema } from '../kit/configuration.ts';
import { FAULT_SETTINGS, PORT, PROGRAM_SETTINGS, REQUESTS_MAX, TRACE_SETTINGS } from '../kit/node_settings.ts';

/** The flags of `graph_node`, their variables and defaults. */
export const NODE_SCHEMA = {
  command: 'graph_node',
  summary: 'one node of a graph that is synchronised through GUN',
  environmentPrefix: 'GRAPH_NODE_',
  required: ['nodeId', 'port'],
  examples: [
    'graph_relay',
    'graph_node --node-id 1 --port 3001',
    'curl -X POST http://127.0.0.1:3001/nodes -H "Content-Type: application/json" -d \'{"type":"agent","properties":{"name":"Ada"}}\'',
  ],
  settings: {
    nodeId: {
      type: 'string',
      minLength: 1,
      maxLength: 64,
      environment: ['NODE_ID'],
      placeholder: 'NAME',
      description: 'Name of this node: letters, digits, - and _; each node of a graph needs its own',
    },
    port: { ...PORT, environment: ['PORT'] },
    peers: {
      type: 'string',
      default: 'http://127.0.0.1:8765/gun',
      environment: ['GUN_PEERS'],
      placeholder: 'URLS',
      description: 'URLs of the relays, comma-separated; the node connects to all of them',
    },
    relayToken: {
      type: 'string',
      minLength: 16,
      secret: true,
      environment: ['GUN_TOKEN'],
      placeholder: 'TOKEN',
      description: 'Token for the relays; use the variable, since anyone can see flags with `ps`',
    },
    dataDir: {
      type: 'string',
      minLength: 1,
      placeholder: 'PATH',
      description: 'Directory for the data (default: data/graph_<id>)',
    },
    elementsMax: {
      type: 'integer',
      minimum: 1,
      default: 1_000_000,
      placeholder: 'N',
      description: 'Maximum number of nodes and edges; any more are refused',
    },
    historyMax: {
      type: 'integer',
      minimum: 0,
      maximum: 1_000_000,
      default: 10_000,
      placeholder: 'N',
      description: 'Number of changes that /history shows',
    },
    retentionSeconds: {
      type: 'integer',
      // Nodes tell each other every second what they have forgotten.
      minimum: 3,
      default: 604_800,
      placeholder: 'S',
      description:
        'Retention period. It must be longer than any outage or clock difference, and the same for all nodes. Deletions are remembered for twice this time; a node that was offline for longer is isolated',
    },
    ...FAULT_SETTINGS,
    requestsMax: REQUESTS_MAX,
    ...PROGRAM_SETTINGS,
    ...TRACE_SETTINGS,
  },
} as const satisfies ConfigurationSchema;

/** The flags of `graph_relay`. */
export const RELAY_SCHEMA = {
  command: 'graph_relay',
  summary: 'relays the messages between the nodes of a graph',
  environmentPrefix: 'GRAPH_RELAY_',
  required: [],
  examples: ['graph_relay', 'GUN_TOKEN=$(openssl rand -hex 16) graph_relay --host 0.0.0.0'],
  settings: {
    port: { ...PORT, default: 8765, environment: ['PORT'], description: 'Port for nodes' },
    token: {
      type: 'string',
      minLength: 16,
      secret: true,
      environment: ['GUN_TOKEN'],
      placeholder: 'TOKEN',
      description: 'Token that nodes need; required unless only this machine can connect',
    },
    messageBytesMax: {
      type: 'integer',
      minimum: 524_288,
      maximum: 67_108_864,
      default: 1_048_576,
      placeholder: 'N',
      description: 'Maximum size of a message; a connection that sends a larger one is closed',
    },
    messagesPerSecond: {
      type: 'integer',
      minimum: 1,
      default: 5000,
      placeholder: 'N',
      description: 'Maximum number of messages per second from one node; any more wait at the node',
    },
    connectionsMax: {
      type: 'integer',
      minimum: 1,
      default: 64,
      placeholder: 'N',
      description: 'Maximum number of connected nodes; each can have 16 MiB waiting',
    },
    ...PROGRAM_SETTINGS,
  },
} as const satisfies ConfigurationSchema;
