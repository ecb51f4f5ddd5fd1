import { resolve } from 'node:path';
import { type Environment, invalid, type ParsedConfig, parseConfiguration, type Values } from '../kit/configuration.ts';
import { COUNTER_SCHEMA } from './flags.ts';

type CounterValues = Values<typeof COUNTER_SCHEMA>;

/** The checked configuration of a node. */
export interface CounterConfig extends Omit<CounterValues, 'nats' | 'dataDir' | 'adminToken' | 'faults'> {
  /** `host:port` of each server. */
  readonly servers: readonly string[];
  /** Absolute. */
  readonly dataDirectory: string;
  /** Null: there is no admin endpoint. */
  readonly adminToken: string | null;
}

/** Flags over environment over defaults, checked and completed. */
export function parseCounterConfig(argv: readonly string[], environment: Environment): ParsedConfig<CounterConfig> {
  const parsed = parseConfiguration(COUNTER_SCHEMA, argv, environment);
  if (parsed.kind !== 'values') return parsed;
  const message = mistake(parsed.values);
  if (message !== null) return invalid(message);
  const { nats, dataDir, faults, adminToken, ...others } = parsed.values;
  const config: CounterConfig = {
    ...others,
    servers: nats.split(',').map(addressOf),
    dataDirectory: resolve(dataDir ?? `data/counter_${others.nodeId}`),
    adminToken: faults ? adminToken! : null,
  };
  return { kind: 'config', config };
}

const ADDRESS = /^(nats:\/\/)?[A-Za-z0-9.-]+(:\d{1,5})?$/;

function addressOf(server: string): string {
  return server.trim().replace(/^nats:\/\//, '');
}

/** The first rule that is broken, with its values; null when all hold. */
function mistake(values: CounterValues): string | null {
  const { nats, stream, natsUser, natsPassword, faults, adminToken } = values;
  const server = nats.split(',').find((each) => !ADDRESS.test(each.trim()));
  // The value is not shown: it may contain a password.
  if (server !== undefined)
    return '--nats: requires HOST:PORT, comma-separated; pass the user in --nats-user and the password in $NATS_PASSWORD';
  // It is part of a subject, where a dot, a star and > have a meaning.
  if (!/^[A-Za-z0-9_-]+$/.test(stream)) return `--stream ${JSON.stringify(stream)}: requires letters, digits, - and _`;
  if ((natsUser === undefined) !== (natsPassword === undefined))
    return '--nats-user and --nats-password must be set together: one of them is missing';
  if (faults && adminToken === undefined)
    return '--faults enables the admin endpoint, which requires --admin-token or $GAMEDAY_ADMIN_TOKEN';
  return null;
}
