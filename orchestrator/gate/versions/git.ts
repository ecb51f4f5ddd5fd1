/** Runs git for the gate. */

import { execFile } from 'node:child_process';
import { mkdtempSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { tidyAway } from '../../files/housekeeping.ts';
import { GamedayError } from '../../model/error.ts';

/** Unsets the variables that git sets for its hooks: they would point a checkout's git to the wrong repository. */
export const WITHOUT_HOOK_VARIABLES = Object.fromEntries(
  ['DIR', 'WORK_TREE', 'COMMON_DIR', 'PREFIX', 'INDEX_FILE'].map((name) => [`GIT_${name}`, undefined]),
);

export interface GitOptions {
  /** An index file in place of the repository's own. */
  readonly index?: string;
  readonly signal?: AbortSignal;
}

/** Returns git's standard output. Throws GATE_FAILED with git's message. */
export async function git(cwd: string, words: readonly string[], { index, signal }: GitOptions = {}): Promise<string> {
  const env = { ...process.env, ...WITHOUT_HOOK_VARIABLES, GIT_INDEX_FILE: index, GIT_TERMINAL_PROMPT: '0' };
  try {
    return (await promisify(execFile)('git', words, { cwd, env, signal, maxBuffer: 2 ** 28 })).stdout.trimEnd();
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string };
    throw new GamedayError('GATE_FAILED', stderr?.trim() || message);
  }
}

/** Runs git, and returns undefined if it fails. */
export function tryGit(cwd: string, words: readonly string[]): Promise<string | undefined> {
  return git(cwd, words).catch(() => undefined);
}

/** Splits git's output into lines, or at the zero bytes of `-z`. */
export function splitOutput(output: string | undefined, separator: '\n' | '\0'): string[] {
  return (output ?? '').split(separator).filter((entry) => entry !== '');
}

export async function withIndex<T>(work: (index: string) => Promise<T>): Promise<T> {
  const folder = mkdtempSync(join(tmpdir(), 'gameday-index-'));
  try {
    return await work(join(folder, 'index'));
  } finally {
    tidyAway(folder);
  }
}

/** Returns the commits of a tree's submodules, by their paths. */
export async function listSubmodules(cwd: string, tree: string): Promise<Map<string, string>> {
  const entries = splitOutput(await git(cwd, ['ls-tree', '-r', '-z', tree]), '\0');
  const links = entries.map((entry) => /^160000 commit (\w+)\t(.*)$/s.exec(entry)).filter((link) => link !== null);
  return new Map(links.map(([, commit, path]) => [path!, commit!]));
}
