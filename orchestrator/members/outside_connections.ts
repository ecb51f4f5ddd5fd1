/** Processes are no copy, and reach whatever this machine reaches. So a run does not load those that use another machine unasked. */

import { lookup, lookupService } from 'node:dns/promises';
import { listText } from '../../basics/list_text.ts';
import { allowAdvice, covers, type Place, placesOf, placeText, plainHost } from '../model/allow.ts';
import { GamedayError } from '../model/error.ts';
import { isLoopbackName } from '../model/routes.ts';
import { machineHosts } from '../programs/k6/machine_addresses.ts';
import { isInOwn } from '../programs/namespaces/own.ts';
import { readSockets } from '../programs/process/connections.ts';
import { listeningPorts } from '../programs/process/listening.ts';
import { readProcessTable } from '../programs/process/process_table.ts';
import type { ClusterNode } from './types.ts';

/** @throws OUTSIDE_CONNECTION */
export async function assertNoOutsideConnection(all: readonly ClusterNode[], allow?: readonly string[]): Promise<void> {
  // No route leads out of a network of Gameday's own.
  if (isInOwn('network') || !all.some(({ member }) => member.processes)) return;
  const table = readProcessTable();
  const owners = new Map(
    all.flatMap(({ member }) => (member.processes?.ids(table) ?? []).map((pid) => [pid, member.name])),
  );
  const here = [...machineHosts(), ...all.flatMap(({ member }) => member.address?.place.host ?? [])].map(plainHost);
  const held = [...(await readSockets([...owners.keys()])).values()]
    .map((socket) => ({ ...socket, host: plainHost(socket.peerHost) }))
    .filter(({ pid, isOpen, host }) => pid !== undefined && isOpen && !isLoopbackName(host) && !here.includes(host))
    // Another machine may be the member's client.
    .filter(({ pid, port }) => !listeningPorts([pid!], port)?.includes(port));
  if (held.length === 0) return;
  const allowed = await withAddresses(placesOf(allow));
  const places = new Map(held.map(({ pid, host, peerPort: port }) => [`${host} ${port}`, { pid, host, port }]));
  const named = await Promise.all([...places.values()].map(async (each) => ({ ...each, name: await nameOf(each) })));
  const outside = named.filter(
    ({ host, name, port }) => ![host, name].some((each) => covers(allowed, { host: each, port })),
  );
  if (outside.length === 0) return;
  const clauses = outside.map(
    ({ pid, name, ...place }) =>
      `${owners.get(pid!)} is connected to ${placeText(place)}${name === place.host ? '' : ` (${name})`}`,
  );
  throw new GamedayError('OUTSIDE_CONNECTION', `${listText(clauses)}: ${allowAdvice(allow, outside)}`, {
    hint: 'no load was sent. Processes are not a copy, so Gameday cannot block their connections',
  });
}

async function withAddresses(places: readonly Place[]): Promise<Place[]> {
  const found = places.map(async ({ host, port }) =>
    (await lookup(host, { all: true }).catch(() => [])).map(({ address }) => ({ host: plainHost(address), port })),
  );
  return [...places, ...(await Promise.all(found)).flat()];
}

async function nameOf({ host, port = 0 }: Place): Promise<string> {
  return plainHost((await lookupService(host, port).catch(() => undefined))?.hostname ?? host);
}
