/** The data directory of `bombarder`: `cluster.json` holds the first port, and a node's lock file says which process is that node. */
import { createHash } from 'node:crypto';
import { closeSync, existsSync, openSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { tryLock } from 'fs-native-extensions';
import { jsonOrUndefined, textOrEmpty } from '../../../basics/or_undefined.ts';
import { GamedayError, makeFolder, openCluster, type StandingNodes } from '../../../orchestrator/index.ts';
import type { BombarderContext } from './context.ts';
import { NODES } from './flags.ts';

/** Opens the cluster of the data directory. Refuses a `wantedPort` other than the one that the data belong to. */
export async function openOwnCluster(context: BombarderContext, wantedPort?: number): Promise<StandingNodes> {
  const { dataDirectory, systems } = context;
  const stored = storedPort(dataDirectory);
  if (stored !== undefined && wantedPort !== undefined && stored !== wantedPort)
    throw new GamedayError(
      'CLUSTER_OTHER',
      `the data in ${dataDirectory} belongs to nodes on ports ${stored} to ${stored + NODES - 1}: start them with --port ${stored}, ` +
        'or set STRESS_TEST_DATA to another directory',
    );
  const firstPort = wantedPort ?? stored ?? (await systems.manifest('kv')).ports[0]!.first;
  // Another data directory may have the same ports, so the name includes a hash of the path.
  const name = `stress-${firstPort}-${createHash('sha256').update(dataDirectory).digest('hex').slice(0, 8)}`;
  return openCluster(context, { system: 'kv', name, dataDirectory, count: NODES, firstPort, findHolder });
}

export function storePort(dataDirectory: string, firstPort: number): void {
  makeFolder(join(dataDirectory, 'logs'), 'make it writable, or set STRESS_TEST_DATA to another directory');
  writeFileSync(join(dataDirectory, 'cluster.json'), `${JSON.stringify({ version: 1, firstPort })}\n`);
}

function storedPort(dataDirectory: string): number | undefined {
  const file = join(dataDirectory, 'cluster.json');
  if (!existsSync(file)) return undefined;
  const stored = jsonOrUndefined<{ version: number; firstPort: number }>(file);
  if (stored?.version === 1 && Number.isInteger(stored.firstPort)) return stored.firstPort;
  throw new GamedayError('CLUSTER_FILE', `${file} is damaged: delete it and start the cluster again`);
}

/**
 * Returns the id of the process that uses a node's directory, whoever started it. A node writes its id into `LOCK`, and locks that
 * file as long as it lives. The id alone proves nothing, since it may have been reused.
 */
export function findHolder(nodeDirectory: string): number | undefined {
  const file = join(nodeDirectory, 'LOCK');
  const pid = Number(textOrEmpty(file));
  if (!(pid > 0)) return undefined;
  const descriptor = openSync(file, 'r+');
  try {
    return tryLock(descriptor) ? undefined : pid;
  } finally {
    closeSync(descriptor); // This also releases the lock, if `tryLock` took it.
  }
}
