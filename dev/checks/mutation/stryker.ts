/** Runs Stryker on the code that the safety of QR-Avalanche rests on. It has its own lock file, so `npm ci` does without it. */
import { execFile } from 'node:child_process';
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { availableParallelism, tmpdir } from 'node:os';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { type Mutant, mutantsOf } from './report.ts';

const run = promisify(execFile);
const root = join(import.meta.dirname, '../../..');
const STRYKER = join(import.meta.dirname, 'node_modules/@stryker-mutator/core/bin/stryker.js');
export const CORE = 'services/avalanche/core';

/** Installs Stryker beside this file. */
export async function installStryker(): Promise<void> {
  await run('npm', ['ci', '--ignore-scripts', '--loglevel=error', '--no-audit'], { cwd: import.meta.dirname });
}

/**
 * Runs unit tests against each mutant of some files, in a copy of the core. All paths are below the core.
 * @returns the mutants by file
 */
export async function mutate(files: readonly string[], tests: readonly string[]): Promise<Map<string, Mutant[]>> {
  const copy = await mkdtemp(join(tmpdir(), 'gameday-mutation-'));
  const config = {
    mutate: files.map((file) => `${CORE}/${file}`),
    plugins: [join(import.meta.dirname, 'runner.ts')],
    testRunner: 'in-process',
    unitTests: tests.map((test) => `${CORE}/${test}`),
    inPlace: true,
    disableTypeChecks: false,
    concurrency: Math.ceil(availableParallelism() / 2),
    // A mutant that times out counts as noticed, so a busy machine must not cause that. Stryker ends loops by counting.
    timeoutMS: 120_000,
    reporters: ['json'],
    jsonReporter: { fileName: 'mutants.json' },
  };
  try {
    for (const path of [CORE, 'basics', 'package.json'])
      await cp(join(root, path), join(copy, path), { recursive: true });
    await writeFile(join(copy, 'stryker.config.json'), JSON.stringify(config));
    await run(process.execPath, [STRYKER, 'run'], { cwd: copy }).catch((error) => {
      throw new Error(`Stryker failed:\n${error.stdout}${error.stderr}`);
    });
    const report = JSON.parse(await readFile(join(copy, 'mutants.json'), 'utf8'));
    return new Map(files.map((file) => [file, mutantsOf(report.files[`${CORE}/${file}`])]));
  } finally {
    await rm(copy, { recursive: true, force: true });
  }
}
