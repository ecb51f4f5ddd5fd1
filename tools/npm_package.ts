/**
 * Obtains native modules from npm. `tools/<name>/package.json` and its lock file pin them, and npm fetches them with the user's own
 * registry, proxy and certificates.
 */
import { spawn } from 'node:child_process';
import { copyFile, glob, mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import type { Environment } from './distribution.ts';

export interface InstallOptions {
  /** npm's own variables, HTTPS_PROXY and PATH count. */
  readonly environment: Environment;
  /** `process.platform`-`process.arch`. */
  readonly platform: string;
  readonly signal: AbortSignal;
  /** How far it is, in words for a person; once a second. */
  readonly onStep: (step: string) => void;
}

const STEP_INTERVAL_MS = 1000;
const PINS = ['package.json', 'package-lock.json'];
const NPM_FLAGS = [
  '--ignore-scripts',
  '--no-audit',
  '--no-fund',
  '--no-bin-links',
  '--prefer-offline',
  '--loglevel=http',
];

/** Fills `directory` with what this platform needs of the packages that `tools/<name>` pins. After an error, the caller removes it. */
export async function installPackage(name: string, directory: string, options: InstallOptions): Promise<void> {
  await mkdir(directory, { recursive: true });
  for (const file of PINS) await copyFile(join(import.meta.dirname, name, file), join(directory, file));
  const started = Date.now();
  const show = () => options.onStep(`with npm, ${Math.round((Date.now() - started) / 1000)} s`);
  show();
  const timer = setInterval(show, STEP_INTERVAL_MS);
  try {
    await runNpm(directory, options);
  } finally {
    clearInterval(timer);
  }
  // The binaries for other platforms, and for the runtime Bare, are a hundred megabytes and more.
  const unused = [`!(${options.platform})`, '*/*.bare'].map((pattern) => `node_modules/*/prebuilds/${pattern}`);
  for (const path of [...PINS, ...(await Array.fromAsync(glob(unused, { cwd: directory })))])
    await rm(join(directory, path), { recursive: true, force: true });
}

async function runNpm(cwd: string, { environment, signal, onStep }: InstallOptions): Promise<void> {
  signal.throwIfAborted();
  const child = spawn('npm', ['ci', ...NPM_FLAGS], { cwd, env: environment, stdio: ['ignore', 'ignore', 'pipe'] });
  const end = () => child.kill();
  signal.addEventListener('abort', end, { once: true });
  const errors: string[] = [];
  createInterface({ input: child.stderr }).on('line', (line) => {
    const text = line.replace(/^npm (error|ERR!|http fetch) ?/, '');
    if (/ attempt \d+ failed with /.test(text)) onStep(`npm is retrying: ${text}`);
    else if (/^npm (error|ERR!)/.test(line)) errors.push(text.trim());
  });
  try {
    const code = await new Promise((resolve, reject) => child.once('error', reject).once('close', resolve));
    signal.throwIfAborted();
    // npm prints its codes first, then the cause, then the stack.
    const cause = errors.find((line) => line && !/^(code|syscall|errno|path|dest|file) /.test(line));
    if (code !== 0) throw new Error(`npm ci failed: ${cause ?? `exit code ${code}`}`);
  } catch (error) {
    if ((error as NodeJS.ErrnoException).code === 'ENOENT')
      throw new Error('npm is not on the PATH: it comes with Node, https://nodejs.org');
    throw error;
  } finally {
    signal.removeEventListener('abort', end);
  }
}
