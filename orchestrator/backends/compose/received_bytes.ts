/** Follows the bytes that containers receive. */

import { get, type RequestOptions } from 'node:http';
import { createInterface } from 'node:readline';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { replicasOf } from '../../inputs/compose/services.ts';
import type { Reception, Step } from '../../members/front.ts';
import { serviceOfReplica } from './own_copy.ts';
import { networkOwner } from './own_networks.ts';
import { engineAddress, receivedBytes, type Stats } from './stats.ts';

const REPLACED_SECONDS_MAX = 30;

/**
 * Starts to follow the tested services, and the others that the script calls. Docker ends the streams when it removes the containers.
 * @returns undefined if the script calls the only tested service and no other
 */
export async function followReception(
  { project }: Layout,
  called: readonly string[],
  tested: readonly string[],
  containerOf: (service: string) => string,
): Promise<Reception | undefined> {
  const others = called.filter((service) => !tested.includes(service));
  if (others.length === 0 && tested.length === 1) return undefined;
  const before = [...new Set(others.length > 0 ? others : called)];
  const engine = await engineAddress();
  const follow = (service: string) =>
    Array.from({ length: replicasOf(project.services[service]!) }, (_, replica) =>
      followContainer(engine, () => containerOf(serviceOfReplica({ service, replica }))),
    );
  // A container in the network namespace of its proxy would be credited with all that the proxy receives.
  const isApart = (service: string) =>
    before.every((other) => other === service || networkOwner(project, other) !== networkOwner(project, service));
  const apart = tested.filter(isApart);
  return { before: before.flatMap(follow), tested: new Map(apart.map((service) => [service, follow(service)])) };
}

/** Returns a list that grows by a step each second. It stays empty if Docker does not answer, and the verdict then says so. */
function followContainer(engine: RequestOptions, currentId: () => string, steps: Step[] = []): Step[] {
  const id = currentId();
  // An upgrade replaces the container.
  const followNext = (tries: number) => {
    if (currentId() !== id) followContainer(engine, currentId, steps);
    else if (tries > 0) setTimeout(followNext, 1000, tries - 1).unref();
  };
  let last: { readonly at: number; readonly readAt: number; readonly bytes: number } | undefined;
  const note = (line: string) => {
    const { read = '', networks = {} } = orUndefined(() => JSON.parse(line) as Stats) ?? {};
    const bytes = receivedBytes(networks);
    // Docker's clock may be that of a virtual machine, so it gives only the length of a step.
    const now = { at: Date.now(), readAt: Date.parse(read), bytes };
    if (last !== undefined && now.bytes >= last.bytes && now.readAt > last.readAt)
      steps.push({ from: last.at, to: now.at, rate: ((now.bytes - last.bytes) * 1000) / (now.readAt - last.readAt) });
    last = bytes > 0 ? now : undefined;
  };
  get({ ...engine, path: `/containers/${id}/stats`, agent: false }, (response) =>
    createInterface(response)
      .on('line', note)
      .on('error', () => undefined),
  )
    .on('close', () => followNext(REPLACED_SECONDS_MAX))
    .on('socket', (socket) => socket.unref())
    .on('error', () => undefined);
  return steps;
}
