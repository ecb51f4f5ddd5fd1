/** Asks Git which commit a project is at. */
import { spawnSync } from 'node:child_process';
import { existsSync } from 'node:fs';
import { dirname, join } from 'node:path';
import type { Commit } from '../model/commit.ts';

const TIMEOUT_MS = 2000;

/** Returns undefined outside a repository, before its first commit, and if Git is missing or refuses. */
export function commitOf(folder: string): Commit | undefined {
  if (!isInRepository(folder)) return undefined;
  // A Git hook sets variables that name its own repository.
  const own = Object.entries(process.env).filter(([name]) => !/^GIT_(DIR|WORK_TREE|COMMON_DIR|INDEX_FILE)$/.test(name));
  const options = { cwd: folder, env: Object.fromEntries(own), encoding: 'utf8', timeout: TIMEOUT_MS } as const;
  // Git must neither write its index, which under sudo would then be root's, nor start a program of the repository.
  const git = (...words: string[]) => {
    const { status, stdout } = spawnSync('git', ['--no-optional-locks', '-c', 'core.fsmonitor=', ...words], options);
    return status === 0 ? stdout.trim() : undefined;
  };
  const hash = git('rev-parse', '--verify', 'HEAD');
  if (hash === undefined) return undefined;
  const filters = git('config', '--name-only', '--get-regexp', '^filter\\.')?.split('\n') ?? [];
  const withoutFilters = filters.flatMap((name) => ['-c', `${name}=`]);
  const changes = git(...withoutFilters, 'status', '--porcelain', '--untracked-files=no', '--ignore-submodules=dirty');
  return changes === undefined ? { hash } : { hash, isDirty: changes !== '' };
}

/** On macOS, calling a Git that is not installed opens a dialog. */
function isInRepository(folder: string): boolean {
  return existsSync(join(folder, '.git')) || (folder !== dirname(folder) && isInRepository(dirname(folder)));
}
