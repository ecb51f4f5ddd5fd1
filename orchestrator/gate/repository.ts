/** What the gate asks of git. It changes neither the files, nor the index, nor any branch. */
import { execFile } from 'node:child_process';
import { cpSync, existsSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { promisify } from 'node:util';
import { GateError } from './errors.ts';

export const EXPECTED = 'perf-regression-expected';

/** Takes away what git tells its hooks, which would lead to the wrong folder. */
export const WITHOUT_HOOK = Object.fromEntries(
  ['DIR', 'WORK_TREE', 'COMMON_DIR', 'PREFIX', 'INDEX_FILE'].map((name) => [`GIT_${name}`, undefined]),
);

export interface Version {
  /** For people. */
  readonly name: string;
  /** Absent with uncommitted changes. */
  readonly commit?: string;
  readonly tree: string;
}

async function git(cwd: string, words: readonly string[], index?: string): Promise<string> {
  const env = { ...process.env, ...WITHOUT_HOOK, GIT_INDEX_FILE: index };
  try {
    return (await promisify(execFile)('git', words, { cwd, env, maxBuffer: 2 ** 28 })).stdout.trimEnd();
  } catch (error) {
    const { stderr, message } = error as Error & { readonly stderr?: string };
    throw new GateError('GATE_FAILED', stderr?.trim() || message);
  }
}

export class Repository {
  readonly root: string;
  /** The path of the home in it. */
  readonly prefix: string;

  private constructor(root: string, prefix: string) {
    this.root = root;
    this.prefix = prefix;
  }

  static async of(home: string): Promise<Repository> {
    const found = await git(home, ['rev-parse', '--show-toplevel', '--show-prefix']).catch(({ message }) => {
      throw new GateError('USAGE', `the gate needs git, and ${home} in a git repository: ${message}`);
    });
    const [root, prefix = ''] = found.split('\n');
    return new Repository(root!, prefix);
  }

  /** Undefined when there is no such commit. */
  async version(ref: string): Promise<Version | undefined> {
    const commit = await git(this.root, ['rev-parse', '--verify', '--end-of-options', `${ref}^{commit}`]).catch(
      () => undefined,
    );
    if (commit === undefined) return undefined;
    const short = commit.slice(0, 7);
    return {
      name: commit.startsWith(ref) ? short : `${ref} (${short})`,
      commit,
      tree: await git(this.root, ['rev-parse', `${commit}^{tree}`]),
    };
  }

  /** The files as they are now, with new ones and without ignored ones. */
  async worktree(): Promise<Version> {
    const real = resolve(this.root, await git(this.root, ['rev-parse', '--git-path', 'index']));
    const tree = await this.#withIndex(async (index) => {
      // It knows the files that are tracked although they are ignored.
      if (existsSync(real)) cpSync(real, index, { preserveTimestamps: true });
      await git(this.root, ['add', '--all'], index);
      return git(this.root, ['write-tree'], index);
    });
    const head = await this.version('HEAD');
    return head?.tree === tree ? head : { name: 'the worktree, with uncommitted changes', tree };
  }

  /** From the home, without ignored ones. */
  async filesOfHome(): Promise<string[]> {
    const names = await git(join(this.root, this.prefix), [
      'ls-files',
      '-z',
      '--cached',
      '--others',
      '--exclude-standard',
    ]);
    return names.split('\0').filter((name) => name !== '');
  }

  /** The last commit that both have; undefined when none is known. */
  commonCommit(one: string, other = 'HEAD'): Promise<string | undefined> {
    return git(this.root, ['merge-base', '--end-of-options', one, other]).catch(() => undefined);
  }

  async changed(base: Version, head: Version): Promise<string[]> {
    const names = await git(this.root, ['diff-tree', '-r', '-z', '--name-only', base.tree, head.tree]);
    return names.split('\0').filter((name) => name !== '');
  }

  /** A commit of the head, and not of the base, that announces a regression. */
  async announcement(base: Version, head: Version): Promise<string | undefined> {
    const range = `${base.commit}..${head.commit ?? 'HEAD'}`;
    return (
      (await git(this.root, [
        'log',
        '-1',
        '--no-show-signature',
        '--format=commit %h',
        `--grep=${EXPECTED}`,
        range,
        '--',
      ])) || undefined
    );
  }

  async isMain({ commit }: Version): Promise<boolean> {
    const tips = await Promise.all(
      ['main', 'master', 'origin/main', 'origin/master', 'origin/HEAD'].map((ref) => this.version(ref)),
    );
    return tips.some((tip) => tip !== undefined && tip.commit === commit);
  }

  async checkOut({ tree }: Version, directory: string): Promise<void> {
    await this.#withIndex(async (index) => {
      await git(this.root, ['read-tree', tree], index);
      await git(this.root, ['checkout-index', '--all', `--prefix=${directory}/`], index);
    });
  }

  async #withIndex<T>(work: (file: string) => Promise<T>): Promise<T> {
    const folder = mkdtempSync(join(tmpdir(), 'gameday-index-'));
    try {
      return await work(join(folder, 'index'));
    } finally {
      rmSync(folder, { recursive: true, force: true });
    }
  }
}
