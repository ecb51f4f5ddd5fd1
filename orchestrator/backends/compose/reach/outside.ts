/** Says before the start what the copy can reach outside itself. */

import { listText } from '../../../../basics/list_text.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import {
  hostsIn,
  type NamedHost,
  settingsOf,
  variableSettings,
  withoutComments,
} from '../../../inputs/compose/named_hosts.ts';
import type { Service } from '../../../inputs/compose/project.ts';
import { dockerfileOf } from '../../../inputs/compose/services.ts';
import { INTAKE } from '../../../inputs/compose/telemetry.ts';
import { isLoopbackName } from '../../../model/routes.ts';
import type { OwnMounts } from '../mounts/own_mounts.ts';
import { addressOf, isMachine, originalPorts, publisherOf } from './machine.ts';
import { assertPortsUnused, type RunningContainer } from './running_original.ts';

/** Matches the capabilities that no namespace confines. */
const MACHINE_CAPABILITY = /^(CAP_)?(ALL|SYS_(ADMIN|MODULE|RAWIO|TIME)|DAC_READ_SEARCH|BPF)$/i;

/** Returns a sentence for each service whose settings lead outside the copy. */
export function outsideReach(layout: Layout, { sockets }: Pick<OwnMounts, 'sockets'>): string[] {
  const { project, started, labelled } = layout;
  return started.flatMap((name) => {
    const service = project.services[name]!;
    const networks = Object.keys(service.networks ?? {}).filter((key) => labelled && project.networks?.[key]?.external);
    const reached = [
      ...outsideHosts(layout, service),
      ...sockets.filter((socket) => socket.service === name).map(({ path }) => `the socket ${path}`),
      ...networks.map((key) => `the network ${key}`),
      ...permissionsOf(service).map((key) => `this machine's kernel and devices (\`${key}\`)`),
    ];
    return reached.length === 0 ? [] : `the copy of ${name} can reach ${listText(reached)}`;
  });
}

/** A build runs outside the copy's networks, where nothing is redirected. Throws COMPOSE if one names a running service. */
export function assertBuildsStayApart(
  { project }: Layout,
  built: readonly string[],
  running: readonly RunningContainer[],
): void {
  const ports = originalPorts(project);
  for (const name of built) {
    const service = project.services[name]!;
    const { args, network, extra_hosts: extraHosts, dockerfile_inline: inline } = service.build!;
    const lines = withoutComments(inline ?? dockerfileOf(service)).replaceAll(/\\\r?\n/g, ' ');
    if (!/^\s*RUN\s/im.test(lines)) continue;
    const steps = { where: 'its Dockerfile', text: lines.replaceAll(/^\s*(CMD|ENTRYPOINT|HEALTHCHECK)\s.*/gim, '') };
    for (const named of [...variableSettings(args), steps].flatMap(hostsIn)) {
      const isHere = isMachine(named.host, extraHosts) || (network === 'host' && isLoopbackName(named.host));
      const publisher = isHere ? publisherOf(ports, named.port ?? 0) : undefined;
      if (publisher === undefined) continue;
      const reached = ports.filter((port) => port.service === publisher);
      assertPortsUnused(
        running,
        reached,
        `the build of ${name} can reach it at ${addressText(named)} (${named.where})`,
      );
    }
  }
}

function outsideHosts({ project, started }: Layout, service: Service): string[] {
  const inside = new Hosts(project, started);
  const ports = originalPorts(project);
  const { extra_hosts: extraHosts = [] } = service;
  const named = settingsOf(project, service).flatMap(hostsIn);
  const aliases = extraHosts
    .map((entry) => ({ where: 'extra_hosts', host: entry.toLowerCase().split(/[=:]/)[0]!, port: undefined }))
    .filter(({ host }) => !named.some((each) => each.host === host));
  const outside = [...named, ...aliases].filter(({ host, port }) => {
    const address = addressOf(host, extraHosts);
    if (isLoopbackName(address) || host === INTAKE.host || inside.named(address).length > 0) return false;
    if (isMachine(host, extraHosts)) return publisherOf(ports, port ?? 0) === undefined;
    // Without a dot or a port, a name is more likely that of an upstream in a proxy's configuration.
    return address.includes('.') || port !== undefined;
  });
  const places = new Map(outside.map((each) => [addressText(each), each.where]));
  return [...places].map(([address, where]) => `${address} (${where})`);
}

function addressText({ host, port }: NamedHost): string {
  return port === undefined ? host : `${host}:${port}`;
}

/** Returns the first key that gives the service power over the machine, if it has one. */
function permissionsOf(service: Service): string[] {
  const { build, pre_start: before = [], post_start: after = [], pre_stop: atStop = [] } = service;
  const given = {
    privileged: [service, build, ...before, ...after, ...atStop].some((each) => each?.privileged),
    cap_add: service.cap_add?.some((capability) => MACHINE_CAPABILITY.test(capability)),
    device_cgroup_rules: service.device_cgroup_rules !== undefined,
    entitlements: build?.entitlements?.includes('security.insecure'),
  };
  const keys = Object.entries(given).flatMap(([key, isGiven]) => (isGiven ? key : []));
  return keys.slice(0, 1);
}
