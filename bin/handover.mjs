// What the commands in this folder share: plain JavaScript that any Node can run. An installed package holds compiled
// JavaScript for every supported Node. A clone holds TypeScript, which only a current Node runs as it stands: there this
// finds the pinned Node, and hands over to it.
import { existsSync, readFileSync, realpathSync } from 'node:fs';
import module from 'node:module';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const home = dirname(dirname(fileURLToPath(import.meta.url)));
/** True in an installed package. It has no source, or a package manager has copied the source to where Node refuses to run it. */
export const isCompiled = home.split(sep).includes('node_modules') || !existsSync(join(home, 'orchestrator'));
/** The folder with `orchestrator/`, `services/` and the rest. */
export const root = isCompiled ? join(home, 'dist') : home;

/** Exit code of "could not run", as everywhere in Gameday. */
export const COULD_NOT_RUN = 4;

/** A clone hands over to another Node, so that any Node 20 will do; the package runs on what `engines` of package.json says. */
const SUPPORTED = { major: 20, minor: isCompiled ? 18 : 0 };
/** What runs the source. The compiled package runs on every supported version. */
const REQUIRED = isCompiled ? SUPPORTED : { major: 26, minor: 10 };

/** Prints one line and ends with the exit code of "could not run". */
export function refuse(message) {
  process.stderr.write(`${message}\n`);
  process.exit(COULD_NOT_RUN);
}

/** Ends with what to do where Gameday does not run at all. */
export function refuseUnsupported(version = process.version) {
  if (process.platform === 'win32') {
    refuse('Gameday does not run on native Windows: install WSL2 (https://aka.ms/wsl) and run it there.');
  }
  if (!isAtLeast(SUPPORTED, version)) {
    refuse(
      `Gameday needs Node ${SUPPORTED.major}.${SUPPORTED.minor} or later, and this is ${version}: ` +
        'install a current version from https://nodejs.org.',
    );
  }
}

/** True for the version that is required and for later ones. */
export function isCurrent(version) {
  return isAtLeast(REQUIRED, version);
}

function isAtLeast(wanted, version) {
  const [major = 0, minor = 0] = version.replace(/^v/, '').split('.').map(Number);
  return major > wanted.major || (major === wanted.major && minor >= wanted.minor);
}

/**
 * Path of the Node that runs the source: `GAMEDAY_NODE`, or the pinned one in the cache of tools. Undefined when that is not there or
 * does not start, as in a cache that was filled on another machine.
 */
export async function sourceNode() {
  const named = process.env.GAMEDAY_NODE;
  const node = named || (await import('../tools/places.mjs')).cachedNode(process.env);
  if (!node) return undefined;
  // Once this process has replaced itself, nothing is left to explain a failure.
  const { spawnSync } = await import('node:child_process');
  const { status, signal, stderr, error } = spawnSync(node, ['--version'], { encoding: 'utf8' });
  if (status === 0) return node;
  if (!named) return undefined;
  const { explainStartFailure } = await import('../tools/start_failure.mjs');
  const failure = explainStartFailure(node, { code: error?.code, signal, stderr });
  if (failure) refuse(`${failure.message}: ${failure.remedy}, or unset GAMEDAY_NODE.`);
  refuse(`cannot start ${node} (${error?.code ?? signal ?? stderr.trim()}): correct or unset GAMEDAY_NODE.`);
}

/** Like `sourceNode`, but obtains the pinned Node when it has to. */
export async function obtainSourceNode() {
  return (await sourceNode()) ?? import('./install.mjs').then(sourceNode);
}

/**
 * Runs `entry` (a path from the project's root; running it is importing it) in a current Node: in this process when it is
 * one, otherwise by starting the same command again in the pinned one. So the command line that `ps` and `pkill -f` see is
 * that of the command in bin/, flags included.
 */
export async function runUnderCurrentNode(entry, version = process.version) {
  refuseUnsupported(version);
  refuseBrokenInstallation();
  if (isCurrent(version)) {
    if (asksProxyForLoopback(process.env)) handOver(process.execPath, [...process.execArgv, ...process.argv.slice(1)]);
    else await importEntry(isCompiled ? entry.replace(/\.ts$/, '.js') : entry);
    return;
  }
  const node = await obtainSourceNode();
  // A Node that hands over to itself would never end.
  if (existsSync(node) && realpathSync(node) === process.execPath) refuseOldNode(node, version);
  handOver(node, [...process.execArgv, ...process.argv.slice(1)]);
}

function refuseOldNode(node, version) {
  refuse(
    `${node} is Node ${version}, too old: GAMEDAY_NODE has to name Node ${REQUIRED.major}.${REQUIRED.minor} or later.`,
  );
}

