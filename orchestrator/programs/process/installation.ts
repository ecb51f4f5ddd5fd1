import { basename, dirname, join } from 'node:path';

/** A program in `bin` has its libraries beside that folder. Of a prefix such as `~/.local`, only `lib` is included. */
export function installationOf(folder: string): string[] {
  if (!['bin', 'sbin'].includes(basename(folder))) return [folder];
  const prefix = dirname(folder);
  return [folder, basename(prefix).startsWith('.') ? join(prefix, 'lib') : prefix];
}
