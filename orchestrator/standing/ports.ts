/** The ports of a standing cluster. Unlike those of a run they are fixed, so another process may hold them. */

import type { SystemManifest } from '../../api/system.ts';
import { portOwner } from '../../basics/port_owner.ts';
import { GamedayError } from '../model/error.ts';
import { membersOf } from '../model/groups.ts';
import { isPortFree } from '../programs/process/ports.ts';

/** The ports of one node, by name. */
export type NodePorts = Readonly<Record<string, number>>;

/** Returns the ports of each member, by position: the documented ones, or all shifted so that the first is `firstPort`. */
export function assignPorts(manifest: SystemManifest, count: number, firstPort?: number): NodePorts[] {
  const offset = firstPort === undefined ? 0 : firstPort - manifest.ports[0]!.first;
  const ports = membersOf(manifest, { count }).map(({ group, index }) =>
    Object.fromEntries(group.ports.map(({ name, first }) => [name, first + offset + index])),
  );
  const outside = ports.flatMap((own) => Object.values(own)).find((port) => port < 1 || port > 65_535);
  if (outside !== undefined)
    throw new GamedayError('USAGE', `--port ${firstPort}: a node would get port ${outside}, but ports are 1 to 65535`);
  return ports;
}

/** Returns a sentence for each port that is in use, naming its process. */
export async function describeTakenPorts(
  servers: readonly { readonly name: string; readonly ports: NodePorts }[],
): Promise<string[]> {
  const taken: string[] = [];
  for (const server of servers) {
    for (const [name, port] of Object.entries(server.ports)) {
      if (await isPortFree(port)) continue;
      const holder = portOwner(port);
      const who = holder
        ? `process ${holder.pid} (${holder.command.slice(0, 120)})`
        : 'a process that cannot be seen from here';
      taken.push(`port ${port} (${name} of ${server.name}) is in use by ${who}`);
    }
  }
  return taken;
}

/**
 * Throws PORT_IN_USE if a port of a server that is about to start is taken, and suggests free ones.
 * @param commandWith formats the command that starts the cluster with another first port
 */
export async function refuseTakenPorts(
  { manifest, count, ports }: { manifest: SystemManifest; count: number; ports: readonly NodePorts[] },
  commandWith: (port: string) => string,
  isStarting: (position: number) => boolean = () => true,
): Promise<void> {
  const servers = membersOf(manifest, { count }).map(({ name, position }) => ({ name, ports: ports[position]! }));
  const taken = await describeTakenPorts(servers.filter((_, position) => isStarting(position)));
  if (taken.length === 0) return;
  const free = await firstFreePort(manifest, count, ports[0]![manifest.ports[0]!.name]!);
  const remedy = `stop that process, or choose other ports: \`${commandWith(String(free ?? '<port>'))}\``;
  throw new GamedayError('PORT_IN_USE', `${taken.join('\n')}\n${remedy}`);
}

/** Finds a first port at which all of the cluster's ports are free, in steps that keep the documented digits: 18080, 28080 … */
async function firstFreePort(manifest: SystemManifest, count: number, from: number): Promise<number | undefined> {
  for (let first = from + 10_000; first < 60_000; first += 10_000) {
    const ports = assignPorts(manifest, count, first).flatMap((own) => Object.values(own));
    if ((await Promise.all(ports.map(isPortFree))).every(Boolean)) return first;
  }
  return undefined;
}
