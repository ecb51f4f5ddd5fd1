/** Asks Docker what runs of the user's own project. It may have been started with other files or variables than those of a run. */

import type { Layout } from '../../../inputs/compose/layout.ts';
import type { Service } from '../../../inputs/compose/project.ts';
import { publishedAs, whyLeftOut } from '../../../inputs/compose/services.ts';
import { GamedayError } from '../../../model/error.ts';
import { docker } from '../../../programs/docker.ts';
import { isCopyName } from '../copy_place.ts';
import type { OriginalPort } from './machine.ts';

type Port = NonNullable<Service['ports']>[number];

export interface RunningContainer {
  readonly name: string;
  /** Set if it belongs to the user's project. */
  readonly service: string | undefined;
  readonly ports: readonly Port[];
  readonly isOnHostNetwork: boolean;
}

const LABELS = ['project', 'project.working_dir', 'service'].map((key) => `{{.Label "com.docker.compose.${key}"}}`);
const FORMAT = ['{{.Names}}', '{{.Ports}}', '{{.Networks}}', ...LABELS].join('\t');
/** Matches an entry such as `0.0.0.0:80-82->80-82/tcp` in the ports that `docker ps` shows. */
const LISTED_PORTS = /\[?([\da-f.:]+)\]?:(\d+(?:-\d+)?)->(\d+)(?:-\d+)?\/(\w+)/g;

/** Lists all containers that run. Those of the project have its name or its folder. */
export async function runningContainers({ project }: Layout, directory: string): Promise<RunningContainer[]> {
  const lines = (await docker(['ps', '--format', FORMAT])).split('\n').filter(Boolean);
  return lines.map((line) => {
    const [name = '', ports = '', networks, owner = '', folder, service] = line.split('\t');
    const isOriginal = owner === project.name || (folder === directory && !isCopyName(owner));
    return {
      name,
      service: isOriginal ? service : undefined,
      ports: parsePorts(ports),
      isOnHostNetwork: networks === 'host',
    };
  });
}

function parsePorts(listed: string): Port[] {
  return [...listed.matchAll(LISTED_PORTS)].flatMap(([, address, range, first, protocol]) =>
    publishedAs({ target: Number(first), published: range }).map((number, offset) => ({
      target: Number(first) + offset,
      published: String(number),
      host_ip: address,
      protocol,
    })),
  );
}

/** Adds the ports that the original publishes now, such as those that Docker has chosen. */
export function withRunningPorts(layout: Layout, running: readonly RunningContainer[]): Layout {
  const services = { ...layout.project.services };
  for (const { service, ports } of running)
    if (service) services[service] = { ...services[service], ports: [...(services[service]?.ports ?? []), ...ports] };
  return { ...layout, project: { ...layout.project, services } };
}

/** Throws COMPOSE if a container has one of the ports. */
export function assertPortsUnused(
  running: readonly RunningContainer[],
  wanted: readonly OriginalPort[],
  reason: string,
): void {
  const isWanted = ({ protocol, published }: Port) =>
    wanted.some(
      (each) => each.protocol === protocol && each.first <= Number(published) && Number(published) <= each.last,
    );
  for (const { name, ports } of running) {
    const port = ports.find(isWanted);
    if (port !== undefined) throw stopFirst(`the container ${name} runs on port ${port.published}, and ${reason}`);
  }
}

/** A project with labels keeps its ports and its external networks, so its services cannot run twice. Throws COMPOSE. */
export function assertServicesStopped(running: readonly RunningContainer[], { started }: Layout): void {
  const twin = running.find(({ service = '' }) => started.includes(service));
  if (twin !== undefined)
    throw stopFirst(`the container ${twin.name} is running, and its copy needs the same addresses`);
}

/** A container in the host's network publishes no port, so there is none to redirect. Throws COMPOSE. */
export function assertOffHostNetwork(running: readonly RunningContainer[], { project }: Layout): void {
  const isPartOfSystem = (name: string) => whyLeftOut(name, project.services[name] ?? {}) === undefined;
  const twin = running.find(({ service, isOnHostNetwork }) => isOnHostNetwork && service && isPartOfSystem(service));
  if (twin !== undefined)
    throw stopFirst(`the container ${twin.name} runs with \`network_mode: host\`, where the copy could reach it`);
}

function stopFirst(message: string): GamedayError {
  return new GamedayError('COMPOSE', message, { hint: 'stop your stack for the run: `docker compose stop`' });
}
