// What the commands in this folder share. It is plain JavaScript, so that a Node that is too old can say so.
import { existsSync, readFileSync } from 'node:fs';
import module from 'node:module';
import { dirname, join, sep } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';

const home = dirname(dirname(fileURLToPath(import.meta.url)));
/** True in an installed package. It has no source, or a package manager has copied the source to where Node refuses to run it. */
export const isCompiled = home.split(sep).includes('node_modules') || !existsSync(join(home, 'orchestrator'));
/** The folder with `orchestrator/`, `services/` and the rest. */
export const root = isCompiled ? join(home, 'dist') : home;

/** Exit code of "could not run", as everywhere in Gameday. */
const COULD_NOT_RUN = 4;

/** As in `engines` of package.json. */
const OLDEST_NODE = '26.10';

/** Prints one line and ends with the exit code of "could not run". */
export function refuse(message) {
  process.stderr.write(`${message}\n`);
  process.exit(COULD_NOT_RUN);
}

/** Orders versions by their major and minor numbers. `localeCompare` could, but it first loads the locale's data. */
function rankOf(version) {
  const [major, minor] = version.split('.').map(Number);
  return major * 10_000 + minor;
}

/** Ends with what to do where Gameday does not run at all. */
export function refuseUnsupported() {
  if (process.platform === 'win32') {
    refuse('Gameday does not run on native Windows: install WSL2 (https://aka.ms/wsl) and run it there.');
  }
  if (rankOf(process.versions.node) < rankOf(OLDEST_NODE)) {
    refuse(
      `Gameday needs Node ${OLDEST_NODE} or later, and this is ${process.versions.node}: ` +
        'install a current version from https://nodejs.org.',
    );
  }
}

/** Runs `entry`, a path from the project's root, by importing it. */
export async function runEntry(entry) {
  refuseUnsupported();
  refuseBrokenInstallation();
  if (asksProxyForLoopback(process.env)) restartWithDirectLoopback();
  await importEntry(isCompiled ? entry.replace(/\.ts$/, '.js') : entry);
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
  module.enableCompileCache(join(root, 'node_modules/.cache/node'));
  resolveOwnModulesDirectly();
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

/** Node asks the file system several times for each import, which is a third of the start. Our own modules need none of that. */
function resolveOwnModulesDirectly() {
  const folders = ['orchestrator/', 'checkers/', 'basics/'].map((folder) => pathToFileURL(join(root, folder)).href);
  const [relative, format] = isCompiled ? [/^\.\.?\/.*\.js$/, 'module'] : [/^\.\.?\/.*\.ts$/, 'module-typescript'];
  module.registerHooks({
    resolve(specifier, context, next) {
      const isOwn = relative.test(specifier) && folders.some((folder) => context.parentURL?.startsWith(folder));
      if (!isOwn) return next(specifier, context);
      return { url: new URL(specifier, context.parentURL).href, format, shortCircuit: true };
    },
  });
}

const LOOPBACK = '127.0.0.1,localhost,::1';

/** With NODE_USE_ENV_PROXY, Node asks the proxy for everything that NO_PROXY does not name, the nodes on loopback too. */
function asksProxyForLoopback(env) {
  const usesProxy =
    env.NODE_USE_ENV_PROXY || [env.NODE_OPTIONS, ...process.execArgv].join(' ').includes('--use-env-proxy');
  return Boolean(usesProxy) && !(env.no_proxy || env.NO_PROXY || '').endsWith(LOOPBACK);
}

/** Node reads these variables at its start, so this process replaces itself. */
function restartWithDirectLoopback() {
  const { env, execPath, execArgv, argv } = process;
  const direct = [env.no_proxy || env.NO_PROXY, LOOPBACK].filter(Boolean).join(',');
  process.execve(execPath, [execPath, ...execArgv, ...argv.slice(1)], { ...env, NO_PROXY: direct, no_proxy: direct });
}
