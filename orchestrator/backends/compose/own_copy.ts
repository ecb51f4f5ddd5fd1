/**
 * Derives the run's own copy of a user's Compose project. The copy shares no name, port, network, volume, image tag or
 * writable file with the original, so both can run at the same time. Only a project with Gameday's labels keeps its
 * ports and addresses.
 */

import type { ComposeProject, Layout, ReplicaPort, Service } from '../../inputs/index.ts';
import { replicaNames, replicasOf } from '../../inputs/index.ts';
import type { OwnMounts } from './mounts.ts';

/** A container's port with the port on loopback that leads to it. */
export interface Publication extends ReplicaPort {
  readonly published: number;
}

export interface CopyOptions {
  /** The name of the copy. It is the prefix of the names of its containers, networks and volumes. */
  readonly name: string;
  readonly layout: Layout;
  readonly publications: readonly Publication[];
  readonly mounts: OwnMounts;
}

/** A Compose file, as JSON. */
export interface OwnCopy {
  readonly name: string;
  readonly services: Readonly<Record<string, Service>>;
  readonly networks: NonNullable<ComposeProject['networks']>;
  readonly volumes: Readonly<Record<string, object>>;
}

/** Fields that name something outside the project, or that the copy has in another form. */
const DROPPED = ['container_name', 'profiles', 'scale', 'external_links', 'logging', 'mac_address', 'pull_policy'];
/** Labels by which a proxy or an updater among the user's containers would take the copy for one of its own. */
const FOREIGN_LABEL = /^(traefik|caddy|com\.centurylinklabs\.watchtower|autoheal|prometheus)\b/;

/** Names the service for one replica. Each replica is a service of its own, so that it keeps its port when it restarts. */
export function serviceOfReplica({ service, replica }: Pick<ReplicaPort, 'service' | 'replica'>): string {
  return replica === 0 ? service : `${service}-replica-${replica + 1}`;
}

export function ownCopy(options: CopyOptions): OwnCopy {
  const { project, started } = options.layout;
  const replicas = started.flatMap((service) =>
    Array.from({ length: replicasOf(project.services[service]!) }, (_, replica) => ({ service, replica })),
  );
  const services = Object.fromEntries(
    replicas.map((each) => [serviceOfReplica(each), copyOfService(each.service, each.replica, options)]),
  );
  const all = Object.values(services);
  const networks = all.flatMap((service) => Object.keys(service.networks ?? {}));
  const volumes = all
    .flatMap((service) => service.volumes ?? [])
    .filter(({ type, source }) => type === 'volume' && source);
  return {
    ...project,
    name: options.name,
    services,
    networks: Object.fromEntries(networks.map((key) => [key, copyOfNetwork(key, options.layout)])),
    volumes: Object.fromEntries(volumes.map(({ source }) => [source, {}])),
  };
}

/** Names, drivers and subnets are dropped, so that Docker creates new objects for the copy. */
function copyOfNetwork(key: string, { project, labelled }: Layout): OwnCopy['networks'][string] {
  const network = project.networks?.[key];
  if (labelled === undefined) return { internal: network?.internal };
  return network?.external ? network : { ...network, name: undefined };
}

function copyOfService(name: string, replica: number, options: CopyOptions): Service {
  const { layout, publications, mounts } = options;
  const service = layout.project.services[name]!;
  const ports = publications
    .filter((each) => networkOwner(layout.project, each.service) === name && each.replica === replica)
    .map(({ port, published }) => ({ target: port, published: String(published), host_ip: '127.0.0.1' }));
  return {
    ...without(service, DROPPED),
    ...imageOf(name, replica, options),
    deploy: service.deploy && without(service.deploy, ['replicas']),
    labels: Object.fromEntries(Object.entries(service.labels ?? {}).filter(([key]) => !FOREIGN_LABEL.test(key))),
    ports: layout.labelled === undefined ? ports : service.ports,
    volumes: service.volumes?.map((mount) => mounts.replace(mount)),
    networks: service.network_mode === undefined ? networksOf(name, replica, ports.length > 0, layout) : undefined,
    depends_on: dependenciesOf(service, layout),
    links: service.links?.filter((link) => layout.started.includes(link.split(':')[0]!)),
  };
}

/** Returns the service that publishes this one's ports. With `network_mode: service:…` that is another service. */
export function networkOwner({ services }: ComposeProject, name: string): string {
  return /^service:(.+)/.exec(services[name]!.network_mode ?? '')?.[1] ?? name;
}

/** An image that the project builds gets a tag of the copy, also in the services that only use it. */
export function imageOf(name: string, replica: number, { layout, name: copy }: Pick<CopyOptions, 'layout' | 'name'>) {
  const { services } = layout.project;
  const { image, build } = services[name]!;
  const builder =
    build === undefined
      ? layout.started.find((other) => services[other]!.build && services[other]!.image === image)
      : name;
  if (builder === undefined) return {};
  const tag = `${copy}-${builder.toLowerCase()}`;
  if (builder !== name || replica > 0) return { image: tag, build: undefined, pull_policy: 'never' };
  return { image: tag, build: without(build!, ['tags', 'cache_to']) };
}

function networksOf(
  name: string,
  replica: number,
  isPublished: boolean,
  { project, labelled }: Layout,
): Service['networks'] {
  const own = Object.entries(project.services[name]!.networks ?? { default: null });
  const names = [name, ...replicaNames(project, name, replica)];
  const networks = own.map(([key, settings]) => [
    key,
    { ...(labelled && settings), aliases: [...new Set([...names, ...(settings?.aliases ?? [])])] },
  ]);
  // Docker publishes no port of a container that is only on internal networks.
  const needsDoor = isPublished && own.every(([key]) => project.networks?.[key]?.internal);
  return Object.fromEntries([...networks, ...(needsDoor ? [[`gameday-door-${name}`, {}]] : [])]);
}

function dependenciesOf({ depends_on: needed = {} }: Service, { project, started }: Layout): Service['depends_on'] {
  const kept = Object.entries(needed).filter(([service]) => started.includes(service));
  return Object.fromEntries(
    kept.flatMap(([service, condition]) =>
      Array.from({ length: replicasOf(project.services[service]!) }, (_, replica) => [
        serviceOfReplica({ service, replica }),
        condition,
      ]),
    ),
  );
}

function without<Fields extends object>(fields: Fields, keys: readonly string[]): Partial<Fields> {
  return Object.fromEntries(Object.entries(fields).filter(([key]) => !keys.includes(key))) as Partial<Fields>;
}
