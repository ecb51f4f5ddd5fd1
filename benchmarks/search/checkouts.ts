/** The Gamedays that search: this one, and an older one from the history of the clone. */
import { spawnSync } from 'node:child_process';
import { addAbortListener } from 'node:events';
import { existsSync, mkdirSync, renameSync } from 'node:fs';
import { basename, join } from 'node:path';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { GamedayError } from '../../orchestrator/model/error.ts';
import { Child } from '../../orchestrator/programs/process/child.ts';
import type { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';
import { lockCache } from '../../tools/cache.ts';
import { cacheDirectory } from '../../tools/places.ts';

/** The commit of the contender `old`. */
export const OLD_COMMIT = '22576702';
const CACHE_NAME = 'gameday';
const STOP_MS = 500;
const LOG_LINES = 10;

export interface Checkout {
  readonly path: string;
  /** Its commit, with `-dirty` if files were changed. Outside of git, the name of its folder. */
  readonly revision: string;
}

export function checkoutAt(path: string): Checkout {
  const commit = existsSync(join(path, '.git'))
    ? git(path, 'describe', '--always', '--dirty', '--exclude=*')
    : undefined;
  return { path, revision: commit ?? basename(path) };
}

/**
 * Returns the checkout that `--against` names, or else makes that of `OLD_COMMIT` in the tool cache, once.
 * @throws USAGE if there is neither
 */
export async function oldCheckout(context: BenchContext, registry: ProcessRegistry): Promise<Checkout> {
  const { against } = context.settings;
  if (against !== undefined) {
    if (!existsSync(join(against, 'bin/gameday.mjs')))
      throw new GamedayError('USAGE', `--against ${against} is not a Gameday checkout: it has no bin/gameday.mjs`);
    if (!existsSync(join(against, 'node_modules')))
      throw new GamedayError('USAGE', `--against ${against} has no dependencies: run \`npm ci\` there`);
    return checkoutAt(against);
  }
  const path = join(cacheDirectory(process.env), CACHE_NAME, OLD_COMMIT);
  if (!existsSync(path)) await makeCheckout(path, context, registry);
  return { path, revision: OLD_COMMIT };
}

async function makeCheckout(path: string, context: BenchContext, registry: ProcessRegistry): Promise<void> {
  const { root, directory, signal, onProgress } = context;
  if (git(root, 'cat-file', '-e', `${OLD_COMMIT}^{commit}`) === undefined)
    throw new GamedayError(
      'USAGE',
      `the contender "old" is the commit ${OLD_COMMIT}, which git does not find in this clone: ` +
        'run `git fetch --unshallow`, name a checkout of it with --against, or leave it out with --contenders current,random',
    );
  onProgress(`checking out ${OLD_COMMIT} in ${path} (first time only)`);
  const onWait = () => onProgress('waiting for another benchmark to finish the checkout');
  await using lock = await lockCache({ name: CACHE_NAME, version: OLD_COMMIT }, process.env, signal, onWait);
  if (existsSync(path)) return;
  const draft = join(lock.workDirectory, 'checkout');
  const archive = join(directory, 'old.tar');
  mkdirSync(draft);
  await run(['git', 'archive', '--output', archive, OLD_COMMIT], root, context, registry);
  await run(['tar', '-xf', archive], draft, context, registry);
  await run(['npm', 'ci', '--include=dev', '--include=optional', '--ignore-scripts'], draft, context, registry);
  renameSync(draft, path);
}

/** Runs a command to its end, or until the benchmark is interrupted. */
async function run(
  [command, ...words]: readonly [string, ...string[]],
  workingDirectory: string,
  { directory, signal }: BenchContext,
  registry: ProcessRegistry,
): Promise<void> {
  const logFile = join(directory, 'checkout.log');
  const child = await Child.start(
    { name: command, command, arguments: words, environment: {}, workingDirectory, logFile },
    registry,
  );
  using _ = addAbortListener(signal, () => void child.stop(STOP_MS));
  const { code } = await child.exited;
  signal.throwIfAborted();
  if (code !== 0)
    throw new GamedayError(
      'TOOL_UNAVAILABLE',
      `cannot make a checkout of ${OLD_COMMIT}, because ${command} failed:\n${child.logTail(LOG_LINES)}`,
    );
}

/** Returns what git prints, or undefined if it fails or is missing. */
function git(directory: string, ...words: string[]): string | undefined {
  const { status, stdout } = spawnSync('git', words, { cwd: directory, encoding: 'utf8' });
  return status === 0 ? stdout.trim() : undefined;
}
