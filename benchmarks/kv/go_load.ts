/** One measurement under the load of `benchmarks/kv_client`: Go's HTTP client or fasthttp for the store, and etcd's own library for etcd. */
import { randomBytes } from 'node:crypto';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { type ClientResult, type Load, type LoadResult, type Measured, withUsage } from './load.ts';
import { logTail, type Programs } from './programs.ts';
import type { Side } from './sides.ts';

/** Go compiles before it runs: nothing has to be warmed up but the connections. */
const WARM_UP_SECONDS = 0.5;

export const NO_GO = 'the light client is built with Go, but no recent Go version was found';

export interface GoLoad extends Load {
  /** For the store: all clients share one connection to each node. */
  readonly isPipelined?: boolean;
}

export function measureGoLoad(binary: string, side: Side, load: GoLoad, programs: Programs): Promise<Measured> {
  const run = randomBytes(4).toString('hex');
  const logFile = join(side.directory, `client-${run}.log`);
  const flags = {
    api: load.isPipelined ? 'kv-pipelined' : side.api.name,
    endpoints: side.urls.map((url) => new URL(url).host).join(','),
    operation: load.operation,
    keys: load.keysFile,
    run,
    clients: load.clients,
    duration: `${load.seconds}s`,
    'warm-up': `${WARM_UP_SECONDS}s`,
  };
  const words = Object.entries(flags).flatMap(([name, value]) => [`-${name}`, String(value)]);
  return withUsage(side, programs.signal, async () => {
    await programs.run({ name: 'client', command: binary, arguments: words, environment: {}, logFile });
    const result = parseGoResult(readFileSync(logFile, 'utf8'));
    if (result.failures === 0) return result;
    throw new Error(`${side.name}: ${result.failures} operations failed:\n${logTail(logFile)}`);
  });
}

interface Printed extends Omit<LoadResult, 'dropped' | 'perSecond'> {
  readonly seconds: number;
  readonly warmUpOperations: number;
}

/** @param log whose last line is the client's result */
export function parseGoResult(log: string): ClientResult {
  const { seconds, warmUpOperations, ...result } = JSON.parse(log.trimEnd().split('\n').at(-1)!) as Printed;
  const { operations } = result;
  const share = operations / (operations + warmUpOperations);
  return { ...result, dropped: 0, perSecond: operations / seconds, share };
}
