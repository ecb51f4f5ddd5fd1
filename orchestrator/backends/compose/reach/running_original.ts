/** Asks Docker what runs of the user's own project. It may have been started with other files or variables than those of a run. */

import type { Layout } from '../../../inputs/compose/layout.ts';
import type { Service } from '../../../inputs/compose/project.ts';
import { publishedAs } from '../../../inputs/compose/services.ts';
import { docker } from '../../../programs/docker.ts';
import { isCopyName } from '../copy_place.ts';

type Port = NonNullable<Service['ports']>[number];

export interface RunningContainer {
  readonly name: string;
  /** Set if it belongs to the user's project. */
  readonly service: string | undefined;
  readonly ports: readonly Port[];
}

const LABELS = ['project', 'project.working_dir', 'service'].map((key) => `{{.Label "com.docker.compose.${key}"}}`);
const FORMAT = ['{{.Names}}', '{{.Ports}}', ...LABELS].join('\t');
/** Matches an entry such as `0.0.0.0:80-82->80-82/tcp` in the ports that `docker ps` shows. */
const LISTED_PORTS = /\[?([\da-f.:]+)\]?:(\d+(?:-\d+)?)->(\d+)(?:-\d+)?\/(\w+)/g;

/** Lists all containers that run. Those of the project have its name or its folder. */
export async function runningContainers({ project }: Layout, directory: string): Promise<RunningContainer[]> {
  const lines = (await docker(['ps', '--format', FORMAT])).split('\n').filter(Boolean);
  return lines.map((line) => {
    const [name = '', ports = '', owner = '', folder, service] = line.split('\t');
    const isOriginal = owner === project.name || (folder === directory && !isCopyName(owner));
    return { name, service: isOriginal ? service : undefined, ports: parsePorts(ports) };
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
