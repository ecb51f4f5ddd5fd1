/** Follows the bytes that containers receive. */

import { get, type RequestOptions } from 'node:http';
import { createInterface } from 'node:readline';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { replicasOf } from '../../inputs/compose/services.ts';
import { followReception, type Reception, type Step, stepRecorder } from '../../members/front.ts';
import { serviceOfReplica } from './own_copy.ts';
import { networkOwner } from './own_networks.ts';
import { engineAddress, receivedBytes, type Stats } from './stats.ts';

const REPLACED_SECONDS_MAX = 30;

/** Docker ends the streams when it removes the containers. */
export function followContainers(
  { project, nodes }: Layout,
  called: readonly string[],
  tested: readonly string[],
  containerOf: (service: string) => string,
): Promise<Reception | undefined> {
  let engine: RequestOptions | undefined;
  const follow = async (service: string) => {
    engine ??= await engineAddress();
    return Array.from({ length: replicasOf(project.services[service]!) }, (_, replica) =>
      followContainer(engine!, () => containerOf(serviceOfReplica({ service, replica }))),
    );
  };
  const sharesNetwork = (one: string, other: string) => networkOwner(project, one) === networkOwner(project, other);
  return followReception({ called, tested, nodes: nodes.map(({ service }) => service), follow, sharesNetwork });
}

/** Returns a list that grows by a step each second. It stays empty if Docker does not answer, and the verdict then says so. */
function followContainer(engine: RequestOptions, currentId: () => string, steps: Step[] = []): Step[] {
  const id = currentId();
  // An upgrade replaces the container.
  const followNext = (tries: number) => {
    if (currentId() !== id) followContainer(engine, currentId, steps);
    else if (tries > 0) setTimeout(followNext, 1000, tries - 1).unref();
  };
  const record = stepRecorder(steps);
  const note = (line: string) => {
    const { read = '', networks = {} } = orUndefined(() => JSON.parse(line) as Stats) ?? {};
    record(receivedBytes(networks), Date.parse(read));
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