function refuseBrokenInstallation() {
  if (!existsSync(root))
    refuse(
      'Gameday was installed without its build: run "npm pack --ignore-scripts=false" in a clone of Gameday, ' +
        'and install the file that it writes.',
    );
  // k6, Prometheus and the nodes are other processes, which need real files.
  if (process.versions.pnp && /\.zip\/|\/unplugged\//.test(home))
    refuse(
      'Gameday does not run under Yarn Plug\'n\'Play: run "yarn config set nodeLinker node-modules && yarn install".',
    );
}

/** Installs what a clone needs, if one of its dependencies is missing: `npm install -g .` only links the clone. */
export async function completeClone() {
  if (isCompiled) return;
  const { dependencies = {} } = JSON.parse(readFileSync(join(home, 'package.json'), 'utf8'));
  const isMissing = (name) => !existsSync(join(home, 'node_modules', name));
  if (Object.keys(dependencies).some(isMissing)) await import('./install.mjs');
}

async function importEntry(entry) {
  // Programs need not be stripped of their types and compiled at each start: that is half of the time of a short command.
  module.enableCompileCache?.(join(root, 'node_modules/.cache/node'));
  if (!isCompiled) resolveSourceDirectly();
  try {
    await import(pathToFileURL(join(root, entry)).href);
  } catch (error) {
    // A package that cannot be found, as opposed to a file of the project.
    const isPackage = error?.code === 'ERR_MODULE_NOT_FOUND' && /^Cannot find package/.test(error.message);
    if (!isPackage) throw error;
    const remedy = isCompiled ? 'install Gameday again' : `run "npm ci" in ${root}`;
    refuse(`${error.message.split(' imported from')[0]}: dependencies are missing, ${remedy}.`);
  }
}

/** Node asks the file system several times for each import, which is a third of the start. The source needs none of that. */
function resolveSourceDirectly() {
  const source = pathToFileURL(join(root, 'orchestrator/')).href;
  module.registerHooks?.({
    resolve(specifier, context, next) {
      if (!context.parentURL?.startsWith(source) || !/^\.\.?\/.*\.ts$/.test(specifier)) return next(specifier, context);
      return { url: new URL(specifier, context.parentURL).href, format: 'module-typescript', shortCircuit: true };
    },
  });
}

const LOOPBACK = '127.0.0.1,localhost,::1';

/** With NODE_USE_ENV_PROXY a current Node asks the proxy for everything that NO_PROXY does not name, the nodes on loopback too. */
function withDirectLoopback(env) {
  const direct = [env.no_proxy || env.NO_PROXY, LOOPBACK].filter(Boolean).join(',');
  return { ...env, NO_PROXY: direct, no_proxy: direct };
}

/** Node reads these variables at its start, so only another one can be told otherwise. */
function asksProxyForLoopback(env) {
  const usesProxy =
    env.NODE_USE_ENV_PROXY || [env.NODE_OPTIONS, ...process.execArgv].join(' ').includes('--use-env-proxy');
  return Boolean(usesProxy) && !(env.no_proxy || env.NO_PROXY || '').endsWith(LOOPBACK);
}

/** Becomes `node`, where this Node can replace itself; otherwise starts it and stands in for it until it ends. */
export function handOver(node, parameters) {
  if (typeof process.execve === 'function')
    process.execve(node, [node, ...parameters], withDirectLoopback(process.env));

  // A Node that runs the command itself does not load these.
  const require = module.createRequire(import.meta.url);
  const { spawn } = require('node:child_process');
  const { constants } = require('node:os');
  // By this the orchestrator notices that its launcher was killed, and ends its run.
  const env = { ...withDirectLoopback(process.env), GAMEDAY_LAUNCHER: String(process.pid) };
  const child = spawn(node, parameters, { stdio: 'inherit', env });
  // Out of the way of `pkill -f`, which shall find the real process.
  process.title = 'gameday launcher';
  for (const signal of ['SIGTERM', 'SIGHUP', 'SIGUSR2']) process.on(signal, () => child.kill(signal));
  process.on('SIGINT', () => {
    // Ctrl-C on a terminal reaches the whole foreground group: the child has it already.
    if (!isForeground()) child.kill('SIGINT');
  });
  child.on('error', (error) => refuse(`cannot start ${node}: ${error.message}`));
  child.on('exit', (code, signal) => {
    if (signal) {
      process.removeAllListeners(signal);
      process.kill(process.pid, signal);
      // Should the signal be blocked, the shell's convention says the same.
      setTimeout(() => process.exit(128 + (constants.signals[signal] ?? 0)), 100);
    } else process.exit(code ?? COULD_NOT_RUN);
  });
}

function isForeground() {
  if (!process.stdin.isTTY && !process.stdout.isTTY && !process.stderr.isTTY) return false;
  try {
    // Linux: field 5 is the process group, field 8 the terminal's foreground group, after the name in parentheses.
    const fields = readFileSync('/proc/self/stat', 'utf8').split(') ').at(-1).split(' ');
    return fields[2] === fields[5];
  } catch {
    return true;
  }
}
