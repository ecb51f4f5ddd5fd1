/** The names and addresses of a system's pods. A StatefulSet and its headless Service are named after the system or backing service. */
import type { NodePlace, PortPlan, SystemManifest } from '../../../api/system.ts';
import { processesOf } from '../../model/hosting.ts';
import type { Scenario } from '../../model/scenario.ts';

export interface Size {
  readonly processes: number;
  readonly hostNodes?: number;
  /** Servers of the backing service; 0 without one. */
  readonly backing: number;
}

export interface PodPlace extends NodePlace {
  /** The StatefulSet. */
  readonly set: string;
  readonly pod: string;
  /** Base URL of the first port. */
  readonly url: string;
}

export function sizeOf(scenario: Scenario, { backing }: SystemManifest): Size {
  return {
    processes: processesOf(scenario),
    hostNodes: scenario.hostNodes,
    backing: scenario.backing ?? backing?.count.default ?? 0,
  };
}

/** The size as variables of the ConfigMap `gameday`. */
export function sizeVariables({ processes, hostNodes = 1, backing }: Size): Record<string, string> {
  return {
    GAMEDAY_PROCESSES: String(processes),
    GAMEDAY_HOST_NODES: String(hostNodes),
    GAMEDAY_BACKING: String(backing),
  };
}

/** The pods of the nodes and of the backing servers. `domain` is that of the namespace's services, such as `gameday.svc.cluster.local`. */
export function podsOf(
  manifest: SystemManifest,
  size: Size,
  domain: string,
): { readonly nodes: PodPlace[]; readonly servers: PodPlace[] } {
  const places = (set: string, ports: readonly PortPlan[], length: number) =>
    Array.from({ length }, (_, index) => {
      const pod = `${set}-${index}`;
      const host = `${set}-${index}.${set}.${domain}`;
      return {
        index,
        set,
        pod,
        host,
        url: `http://${host}:${ports[0]!.first}`,
        dataDirectory: '/data/node',
        ports: Object.fromEntries(ports.map(({ name, first }) => [name, first])),
      };
    });
  const { name, ports, backing } = manifest;
  return {
    nodes: places(name, ports, size.processes),
    servers: backing === undefined ? [] : places(backing.name, backing.ports, size.backing),
  };
}
