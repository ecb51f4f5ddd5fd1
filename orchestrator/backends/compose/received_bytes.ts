/**
 * Follows the bytes that containers receive, through Docker's API. `docker stats` rounds them to three digits, and the
 * containers' own files are out of reach with Docker Desktop.
 */

import { get, type RequestOptions } from 'node:http';
import { createInterface } from 'node:readline';
import { orUndefined } from '../../../basics/or_undefined.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { replicasOf } from '../../inputs/compose/services.ts';
import type { Reception, Step } from '../../members/front.ts';
import { docker } from '../../programs/docker.ts';
import { networkOwner, serviceOfReplica } from './own_copy.ts';

const REPLACED_SECONDS_MAX = 30;

/** The fields that are read from `GET /containers/{id}/stats`. A stopped container has no `networks`. */
interface Stats {
  readonly read: string;
  readonly networks?: Readonly<Record<string, { readonly rx_bytes: number }>>;
}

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

async function engineAddress(): Promise<RequestOptions> {
  const named = await docker(['context', 'inspect', '--format', '{{.Endpoints.docker.Host}}']).catch(() => '');
  const endpoint = named.trim() || process.env.DOCKER_HOST || 'unix:///var/run/docker.sock';
  if (endpoint.startsWith('unix://')) return { socketPath: endpoint.slice('unix://'.length) };
  const { hostname, port } = new URL(endpoint);
  return { hostname: hostname.replace(/^\[|\]$/g, ''), port };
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
    const bytes = Object.values(networks).reduce((total, network) => total + network.rx_bytes, 0);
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
