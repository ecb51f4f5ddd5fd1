/** `status`: lists the standing clusters and their nodes. */

import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { manifestOfServers } from '../../backends/processes/node.ts';
import { BRIDGE, bridgeUrlOf, LEADER, rivalsText } from '../../model/bridge.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { sidecarName } from '../../model/sidecar_name.ts';
import type { RegisteredProcess } from '../../programs/process/registry.ts';
import { isReady } from '../../programs/process/server.ts';
import { NodeClient } from '../../run/cluster/node_client.ts';
import { systemsSeen } from '../cli/cluster_choice.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, commandFor, note, print, printJson } from '../cli/context.ts';
import { oneSystem } from '../cli/system_choice.ts';
import { columns } from '../cli/terminal.ts';
import { answers } from './monitoring/start.ts';
import { replacementHint } from './running.ts';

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
  /** Present if the manifest has `connect`. */
  readonly bridge?: ServerStatus;
  /** The programs that `up --observe` started. */
  readonly observers?: readonly ServerStatus[];
}

interface ServerStatus {
  readonly name: string;
  readonly url: string;
  /** The page to open, if it is not `url`. */
  readonly link?: string;
  readonly pid: number | null;
  readonly ready: boolean;
}

interface NodeStatus {
  readonly node: number;
  readonly url: string;
  readonly pid: number | null;
  readonly ready: boolean;
  readonly roles: readonly string[];
  /** Why the node has ended, according to its log. */
  readonly cause?: string;
  /** Present if the manifest has `sidecars`. */
  readonly sidecars?: readonly { readonly name: string; readonly pid: number | null }[];
}

interface SeenSystem {
  /** The context in which the system is known. */
  readonly context: Context;
  readonly manifest: SystemManifest;
  readonly status: SystemStatus;
}

/** A system whose manifest cannot be read gets a note, and does not hide the others. */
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
  const { bridgeUrl } = clusters.read(system) ?? {};
  const nodes = (clusters.read(system)?.nodes ?? []).map(async ({ index, url }): Promise<NodeStatus> => {
    const pid = running.find(({ name }) => name === `node ${index}`)?.pid ?? null;
    const sidecars =
      manifest.sidecars &&
      Object.keys(manifest.sidecars).map((name) => ({
        name,
        pid: running.find((process) => process.name === sidecarName(name, `node ${index}`))?.pid ?? null,
      }));
    if (pid === null) {
      const cause = running.length === 0 ? undefined : clusters.causeOf(system, index);
      return { node: index, url, pid, ready: false, roles: [], cause, sidecars };
    }
    const client = new NodeClient(manifest, url, bridgeUrl && bridgeUrlOf(bridgeUrl, index));
    const ready = (sidecars ?? []).every((sidecar) => sidecar.pid !== null) && (await client.isReady());
    const roles = await Promise.all(
      Object.keys(manifest.roles ?? {}).map(async (role) => ((await client.hasRole(role)) ? [role] : [])),
    );
    return { node: index, url, pid, ready, roles: roles.flat(), sidecars };
  });
  const backing = (clusters.read(system)?.backing ?? []).map(async ({ index, url }): Promise<ServerStatus> => {
    const name = `${manifest.backing!.name} ${index}`;
    const pid = running.find((process) => process.name === name)?.pid ?? null;
    const client = new NodeClient(manifestOfServers(manifest, manifest.backing!), url);
    return { name, url, pid, ready: pid !== null && (await client.isReady()) };
  });
  const observers = clusters.read(system)?.observers?.map(async (observer): Promise<ServerStatus> => {
    const pid = running.find(({ name }) => name === observer.name)?.pid ?? null;
    return {
      name: observer.name,
      url: observer.url,
      link: observer.link,
      pid,
      ready: pid !== null && (await answers(observer)),
    };
  });
  const status = {
    system,
    nodes: await Promise.all(nodes),
    bridge: bridgeUrl === undefined ? undefined : await bridgeStatus(bridgeUrl, running),
    observers: observers && (await Promise.all(observers)),
    backing: backing.length === 0 ? undefined : await Promise.all(backing),
  };
  return { context, manifest, status };
}

async function bridgeStatus(url: string, running: readonly RegisteredProcess[]): Promise<ServerStatus> {
  const pid = running.find(({ name }) => name === BRIDGE)?.pid ?? null;
  return { name: BRIDGE, url, pid, ready: pid !== null && (await isReady(`${url}/state`)) };
}

function table({ context, manifest, status }: SeenSystem): string {
  const { system, nodes, backing = [], observers = [], bridge } = status;
  if (nodes.flatMap((node) => [node, ...(node.sidecars ?? [])]).every(({ pid }) => pid === null))
    return `${system} is not running: start it with \`${commandFor(context, 'up', system)}\``;
  const { outColors } = context.terminal;
  const all = [
    ...nodes.flatMap((node) => [
      { ...node, name: `node ${node.node}` },
      ...(node.sidecars ?? []).map(({ name, pid }) => ({ name: `  ${name}`, url: '', pid, ready: true, roles: [] })),
    ]),
    ...[...backing, ...(bridge ? [bridge] : []), ...observers].map((it) => ({ ...it, roles: [] })),
  ];
  const rows = all.map(({ name, url, pid, ready, roles }) => [
    name,
    url,
    pid === null ? '–' : String(pid),
    pid === null ? 'gone' : ready ? 'ready' : 'not ready',
    roles.join(', '),
  ]);
  const causes = nodes.flatMap(({ node, cause }) =>
    cause === undefined ? [] : [`node ${node}: ${cause}`, ...replacementHint(context, manifest, node)],
  );
  const leaders = nodes.filter(({ roles }) => roles.includes(LEADER)).map(({ node }) => node);
  if (bridge !== undefined && leaders.length > 1) causes.push(`${rivalsText(leaders)}: writes may be lost`);
  if (bridge?.ready === false)
    causes.push('the nodes cannot be asked without the bridge: stop the cluster, and start it again');
  const states = columns([[system, 'url', 'process', 'state', 'role'], ...rows], (cell, column, row) => {
    if (row === 0) return outColors.dim(cell);
    if (column !== 3) return cell;
    return cell.trim() === 'ready' ? outColors.green(cell) : outColors.yellow(cell);
  });
  const links = observers.flatMap(({ name, link, ready }) => (ready && link ? [`${name}: ${link}`] : []));
  return [states, ...links, ...causes].join('\n');
}
