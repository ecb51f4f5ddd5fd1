/** Reads from a Compose project the roles of its services, their ports and their names. */

import { resolve } from 'node:path';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import type { ComposeProject, Port, Service } from './project.ts';

/** A port in the containers of a service. */
export interface Endpoint {
  readonly service: string;
  readonly port: number;
}

export const OBSERVER_LABEL = 'gameday.observer';
/** Matches load generators and monitoring programs, which a run replaces with its own. */
const OBSERVER = /^(k6|xk6.*|prometheus|grafana(-oss|-enterprise)?|alertmanager|cadvisor|node[-_]exporter)$/;
/** Matches Docker's socket, and the folders that contain it. `:ro` does not keep a container from using a socket. */
const ENGINE_SOCKET = /\/(docker|podman)\.sock$|^(\/|\/var\/?|(\/var)?\/run\/?)$/;

/**
 * Returns the name of the program in a service's image: `postgres` for `bitnami/postgres:16`. It is empty if the
 * project builds it.
 */
export function programOf({ image = '', build }: Service): string {
  return build === undefined ? image.replace(/@.*/, '').split('/').at(-1)!.replace(/:.*/, '') : '';
}

/** Returns the names by which the service's program may be known: those of its image, its base image and its command. */
export function programsOf(service: Service): string[] {
  const [first = ''] = service.entrypoint ?? service.command ?? [];
  const base = [...dockerfileOf(service).matchAll(/^\s*FROM\s+(?:--\S+\s+)*(\S+)/gim)].at(-1)?.[1] ?? '';
  return [programOf(service), ...[first, base].map((image) => programOf({ image }))];
}

export function runsK6(name: string, service: Service): boolean {
  const [first = ''] = service.entrypoint ?? service.command ?? [];
  return [name, programOf(service), first.split('/').at(-1)].includes('k6');
}

/** Returns why a run never starts the service, or undefined if it may. */
export function whyLeftOut(name: string, service: Service): string | undefined {
  const isObserver = [name, programOf(service)].some((word) => OBSERVER.test(word)) || runsK6(name, service);
  if (isObserver || service.labels?.[OBSERVER_LABEL] === 'true') return 'Gameday provides the load and the monitoring';
  const mounts = service.volumes ?? [];
  if (service.use_api_socket || mounts.some(({ source = '' }) => ENGINE_SOCKET.test(source)))
    return "Docker's socket gives control of your other containers";
  return replicasOf(service) === 0 ? 'the Compose file asks for no replicas' : undefined;
}

/** Returns the services that need no profile. */
export function usualServices({ services }: ComposeProject): string[] {
  return Object.keys(services).filter((name) => !services[name]!.profiles?.length);
}

export function replicasOf({ deploy, scale }: Service): number {
  return Number(deploy?.replicas ?? scale ?? 1);
}

export function portsOf({ ports = [] }: Service, wanted: string): Port[] {
  return ports.filter(({ protocol = 'tcp' }) => protocol === wanted);
}

export function tcpPorts(service: Service): Port[] {
  return portsOf(service, 'tcp');
}

/** Returns the ports of the host on which a port is published. */
export function publishedAs({ published }: Port): number[] {
  if (!published) return [];
  const [first = 0, last = first] = published.split('-').map(Number);
  return Array.from({ length: last - first + 1 }, (_, offset) => first + offset);
}

interface HealthRequest {
  /** The header `Host`, such as `localhost:8000`. */
  readonly host: string;
  readonly port: number;
  readonly path: string;
}

/** Returns the HTTP request that the service's health check makes. */
export function healthRequest({ healthcheck }: Service): HealthRequest | undefined {
  const request = /(?<!https:\/\/)\b((?:localhost|127\.0\.0\.1|0\.0\.0\.0)(?::(\d+))?)(\/[\w./?=&%-]*)(?![\w$])/;
  const [, host = '', port = '80', path] = request.exec(healthcheck?.test?.join(' ') ?? '') ?? [];
  return path === undefined ? undefined : { host, port: Number(port), path };
}

/** Returns the port on which the service most likely serves its clients. */
export function mainPort(service: Service): number | undefined {
  const candidates = [
    ...tcpPorts(service).map(({ target }) => target),
    ...(service.expose ?? []),
    service.environment?.PORT,
    healthRequest(service)?.port,
    /^\s*EXPOSE\s+(\d+)/im.exec(dockerfileOf(service))?.[1],
  ];
  return candidates.map((port) => Number.parseInt(String(port), 10)).find((port) => port > 0);
}

/** Returns the text of the service's Dockerfile. It is empty if the context is a URL, or if the file is missing. */
export function dockerfileOf({ build }: Service): string {
  return build?.context === undefined ? '' : textOrEmpty(resolve(build.context, build.dockerfile ?? 'Dockerfile'));
}

/**
 * Returns the names, beside that of the service, under which other containers reach one of its replicas (counted from
 * 0).
 */
export function replicaNames({ name: project, services }: ComposeProject, name: string, replica: number): string[] {
  const { container_name: own } = services[name]!;
  return own === undefined ? ['-', '_'].map((mark) => [project, name, replica + 1].join(mark)) : [own];
}

/** Returns all names under which other containers reach the service. */
export function hostNamesOf(project: ComposeProject, name: string): string[] {
  const service = project.services[name]!;
  const aliases = Object.values(service.networks ?? {}).flatMap((network) => network?.aliases ?? []);
  const replicas = Array.from({ length: replicasOf(service) }, (_, replica) => replicaNames(project, name, replica));
  return [name, ...(service.hostname === undefined ? [] : [service.hostname]), ...aliases, ...replicas.flat()];
}
