/**
 * Obtains tools that come as npm packages. `tools/<name>/package.json` and its lock file pin them, and npm fetches them with the
 * user's own registry, proxy and certificates. This is plain JavaScript, because a clone needs it to obtain the Node that runs
 * TypeScript.
 */
import { execFile, spawn } from 'node:child_process';
import { mkdir, readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { dirname, join } from 'node:path';
import { createInterface } from 'node:readline';
import { fileURLToPath } from 'node:url';
import { promisify } from 'node:util';
import { fillCache } from './cache.mjs';
import { addLibrary } from './debian_library.mjs';
import { cacheDirectory, cachedNode, pinnedVersion } from './places.mjs';
import { debianPackageOf, explainStartFailure, StartFailure } from './start_failure.mjs';

const HERE = dirname(fileURLToPath(import.meta.url));
const STEP_INTERVAL_MS = 1000;
const THIS_PLATFORM = `${process.platform}-${process.arch}`;
const NPM_FLAGS = [
  '--ignore-scripts',
  '--no-audit',
  '--no-fund',
  '--no-bin-links',
  '--prefer-offline',
  '--loglevel=http',
];

/**
 * By package: leaves in the directory only what this platform needs. The rest is a hundred megabytes and more.
 * @type {Record<string, (directory: string, platform: string) => Promise<void>>}
 */
const KEEP = {
  async node(directory) {
    const modules = join(directory, 'node_modules');
    const [name = ''] = (await readdir(modules)).filter((entry) => entry.startsWith('node-'));
    await rename(join(modules, name, 'bin/node'), join(directory, 'node'));
    await rm(modules, { recursive: true });
  },
  async rocksdb(directory, platform) {
    const binaries = join(directory, 'node_modules/rocksdb-native/prebuilds');
    const others = (await readdir(binaries)).filter((entry) => entry !== platform);
    // The platform has two binaries: one for Node, one for another runtime, Bare.
    for (const entry of [...others, join(platform, 'rocksdb-native.bare')]) {
      await rm(join(binaries, entry), { recursive: true, force: true });
    }
  },
};

/** @type {typeof import('./npm_package.d.mts').obtainNode} */
export async function obtainNode({ environment, signal, onStep }) {
  const version = pinnedVersion('node');
  const isWhole = async (path) => {
    const found = await askVersion(path);
    if (found !== `v${version}`) throw new Error(`${path} is ${found}, expected v${version}`);
    return true;
  };
  const find = async () => {
    const cached = cachedNode(environment);
    return cached && (await isWhole(cached).catch(() => false)) ? cached : undefined;
  };
  const install = async (lock) => {
    await installPackage('node', lock.workDirectory, { environment, signal, onStep });
    await isWhole(join(lock.workDirectory, 'node'));
    await lock.place();
    return join(cacheDirectory(environment), 'node', version, 'node');
  };
  return fillCache({ name: 'node', version, find, install }, environment, signal, (detail) =>
    onStep(`waiting ${detail}`),
  );
}

/** @type {typeof import('./npm_package.d.mts').installPackage} */
export async function installPackage(name, directory, { environment, signal, onStep, platform = THIS_PLATFORM }) {
  await mkdir(directory, { recursive: true });
  const pinned = await copyPin(name, directory, platform);
  const started = Date.now();
  const show = () => onStep(`${pinned} with npm, ${Math.round((Date.now() - started) / 1000)} s`);
  show();
  const timer = setInterval(show, STEP_INTERVAL_MS);
  try {
    await runNpm(directory, { environment, signal, onStep });
  } finally {
    clearInterval(timer);
  }
  await KEEP[name](directory, platform);
  for (const file of ['package.json', 'package-lock.json']) await rm(join(directory, file));
  if (name === 'node') await completeNode(join(directory, 'node'), { environment, signal, onStep });
}

/** Throws a `StartFailure` if this machine cannot start the Node at `path`. */
async function askVersion(path) {
  try {
    return (await promisify(execFile)(path, ['--version'])).stdout.trim();
  } catch (error) {
    const failure = explainStartFailure(path, error);
    if (failure === undefined) throw error;
    // The path is a temporary one.
    failure.message = failure.message.replace(path, `Node ${pinnedVersion('node')}`);
    throw failure;
  }
}

/** From version 25 on, Node needs libatomic, which Debian and Ubuntu install only with a compiler. */
async function completeNode(path, options) {
  try {
    await askVersion(path);
  } catch (failure) {
    const { library, message, remedy } = failure;
    if (debianPackageOf(library) === undefined) throw failure;
    options.onStep(`${library} is not installed, so apt downloads it into Gameday's cache`);
    try {
      await addLibrary(path, library, options);
      await askVersion(path);
    } catch (error) {
      options.signal.throwIfAborted();
      if (error instanceof StartFailure) throw error;
      throw new StartFailure(`${message} and could not be added (${error.message.trim()})`, remedy, library);
    }
  }
}

/**
 * Copies the pinning files, with this platform's package made mandatory and those of other platforms removed, because npm silently
 * skips an optional package that it cannot get. Resolves with that package's name and version.
 */
async function copyPin(name, directory, platform) {
  const read = async (file) => JSON.parse(await readFile(join(HERE, name, file), 'utf8'));
  const { dependencies = {}, optionalDependencies = {} } = await read('package.json');
  const lock = await read('package-lock.json');
  for (const [dependency, version] of Object.entries(optionalDependencies)) {
    const path = `node_modules/${dependency}`;
    const { optional, ...entry } = lock.packages[path];
    delete lock.packages[path];
    if (`${entry.os}-${entry.cpu}` !== platform) continue;
    lock.packages[path] = entry;
    dependencies[dependency] = version;
  }
  const [first] = Object.entries(dependencies);
  if (!first) throw new Error(`npm has no package of ${name} for ${platform}`);
  lock.packages[''] = { dependencies };
  await writeFile(join(directory, 'package.json'), JSON.stringify({ private: true, dependencies }));
  await writeFile(join(directory, 'package-lock.json'), JSON.stringify(lock));
  return first.join(' ');
}

async function runNpm(cwd, { environment, signal, onStep }) {
  signal.throwIfAborted();
  const child = spawn('npm', ['ci', ...NPM_FLAGS], { cwd, env: environment, stdio: ['ignore', 'ignore', 'pipe'] });
  const end = () => child.kill();
  signal.addEventListener('abort', end, { once: true });
  const errors = [];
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
    if (error.code === 'ENOENT') throw new Error('npm is not on the PATH: it comes with Node, https://nodejs.org');
    throw error;
  } finally {
    signal.removeEventListener('abort', end);
  }
}
