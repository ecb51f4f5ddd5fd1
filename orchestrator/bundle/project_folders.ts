/** Finds the top of the user's project, and lists its folders. */
import { spawnSync } from 'node:child_process';
import { existsSync, readdirSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { orUndefined } from '../../basics/or_undefined.ts';
import { isSecretFile } from '../../basics/secrets/secret_files.ts';
import { DATA_FOLDER } from '../files/data_directory.ts';

export const SKIPPED_FOLDERS = ['node_modules', '.git', '.venv', '__pycache__', DATA_FOLDER];

/** Returns the top of the repository. Without one, the manifest may be in a folder beside the system's files. */
export function projectTop(home: string): string {
  const parent = dirname(home);
  return nearestWith('.git', home) ?? nearestWith('package.json', parent) ?? parent;
}

/** Returns the nearest folder that has the name in it. It looks upwards to the top of the repository. */
export function nearestWith(name: string, folder: string): string | undefined {
  if (existsSync(join(folder, name))) return folder;
  return existsSync(join(folder, '.git')) || folder === dirname(folder)
    ? undefined
    : nearestWith(name, dirname(folder));
}

/**
 * Lists the files below a folder that Git does not ignore, and those with secrets. Every run waits for this, so it
 * enters no ignored folder, and goes no deeper once it has more than `max`.
 */
export function listFolder(folder: string, max: number): { readonly files: string[]; readonly hasIgnored: boolean } {
  const files: string[] = [];
  let hasIgnored = false;
  let level = ['.'];
  while (level.length > 0 && files.length <= max) {
    const entries = new Map(level.flatMap((parent) => entriesOf(folder, parent)));
    const ignored = ignoredByGit(folder, [...entries.keys()]);
    level = [];
    for (const [name, entry] of entries) {
      const hasSecrets = entry.isDirectory() ? basename(name) === 'secrets' : isSecretFile(join(folder, name));
      if (ignored.has(name) && !hasSecrets) hasIgnored = true;
      else if (entry.isDirectory()) level.push(name);
      else files.push(join(folder, name));
    }
  }
  return { files: files.sort(), hasIgnored };
}

function entriesOf(folder: string, parent: string) {
  const entries = orUndefined(() => readdirSync(join(folder, parent), { withFileTypes: true })) ?? [];
  return entries
    .filter(({ name }) => !SKIPPED_FOLDERS.includes(name))
    .map((entry) => [join(parent, entry.name), entry] as const);
}

/** Outside a repository, and without Git, nothing is ignored. */
function ignoredByGit(folder: string, names: readonly string[]): Set<string> {
  const options = {
    cwd: folder,
    input: names.join('\0'),
    encoding: 'utf8',
    maxBuffer: 2 ** 28,
    timeout: 10_000,
  } as const;
  return new Set(spawnSync('git', ['check-ignore', '-z', '--stdin'], options).stdout?.split('\0'));
}
