/** The cluster's programs, from conda-forge. They are installed once, into Gameday's cache. */
import { existsSync } from 'node:fs';
import { rm, writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { findConda } from '../../../tools/conda.ts';
import { cacheDirectory } from '../../../tools/places.ts';
import { thisMachine } from '../../../tools/surroundings.ts';
import { pathsOf, run } from './command.ts';

const KUBERNETES = '1.34';
const PACKAGES = [
  ...['server', 'node', 'client'].map((part) => `kubernetes-${part}=${KUBERNETES}`),
  'etcd>=3.4.16',
  'coredns>=1.8.4',
];
const PREFIX = join(cacheDirectory(process.env), `test-cluster-${KUBERNETES}`);
const INSTALLED = join(PREFIX, 'installed');

export const program = (name: string) => join(PREFIX, 'bin', name);

export async function installPrograms(signal: AbortSignal): Promise<void> {
  if (existsSync(INSTALLED)) return;
  const client = (await findConda(thisMachine())) ?? (await pathsOf(['micromamba'], signal)).micromamba;
  console.error(`installing Kubernetes ${KUBERNETES} from conda-forge, once`);
  await rm(PREFIX, { recursive: true, force: true });
  await run([client, 'create', '--yes', '--prefix', PREFIX, '--override-channels', '-c', 'conda-forge', ...PACKAGES]);
  await writeFile(INSTALLED, '');
}
