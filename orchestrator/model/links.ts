/** Who dials whom in a cluster, by its manifest. */
import type { ClusterPlan, LinkPlan, NodePlace, SystemManifest } from '../../kit/system.ts';

/** From one position in the cluster to another: nodes first, then backing servers. */
export type Link = Pick<LinkPlan, 'from' | 'to'>;

/** A link on which `from` opens the connection. */
export interface DialledLink extends Link {
  /** Where the one at `to` listens for it. */
  readonly address: string;
}

/** One for each ordered pair of which the first dials the second. */
export function dialledLinks(
  { links, backing }: SystemManifest,
  plan: Pick<ClusterPlan, 'nodes' | 'backing'>,
): DialledLink[] {
  const nodes = plan.nodes.map((place, position) => ({ place, position }));
  const servers = (plan.backing ?? []).map((place, index) => ({ place, position: nodes.length + index }));
  return [
    ...between(nodes, nodes, links?.port),
    ...between(nodes, servers, backing?.links?.nodes),
    ...between(servers, servers, backing?.links?.servers),
  ];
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

/** Whether proxies can stand between the parts of the system. */
export function hasLinks({ links, backing }: SystemManifest): boolean {
  return links !== undefined || backing?.links !== undefined;
}
