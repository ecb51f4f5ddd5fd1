/** `up`, `down` and `status`: clusters that stay, without load or verdict. */

import { counted } from '../../../kit/counted.ts';
import { messageOf } from '../../../kit/errors.ts';
import type { SystemManifest } from '../../../kit/system.ts';
import { manifestOfServers } from '../../backends/processes/node.ts';
import { systemTools, toolPaths } from '../../home/manifest/systems.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { hostingMistake, processesOf } from '../../model/hosting.ts';
import { endLeftovers, type Leftover, removeJudgeCopies } from '../../programs/process/leftovers.ts';
import { NodeClient } from '../../run/cluster/node_client.ts';
import { readyTimeoutMs, waitUntilReady } from '../../run/cluster/readiness.ts';
import { isLocked } from '../../run/directory.ts';
import { allClusters, basesSeen, clustersSeen, leftoversOf, leftoversSeen } from '../cli/clusters_seen.ts';
import { type Context, commandFor, note, print, printJson, programName, standingClusters } from '../cli/context.ts';
import { obtainTools } from '../cli/obtain_tools.ts';
import { clusterNamed, manifestHere, oneSystem, systemsSeen } from '../cli/system_choice.ts';
import { columns } from '../cli/terminal.ts';
import { readyText } from '../run/progress.ts';
import { prepareForFaults } from './fault_preparation.ts';
import { cleanUpKilledRuns } from './killed_runs.ts';
import { OBSERVER_TOOLS } from './monitoring/programs.ts';
import { answers, describeObserver, startObservers } from './monitoring/start.ts';

const GRACE_MS = 5000;

export interface UpFlags {
  readonly nodes?: number;
  readonly hostNodes?: number;
  readonly port?: number;
  readonly links: boolean;
  readonly faults: boolean;
  readonly observe?: boolean;
  /** Number of a node. */
  readonly replace?: number;
  readonly system?: string;
}

export async function upCommand(command: Context, word: string | undefined, flags: UpFlags): Promise<ExitCode> {
  const { context, name: system } = await oneSystem(command, oneOf(command, word, flags.system));
  const manifest = await context.systems.manifest(system);
  if (manifest.start === undefined)
    throw new GamedayError(
      'USAGE',
      `the manifest of ${system} has no \`start\`: its nodes can only be started elsewhere`,
    );
  if (flags.replace !== undefined) return replaceNode(context, manifest, flags.replace);
  const nodes = flags.nodes ?? manifest.nodes.default;
  const { min, max } = manifest.nodes;
  if (nodes < min || nodes > max)
    throw new GamedayError('USAGE', `--nodes ${nodes}: ${system} can have ${min} to ${max} nodes`);
  const hostNodes = flags.hostNodes ?? manifest.hosting?.default;
  const size = { nodes, hostNodes };
  const mistake = hostingMistake(size, manifest);
  if (mistake !== undefined) throw new GamedayError('USAGE', `--host-nodes ${hostNodes}: ${mistake}`);
  const prepared = await prepareForFaults(context, manifest, flags);
  const { home, manifestFile } = context.systems;
  context.directories.data.make();
  const tools = await obtainTools(context, [...systemTools(manifest), ...(flags.observe ? OBSERVER_TOOLS : [])]);
  const watching = { root: context.root, home, manifest, tools, signal: context.signals.signal };
  const missing: string[] = [];
  const standing = await standingClusters(context).up({
    home,
    manifest,
    signal: context.signals.signal,
    count: processesOf(size),
    hostNodes,
    manifestFile,
    tools: toolPaths(manifest, tools),
    observe: flags.observe
      ? (nodes, directory, spawn) => startObservers({ ...watching, nodes, directory, spawn })
      : undefined,
    firstPort: flags.port,
    ...prepared,
    onReady: (ready, total) => note(context, readyText(ready, total)),
    onMissing: (node, reason) => missing.push(reason, ...replacementOf(context, manifest, node)),
    commandFor: (name, rest) => commandFor(context, name, system, rest),
  });
  for (const { index, url } of standing.nodes) print(context, `node ${index}  ${url}`);
  for (const { index, url } of standing.backing ?? []) print(context, `${manifest.backing!.name} ${index}  ${url}`);
  for (const observer of standing.observers ?? [])
    print(context, `${observer.name.padEnd(12)}  ${await describeObserver(observer)}`);
  note(context, `stop the cluster with \`${commandFor(context, 'down', system)}\``);
  if (missing.length === 0) return EXIT.pass;
  for (const line of missing) note(context, line);
  return EXIT.couldNotRun;
}

/** What helps a node whose data are damaged. */
function replacementOf(context: Context, { name, rejoin }: SystemManifest, node: number): string[] {
  if (rejoin === undefined) return [];
  return [`if its data are damaged, replace it with \`${commandFor(context, 'up', name, `--replace ${node}`)}\``];
}

