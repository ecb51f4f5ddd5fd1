/** `status`: lists the standing clusters and their nodes. */

import type { SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { LEADER, rivalsText } from '../../model/bridge.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { isSharded, rivalsIn, shardRolesText } from '../../model/shards.ts';
import { headedColumns } from '../../print/columns.ts';
import { readStatus, type SystemStatus } from '../../standing/index.ts';
import { systemsSeen } from '../cli/cluster_choice.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, commandFor, note, print, printJson } from '../cli/context.ts';
import { oneSystem } from '../cli/system_choice.ts';
import { replacementHint } from './running.ts';

export async function statusCommand(
  context: Context,
  system: string | undefined,
  flags: { readonly json: boolean },
): Promise<ExitCode> {
  const seen =
    system === undefined ? await askSystems(context, systemsSeen(context)) : [await askSystem(context, system)];
  if (flags.json) printJson(context, { systems: seen.map(({ status }) => status) });
  else for (const each of seen) print(context, table(each));
  return EXIT.pass;
}

interface SeenSystem {
  /** The context in which the system is known. */
  readonly context: Context;
  readonly manifest: SystemManifest;
  readonly status: SystemStatus;
}

/** A system whose manifest cannot be read gets a note, and does not hide the others. */
async function askSystems(context: Context, names: readonly string[]): Promise<SeenSystem[]> {
  const states = await Promise.allSettled(names.map((name) => askSystem(context, name)));
  return states.flatMap((state, index) => {
    if (state.status === 'fulfilled') return [state.value];
    note(context, `${names[index]}: ${messageOf(state.reason)}`);
    return [];
  });
}

async function askSystem(command: Context, word: string): Promise<SeenSystem> {
  const { context, name: system } = await oneSystem(command, word);
  const manifest = await context.systems.manifest(system);
  return { context, manifest, status: await readStatus(standingClusters(context), manifest) };
}

function table({ context, manifest, status }: SeenSystem): string {
  const { system, nodes, backing = [], observers = [], bridge } = status;
  if (nodes.flatMap((node) => [node, ...(node.sidecars ?? [])]).every(({ pid }) => pid === null))
    return `${system} is not running: start it with \`${commandFor(context, 'up', system)}\``;
  const { outColors } = context.terminal;
  const all = [
    ...nodes.flatMap((node) => [
      {
        ...node,
        name: `node ${node.node}`,
        roles: Object.keys(node.shards ?? {}).length > 0 ? [shardRolesText(node.shards!)] : node.roles,
      },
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
  const places = nodes.map(({ shards }) => ({ shards }));
  const { rivals = [], shard } =
    (isSharded(manifest) ? rivalsIn({ nodes: places }, leaders) : { rivals: leaders, shard: undefined }) ?? {};
  if (bridge !== undefined && rivals.length > 1) causes.push(`${rivalsText(rivals, shard)}: writes may be lost`);
  if (bridge?.ready === false)
    causes.push('the nodes cannot be queried without the bridge: stop the cluster, and start it again');
  const states = headedColumns([[system, 'url', 'process', 'state', 'role'], ...rows], outColors, (cell, column) => {
    if (column !== 3) return cell;
    return cell.trim() === 'ready' ? outColors.green(cell) : outColors.yellow(cell);
  });
  const links = observers.flatMap(({ name, link, ready }) => (ready && link ? [`${name}: ${link}`] : []));
  return [states, ...links, ...causes].join('\n');
}
