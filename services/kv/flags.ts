import type { ConfigurationSchema } from '../kit/configuration.ts';
import { FAULT_SETTINGS, PORT, PROGRAM_SETTINGS, REQUESTS_MAX, TRACE_SETTINGS } from '../kit/node_settings.ts';
import { PEER_PORT_OFFSET } from './addresses.ts';

/** The flags of `stress_node`, their variables and defaults. */
export const KV_SCHEMA = {
  command: 'stress_node',
  summary: 'one node of the replicated key-value store',
  environmentPrefix: 'STRESS_NODE_',
  required: ['nodeId', 'port'],
  examples: [
    'stress_node --node-id 0 --port 8080 --peers 8081,8082',
    'stress_node --node-id 3 --port 8082 --join 8080,8081     # replaces a node that lost its data',
  ],
  settings: {
    nodeId: {
      type: 'integer',
      minimum: 0,
      maximum: 999_999_999,
      placeholder: 'N',
      description: 'Number of this node; never reuse one in a cluster',
    },
    port: PORT,
    peers: {
      type: 'string',
      minLength: 1,
      placeholder: 'LIST',
      description:
        'Other members at the first start, comma-separated: PORT, HOST:PORT or ID@HOST:PORT/PEERPORT. With plain ports, ids follow their order',
    },
    join: {
      type: 'string',
      minLength: 1,
      placeholder: 'LIST',
      description: 'Join this running cluster (members, comma-separated) instead of --peers',
    },
    dial: {
      type: 'string',
      minLength: 1,
      placeholder: 'LIST',
      description: 'Connect to these members at other addresses, such as a proxy: ID=HOST:PORT, comma-separated',
    },
    host: PROGRAM_SETTINGS.host,
    advertiseHost: {
      type: 'string',
      minLength: 1,
      placeholder: 'HOST',
      description: 'Host at which other members reach this node (default: --host)',
    },
    peerPort: { ...PORT, description: `Port for other members (default: --port + ${PEER_PORT_OFFSET})` },
    dataDir: {
      type: 'string',
      minLength: 1,
      placeholder: 'PATH',
      description: 'Directory for log and snapshots (default: node_<id> in --base-dir)',
    },
    baseDir: {
      type: 'string',
      minLength: 1,
      default: 'data',
      environment: ['STRESS_TEST_DATA'],
      placeholder: 'PATH',
      description: 'Directory for the data of all nodes and their shared certificates',
    },
    logLevel: { ...PROGRAM_SETTINGS.logLevel, environment: ['LOG_LEVEL', 'RUST_LOG'] },
    faults: {
      type: 'boolean',
      default: false,
      description: 'Enable the admin endpoints /_raft/transfer-leadership, /_raft/members and /_gameday/faults',
    },
    adminToken: FAULT_SETTINGS.adminToken,
    tickMs: {
      type: 'integer',
      minimum: 1,
      maximum: 1000,
      default: 20,
      placeholder: 'MS',
      description: 'Length of a tick in milliseconds',
    },
    heartbeatTicks: {
      type: 'integer',
      minimum: 1,
      default: 10,
      placeholder: 'N',
      description: 'Ticks between leader heartbeats',
    },
    electionTicks: {
      type: 'integer',
      minimum: 2,
      default: 30,
      placeholder: 'N',
      description: 'Minimum election timeout in ticks; the maximum is twice as long',
    },
    snapshotEntries: {
      type: 'integer',
      minimum: 1,
      default: 10_000,
      placeholder: 'N',
      description: 'Log entries between two snapshots; more if the state is large',
    },
    keptEntries: {
      type: 'integer',
      minimum: 0,
      default: 5_000,
      placeholder: 'N',
      description: 'Log entries to keep before a snapshot, for followers that lag',
    },
    segmentBytes: {
      type: 'integer',
      minimum: 4096,
      default: 16_777_216,
      placeholder: 'BYTES',
      description: 'Size of each write-ahead log file',
    },
    bodyBytesMax: {
      type: 'integer',
      minimum: 64,
      maximum: 16_777_216,
      default: 1_048_576,
      placeholder: 'BYTES',
      description: 'Maximum size of a request body',
    },
    requestsMax: REQUESTS_MAX,
    shutdownSeconds: { ...PROGRAM_SETTINGS.shutdownSeconds, default: 10 },
    ...TRACE_SETTINGS,
  },
} as const satisfies ConfigurationSchema;
