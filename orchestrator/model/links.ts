/** Derives from a manifest which members of a cluster connect to which. */
import type { ClusterPlan, LinkPlan, NodePlace, SystemManifest } from '../../api/system.ts';

/** A directed pair of positions in the cluster. Positions number the nodes first, then the backing servers. */
export type Link = Pick<LinkPlan, 'from' | 'to'>;

/** A link on which `from` opens the connection. */
export interface DialledLink extends Link {
  /** The `host:port` on which `to` accepts the connection. */
  readonly address: string;
}

/** Returns a link for each ordered pair in which the first member dials the second. */
export function dialledLinks(
  { links, groups = {} }: SystemManifest,
  plan: Pick<ClusterPlan, 'nodes' | 'backing'>,
): DialledLink[] {
  const nodes = plan.nodes.map((place, position) => ({ place, position }));
  const servers = (plan.backing ?? []).map((place, index) => ({ place, position: nodes.length + index }));
  const toServers = Object.entries(groups).flatMap(([name, group]) => {
    const own = servers.filter(({ place }) => place.group === name);
    return [...between(nodes, own, group.links?.nodes), ...between(own, own, group.links?.servers)];
  });
  return [...between(nodes, nodes, links?.port), ...toServers];
}

interface Placed {
  readonly place: NodePlace;
  readonly position: number;
}

function between(dialling: readonly Placed[], listening: readonly Placed[], port: string | undefined): DialledLink[] {
  if (port === undefined) return [];
  return dialling.flatMap(({ position: from }) =>
    listening
      .filter(({ position }) => position !== from)
      .map(({ position: to, place }) => ({ from, to, address: `${place.host}:${place.ports[port]}` })),
  );
}

/** Whether the manifest declares links on which proxies can be placed. */
export function hasLinks({ links, groups = {} }: SystemManifest): boolean {
  return links !== undefined || Object.values(groups).some((group) => group.links !== undefined);
}
