/**
 * The cluster's processes. They share a mount namespace, which a waiting process holds: whatever they mount is gone when the last
 * of them has ended.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { closeSync, globSync, mkdirSync, openSync, readFileSync, rmdirSync, writeFileSync } from 'node:fs';
import { basename } from 'node:path';
import { until } from '../../../basics/until.ts';
import { processesInCgroups } from './cgroups.ts';
import { ClusterError, run } from './command.ts';
import { STATE } from './layout.ts';
import { NETWORK_NAMESPACE, processesInNetwork } from './network.ts';

const FOLDER = `${STATE}/logs`;
const HOLDER = 'namespaces';

/** Written to whatever the configuration says. Folders of the cluster's state are mounted over them. */
const FIXED_FOLDERS = ['/run/containerd', '/var/lib/cni', '/var/lib/kubelet', '/var/log/containers'];
/** The kubelet sets these for the whole machine. Plain files are mounted over them. */
const KERNEL_SETTINGS = [
  'vm/overcommit_memory',
  'vm/panic_on_oom',
  'kernel/panic',
  'kernel/panic_on_oops',
  'kernel/keys/root_maxkeys',
  'kernel/keys/root_maxbytes',
].map((name) => `/proc/sys/${name}`);

export async function createNamespaces(): Promise<void> {
  mkdirSync(FOLDER);
  await detach(HOLDER, ['nsenter', `--net=${NETWORK_NAMESPACE}`, 'unshare', '--mount', 'sleep', 'infinity']);
  await waitFor('the mount namespace', () => readFileSync(`/proc/${pidOf(HOLDER)}/comm`, 'utf8') === 'sleep\n');
  await run(inside(['mount', '--make-rshared', '/']));
  for (const folder of FIXED_FOLDERS) {
    for (const path of [folder, STATE + folder]) mkdirSync(path, { recursive: true });
    await run(inside(['mount', '--bind', STATE + folder, folder]));
  }
  for (const setting of KERNEL_SETTINGS) {
    const copy = `${STATE}/${basename(setting)}.setting`;
    writeFileSync(copy, readFileSync(setting));
    await run(inside(['mount', '--bind', copy, setting]));
  }
  // Services need it. The setting belongs to the network namespace.
  await run(inside(['tee', '/proc/sys/net/ipv4/ip_forward']), { input: '1' });
}

/** The command that runs `command` in the cluster's namespaces. */
export function inside(command: readonly string[]): string[] {
  return ['nsenter', `--target=${pidOf(HOLDER)}`, '--mount', '--net', ...command];
}

/** Starts a server that outlives this process. Of the environment it gets the PATH only: no proxy, no KUBECONFIG. */
export function startDaemon(name: string, command: readonly string[], environment = {}): Promise<void> {
  return detach(name, inside(command), environment);
}

async function detach(name: string, [program = '', ...parameters]: readonly string[], environment = {}): Promise<void> {
  const log = openSync(`${FOLDER}/${name}.log`, 'a');
  const env = { PATH: process.env.PATH, ...environment };
  const child = spawn(program, parameters, { cwd: '/', env, detached: true, stdio: ['ignore', log, log] });
  closeSync(log);
  await once(child, 'spawn');
  writeFileSync(`${FOLDER}/${name}.pid`, String(child.pid));
  child.unref();
}

function pidOf(name: string): number {
  return Number(readFileSync(`${FOLDER}/${name}.pid`, 'utf8'));
}

/** The names of those that were started and run no more. */
export async function endedDaemons(): Promise<string[]> {
  const running = await processesInNetwork();
  return globSync(`${FOLDER}/*.pid`)
    .map((file) => basename(file, '.pid'))
    .filter((name) => !running.includes(pidOf(name)));
}

/** Waits until `look` gives something. Throws a ClusterError after three minutes, and as soon as a server has ended. */
export async function waitFor(what: string, look: () => unknown, signal?: AbortSignal): Promise<void> {
  const deadlineMs = performance.now() + 180_000;
  const isDone = async () => {
    signal?.throwIfAborted();
    if (await look()) return true;
    if (performance.now() > deadlineMs) throw new ClusterError(`${what} is not ready after 3 minutes; see ${FOLDER}`);
    const [ended] = (await endedDaemons()).filter((name) => name !== HOLDER);
    if (!ended) return false;
    const lines = readFileSync(`${FOLDER}/${ended}.log`, 'utf8').trim().split('\n');
    throw new ClusterError(`${ended} has ended:\n${lines.slice(-5).join('\n')}`);
  };
  await until(isDone, { withinMs: Number.POSITIVE_INFINITY, everyMs: 500 });
}

/** Kills the servers and all pods: nothing of theirs is kept, so nothing has to be saved. */
export async function endDaemons(): Promise<void> {
  const areGone = async () => {
    const pids = [...(await processesInNetwork()), ...processesInCgroups()];
    for (const pid of pids) attempt(() => process.kill(pid, 'SIGKILL'));
    return pids.length === 0;
  };
  await until(areGone, { everyMs: 100, what: "the end of the cluster's processes" });
  // Only an empty one goes: another belongs to another program.
  for (const folder of FIXED_FOLDERS) attempt(() => rmdirSync(folder));
}

function attempt(action: () => void): void {
  try {
    action();
  } catch {
    // It has gone already, or is to stay.
  }
}
