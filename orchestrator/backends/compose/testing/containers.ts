/** Real containers without a registry: their image is empty, and they run this machine's Node. */
import { execFileSync, spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';

/** The mounts that give a container `/node` and the programs in `/usr`. */
export const SYSTEM_MOUNTS = [
  ...['/usr', '/lib', '/lib64'].filter((folder) => existsSync(folder)).map((folder) => `${folder}:${folder}:ro`),
  `${process.execPath}:/node:ro`,
];

export function works(...words: string[]): boolean {
  return spawnSync('docker', words, { env: process.env }).status === 0;
}

export function docker(words: readonly string[], input?: Buffer): string {
  return execFileSync('docker', words, { env: process.env, input, encoding: 'utf8', stdio: 'pipe' });
}

export function importEmptyImage(name: string): void {
  // Two blocks of zeros are an empty archive.
  docker(['import', '-', name], Buffer.alloc(1024));
}
