/** The names under which Gameday's own writes go, and the method by which they do. */
import { randomBytes } from 'node:crypto';
import { type ConnectionMethods, PROBE_LOG, PROBE_PREFIX } from '../../../model/bridge.ts';

export interface ProbeNames {
  /** Returns a new key for each probe, because a blocked write may hold the lock of its key, and `write` may be a plain insert. */
  key(): string;
  /** The log or the queue. */
  readonly log: string;
}

export function probeKey(): string {
  return PROBE_PREFIX + randomBytes(8).toString('hex');
}

/** The names where every node holds everything. */
export const PROBE_NAMES: ProbeNames = { key: probeKey, log: PROBE_LOG };

/** Returns the method by which a probe writes. Only a connection behind a router has none. */
export function writeMethod({ calls }: ConnectionMethods): string | undefined {
  return ['write', 'append', 'transaction', 'openAccount'].find((name) => calls.includes(name));
}
