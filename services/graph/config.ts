import { resolve } from 'node:path';
import { type Environment, invalid, type ParsedConfig, parseConfiguration, type Values } from '../kit/configuration.ts';
import { NODE_SCHEMA, RELAY_SCHEMA } from './flags.ts';

type NodeValues = Values<typeof NODE_SCHEMA>;
type RelayValues = Values<typeof RELAY_SCHEMA>;

/** Everything a node needs to know, checked. */
export interface GraphConfig extends Omit<NodeValues, 'peers' | 'relayToken' | 'dataDir' | 'adminToken' | 'faults'> {
  /** URLs of relays. */
  readonly relays: readonly string[];
  /** Null: the relays ask for none. */
  readonly relayToken: string | null;
  /** Absolute. */
  readonly dataDirectory: string;
  /** Null: there is no admin endpoint. */
  readonly adminToken: string | null;
}

export interface RelayConfig extends Omit<RelayValues, 'token'> {
  /** Null: every connection is accepted. */
  readonly token: string | null;
}

/** Flags over environment over defaults, checked and completed. */
export function parseGraphConfig(argv: readonly string[], environment: Environment): ParsedConfig<GraphConfig> {
  const parsed = parseConfiguration(NODE_SCHEMA, argv, environment);
  if (parsed.kind !== 'values') return parsed;
  const { peers, relayToken, dataDir, adminToken, faults, ...others } = parsed.values;
  const { nodeId } = others;
  const relays = peers.split(',').map((url) => url.trim());
  const wrong = relays.find((url) => !isRelayUrl(url));
  if (!/^[A-Za-z0-9_-]+$/.test(nodeId))
    return invalid(`--node-id ${JSON.stringify(nodeId)}: requires letters, digits, - and _`);
  // The value is not shown: it may contain a password.
  if (wrong !== undefined)
    return invalid(
      '--peers: requires URLs like http://127.0.0.1:8765/gun, separated by commas, without user or password',
    );
  if (faults && adminToken === undefined)
    return invalid('--faults enables the admin endpoint, which requires --admin-token or $GAMEDAY_ADMIN_TOKEN');
  const config: GraphConfig = {
    ...others,
    relays,
    relayToken: relayToken ?? null,
    dataDirectory: resolve(dataDir ?? `data/graph_${nodeId}`),
    adminToken: faults ? adminToken! : null,
  };
  return { kind: 'config', config };
}

export function parseRelayConfig(argv: readonly string[], environment: Environment): ParsedConfig<RelayConfig> {
  const parsed = parseConfiguration(RELAY_SCHEMA, argv, environment);
  if (parsed.kind !== 'values') return parsed;
  const { token, ...others } = parsed.values;
  if (token === undefined && !isLoopback(others.host))
    return invalid(
      `--host ${others.host} accepts connections from other machines: requires --token or $GUN_TOKEN, the same on every node`,
    );
  return { kind: 'config', config: { ...others, token: token ?? null } };
}

function isLoopback(host: string): boolean {
  return host === 'localhost' || host === '::1' || /^127\.\d{1,3}\.\d{1,3}\.\d{1,3}$/.test(host);
}

function isRelayUrl(text: string): boolean {
  const url = URL.parse(text);
  return url !== null && /^(https?|wss?):$/.test(url.protocol) && url.username === '' && url.password === '';
}
