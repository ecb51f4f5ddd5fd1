/** Asks the processes of a standing cluster how they are. */

import type { SystemManifest } from '../../api/system.ts';
import { NodeClient } from '../members/node_client.ts';
import { BRIDGE, bridgeUrlOf } from '../model/bridge.ts';
import { type Member, manifestOfGroup, membersOf } from '../model/groups.ts';
import { sidecarName } from '../model/members.ts';
import { isSharded, type ShardRoles } from '../model/shards.ts';
import { shardsAtBridge } from '../programs/bridge_api.ts';
import type { RegisteredProcess } from '../programs/process/registry.ts';
import { isReady } from '../programs/process/server.ts';
import type { StandingClusters } from './clusters.ts';
import { observerAnswers } from './monitoring/observers.ts';

export interface SystemStatus {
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
  /** In a system with shards: its role in each shard that it holds. */
  readonly shards?: ShardRoles | undefined;
  /** Why the node has ended, according to its log. */
  readonly cause?: string;
  /** Present if the manifest has `sidecars`. */
  readonly sidecars?: readonly { readonly name: string; readonly pid: number | null }[];
}

export async function readStatus(clusters: StandingClusters, manifest: SystemManifest): Promise<SystemStatus> {
  const { name: system } = manifest;
  const standing = clusters.read(system);
  const running = clusters.running(system);
  const { bridgeUrl } = standing ?? {};
  const members = membersOf(manifest, { count: standing?.nodes.length ?? 0 });
  const clientOf = ({ group, position }: Member, url: string) =>
    new NodeClient(
      manifestOfGroup(manifest, group),
      url,
      group.connect && bridgeUrl && bridgeUrlOf(bridgeUrl, position),
    );
  const nodes = (standing?.nodes ?? []).map(async ({ index, url }): Promise<NodeStatus> => {
    const member = members[index]!;
    const pid = pidOf(`node ${index}`, running);
    const sidecars =
      member.group.sidecars &&
      Object.keys(member.group.sidecars).map((name) => ({
        name,
        pid: pidOf(sidecarName(name, `node ${index}`), running),
      }));
    if (pid === null) {
      const cause = running.length === 0 ? undefined : clusters.exitCause(system, index);
      return { node: index, url, pid, ready: false, roles: [], cause, sidecars };
    }
    const client = clientOf(member, url);
    const ready = (sidecars ?? []).every((sidecar) => sidecar.pid !== null) && (await client.isReady());
    const roles = await Promise.all(
      Object.keys(manifest.roles ?? {}).map(async (role) => ((await client.hasRole(role)) ? [role] : [])),
    );
    const map =
      isSharded(manifest) && ready && bridgeUrl ? await shardsAtBridge(bridgeUrlOf(bridgeUrl, index)) : undefined;
    const shards = map && (map.nodes[index]?.shards ?? {});
    return { node: index, url, pid, ready, roles: roles.flat(), shards, sidecars };
  });
  const servers = members.filter(({ group }) => !group.takesLoad);
  // The manifest may have lost a group since the cluster was started.
  const backing = (standing?.backing ?? [])
    .slice(0, servers.length)
    .map(async ({ url }, place): Promise<ServerStatus> => {
      const server = servers[place]!;
      const pid = pidOf(server.name, running);
      return { name: server.name, url, pid, ready: pid !== null && (await clientOf(server, url).isReady()) };
    });
  const observers = standing?.observers?.map(async (observer): Promise<ServerStatus> => {
    const { name, url, link } = observer;
    const pid = pidOf(name, running);
    return { name, url, link, pid, ready: pid !== null && (await observerAnswers(observer)) };
  });
  return {
    system,
    nodes: await Promise.all(nodes),
    bridge: bridgeUrl === undefined ? undefined : await bridgeStatus(bridgeUrl, running),
    observers: observers && (await Promise.all(observers)),
    backing: backing.length === 0 ? undefined : await Promise.all(backing),
  };
}

function pidOf(name: string, running: readonly RegisteredProcess[]): number | null {
  return running.find((process) => process.name === name)?.pid ?? null;
}

async function bridgeStatus(url: string, running: readonly RegisteredProcess[]): Promise<ServerStatus> {
  const pid = pidOf(BRIDGE, running);
  return { name: BRIDGE, url, pid, ready: pid !== null && (await isReady(`${url}/state`)) };
}