/** The cluster must be running: its members take the new node in. */
async function replaceNode(context: Context, manifest: SystemManifest, index: number): Promise<ExitCode> {
  const { name } = manifest;
  const attached = standingClusters(context).attach(manifest, context.systems.home);
  if (attached === undefined)
    throw new GamedayError('USAGE', `${name} is not running: start it with \`${commandFor(context, 'up', name)}\``);
  const node = attached.cluster.nodes[index];
  if (node === undefined) throw new GamedayError('USAGE', `--replace ${index}: ${name} has no node ${index}`);
  if (node.state !== 'stopped') throw new GamedayError('USAGE', `--replace ${index}: node ${index} is running`);
  await node.rejoin();
  // It stays, whatever becomes of this command.
  node.release();
  const { signal } = context.signals;
  await waitUntilReady([node], { signal, readyTimeoutMs: readyTimeoutMs(manifest), onReady: () => undefined });
  print(context, `node ${index} is replaced; the damaged data are beside ${node.place.dataDirectory}`);
  return EXIT.pass;
}

/** A system is an argument or a flag, which means the same. */
function oneOf(context: Context, argument: string | undefined, flag: string | undefined): string {
  const word = argument ?? flag ?? manifestHere(context);
  if (word === undefined || (argument !== undefined && flag !== undefined))
    throw new GamedayError(
      'USAGE',
      `name one system, such as \`${programName(context)} up kv\` or \`${programName(context)} up --system ./my-system/system.ts\``,
    );
  return word;
}

export interface DownFlags {
  readonly system?: string;
  readonly all: boolean;
  readonly deleteData: boolean;
}

export async function downCommand(context: Context, word: string | undefined, flags: DownFlags): Promise<ExitCode> {
  const named = word ?? flags.system ?? (flags.all ? undefined : manifestHere(context));
  if ((named === undefined) === !flags.all) {
    throw new GamedayError(
      'USAGE',
      `name one system, such as \`${programName(context)} down kv\`, or stop everything with \`${programName(context)} down --all\``,
    );
  }
  const search = leftoversSeen(context);
  const cluster = named === undefined ? undefined : await clusterNamed(context, named);
  const wanted = cluster === undefined ? search.leftovers : leftoversOf(cluster);
  for (const { name, pid, runId } of wanted)
    note(context, `stopping ${name} (process ${pid}) of ${runId.replace(/^up-/, '')}`);
  const left = await endLeftovers(wanted, GRACE_MS);
  if (flags.all) {
    for (const { runId, orchestrator } of search.alive) {
      note(
        context,
        `${runId} is still in progress and was not stopped: press Ctrl-C there, or run \`kill ${orchestrator.pid}\``,
      );
    }
    const copies = basesSeen(context).reduce((sum, base) => sum + removeJudgeCopies(base, isLocked), 0);
    if (copies > 0) note(context, `deleted ${copies} temporary ${copies === 1 ? 'copy' : 'copies'} of stored metrics`);
  }
  const { done, failed } = flags.all ? await cleanUpKilledRuns(context) : { done: [], failed: [] };
  for (const line of done) print(context, line);
  for (const line of failed) note(context, line);
  if (left.length > 0) throw new GamedayError('NODE_STUCK', wouldNotEnd(left));
  if (flags.deleteData)
    for (const { name, clusters } of cluster ? [cluster] : allClusters(context)) clusters.deleteData(name);
  if (wanted.length > 0) print(context, `stopped ${counted(wanted.length, 'process', 'processes')}`);
  else if (cluster !== undefined) print(context, notRunning(context, cluster.name));
  else if (done.length + failed.length === 0) print(context, 'nothing was running');
  return failed.length === 0 ? EXIT.pass : EXIT.couldNotRun;
}

/** SIGKILL has been sent: what is left is stuck in the kernel, or belongs to somebody else. */
export function wouldNotEnd(left: readonly Leftover[]): string {
  const names = left.map(({ name, pid }) => `${name} (process ${pid})`).join(', ');
  const pids = left.map(({ pid }) => pid).join(' ');
  return `could not stop ${names}: as their owner or as root, run \`kill -9 ${pids}\``;
}

/** Somebody wants something stopped: it may have another name. */
function notRunning(context: Context, name: string): string {
  const others = clustersSeen(context).filter(
    (other) => other.name !== name && other.clusters.running(other.name).length > 0,
  );
  const hint = others.map((other) => `${other.name} is: stop it with \`${programName(context)} down ${other.name}\``);
  return [`${name} was not running`, ...hint].join('; ');
}

export async function statusCommand(
  context: Context,
  system: string | undefined,
  flags: { readonly json: boolean },
): Promise<ExitCode> {
  const seen = system === undefined ? await statesOf(context, systemsSeen(context)) : [await statusOf(context, system)];
  if (flags.json) printJson(context, { systems: seen.map(({ status }) => status) });
  else for (const each of seen) print(context, table(each));
  return EXIT.pass;
}

interface SystemStatus {
  readonly system: string;
  readonly nodes: readonly NodeStatus[];
  /** Servers that the nodes need; absent when there are none. */
  readonly backing?: readonly ServerStatus[];
  /** What `up --observe` started. */
  readonly observers?: readonly ServerStatus[];
}

interface ServerStatus {
  readonly name: string;
  readonly url: string;
  readonly pid: number | null;
  readonly ready: boolean;
}

interface NodeStatus {
  readonly node: number;
  readonly url: string;
  readonly pid: number | null;
  readonly ready: boolean;
  readonly roles: readonly string[];
  /** Why it does not run, from its log. */
  readonly cause?: string;
}

interface SeenSystem {
  /** In which the system is known. */
  readonly context: Context;
  readonly manifest: SystemManifest;
  readonly status: SystemStatus;
}

/** Of those whose manifests can be read: one that is gone must not hide the others. */
async function statesOf(context: Context, names: readonly string[]): Promise<SeenSystem[]> {
  const states = await Promise.allSettled(names.map((name) => statusOf(context, name)));
  return states.flatMap((state, index) => {
    if (state.status === 'fulfilled') return [state.value];
    note(context, `${names[index]}: ${messageOf(state.reason)}`);
    return [];
  });
}

async function statusOf(command: Context, word: string): Promise<SeenSystem> {
  const { context, name: system } = await oneSystem(command, word);
  const manifest = await context.systems.manifest(system);
  const clusters = standingClusters(context);
  const running = clusters.running(system);
  const nodes = (clusters.read(system)?.nodes ?? []).map(async ({ index, url }): Promise<NodeStatus> => {
    const pid = running.find(({ name }) => name === `node ${index}`)?.pid ?? null;
    if (pid === null) {
      const cause = running.length === 0 ? undefined : clusters.causeOf(system, index);
      return { node: index, url, pid, ready: false, roles: [], cause };
    }
    const client = new NodeClient(manifest, url);
    const ready = await client.isReady();
    const roles = await Promise.all(
      Object.keys(manifest.roles ?? {}).map(async (role) => ((await client.hasRole(role)) ? [role] : [])),
    );
    return { node: index, url, pid, ready, roles: roles.flat() };
  });
  const backing = (clusters.read(system)?.backing ?? []).map(async ({ index, url }): Promise<ServerStatus> => {
    const name = `${manifest.backing!.name} ${index}`;
    const pid = running.find((process) => process.name === name)?.pid ?? null;
    const client = new NodeClient(manifestOfServers(manifest, manifest.backing!), url);
    return { name, url, pid, ready: pid !== null && (await client.isReady()) };
  });
  const observers = clusters.read(system)?.observers?.map(async (observer): Promise<ServerStatus> => {
    const pid = running.find(({ name }) => name === observer.name)?.pid ?? null;
    return { name: observer.name, url: observer.url, pid, ready: pid !== null && (await answers(observer)) };
  });
  const status = {
    system,
    nodes: await Promise.all(nodes),
    observers: observers && (await Promise.all(observers)),
    backing: backing.length === 0 ? undefined : await Promise.all(backing),
  };
  return { context, manifest, status };
}

function table({ context, manifest, status }: SeenSystem): string {
  const { system, nodes, backing = [], observers = [] } = status;
  if (nodes.every(({ pid }) => pid === null))
    return `${system} is not running: start it with \`${commandFor(context, 'up', system)}\``;
  const { outColors } = context.terminal;
  const all = [
    ...nodes.map((node) => ({ ...node, name: `node ${node.node}` })),
    ...[...backing, ...observers].map((it) => ({ ...it, roles: [] })),
  ];
  const rows = all.map(({ name, url, pid, ready, roles }) => [
    name,
    url,
    pid === null ? '–' : String(pid),
    pid === null ? 'gone' : ready ? 'ready' : 'not ready',
    roles.join(', '),
  ]);
  const causes = nodes.flatMap(({ node, cause }) =>
    cause === undefined ? [] : [`node ${node}: ${cause}`, ...replacementOf(context, manifest, node)],
  );
  const states = columns([[system, 'url', 'process', 'state', 'role'], ...rows], (cell, column, row) => {
    if (row === 0) return outColors.dim(cell);
    if (column !== 3) return cell;
    return cell.trim() === 'ready' ? outColors.green(cell) : outColors.yellow(cell);
  });
  return [states, ...causes].join('\n');
}
