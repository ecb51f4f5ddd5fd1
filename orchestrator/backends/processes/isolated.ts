/** The nodes of a run in network namespaces: when they get them, and how they start there. */

import { join } from 'node:path';
import type { ObtainOptions } from '../../../tools/obtain.ts';
import { isAtHand, LINK_FILTER, obtainOwnProgram } from '../../../tools/programs/obtain.ts';
import type { RunContext } from '../../context/run_context.ts';
import type { Cluster, ClusterOptions, MeterPlaces } from '../../members/types.ts';
import { GamedayError } from '../../model/error.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import { membersOf } from '../../model/groups.ts';
import { isolationOf } from '../../model/isolation.ts';
import { whatRootLacks } from '../../programs/capabilities.ts';
import { THIS_MACHINE } from '../../programs/namespaces/availability.ts';
import { GATEWAY, NodeNetwork } from '../../programs/namespaces/node_network.ts';
import { isInOwn } from '../../programs/namespaces/own.ts';
import { type Entrance, openEntrance, relayTo } from '../../programs/relay.ts';
import type { ClusterDriver } from '../../run/index.ts';
import { LoopbackWatch } from './loopback_watch.ts';
import { NamespaceRelays } from './network/call_relays.ts';
import { NamespaceNetwork } from './network/namespaces.ts';
import { isolationObstacle, networkAvailable, type Subject } from './obstacles.ts';

/** A new namespace has no listeners, so all ports are free. They differ between nodes, as they do on loopback. */
const FIRST_PORT = 20_000;
const USER_COLLECTOR = ['OTEL_EXPORTER_OTLP_ENDPOINT', 'OTEL_EXPORTER_OTLP_TRACES_ENDPOINT'];

/** @throws FAULT_UNAVAILABLE if the scenario needs namespaces, and this machine has none */
export function isIsolated(subject: Subject, machine = THIS_MACHINE): boolean {
  const obstacle = isolationObstacle(subject, machine);
  if (obstacle !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', obstacle);
  const isolation = isolationOf(subject.manifest, subject.scenario.faults);
  return isolation === 'needed' || (isolation === 'preferred' && networkAvailable(machine) === true);
}

/** Returns the path of the program that delays packets and relays calls, or undefined if the scenario has no such fault. */
export async function obtainFilter({ scenario }: Subject, options: ObtainOptions): Promise<string | undefined> {
  if (!has(scenario, 'latency') && !has(scenario, 'http')) return undefined;
  const lack = THIS_MACHINE.isRoot && has(scenario, 'latency') ? whatRootLacks(['NET_RAW']) : undefined;
  if (lack !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', `latency is not possible, since ${lack}`);
  return join((await obtainOwnProgram(LINK_FILTER, undefined, options)).folder, LINK_FILTER.name);
}

function has({ faults }: Subject['scenario'], wanted: FaultKind): boolean {
  return faults.some(({ kind }) => kind === wanted);
}

/** Returns a driver that starts the nodes of `driver` in namespaces. */
export function inNamespaces(driver: ClusterDriver): ClusterDriver {
  let network: NodeNetwork | undefined;
  let receiver: Entrance | undefined;
  let links: NamespaceNetwork | undefined;
  const relays = new NamespaceRelays();
  const start = async (options: ClusterOptions, run: RunContext): Promise<Cluster> => {
    if (!isInOwn('network'))
      throw new GamedayError(
        'USAGE',
        'its nodes need network namespaces, which only `run`, `start`, `drill`, `gate` and `search` create',
      );
    const warn = (message: string) => run.options.emit({ type: 'warning', message });
    const members = withPorts(options);
    network = await NodeNetwork.create(members.length, options.isSecond);
    const filter = await obtainFilter(run.options.loaded, { signal: options.signal });
    links = new NamespaceNetwork(network);
    const { scenario } = run.options.loaded;
    if (has(scenario, 'latency')) await links.startFilters(filter!);
    const callFaults = has(scenario, 'http') ? await relays.start(filter!, network, members, scenario) : undefined;
    if (options.otlpEndpoint !== undefined) {
      const port = Number(new URL(options.otlpEndpoint).port);
      receiver = await openEntrance(GATEWAY, 0, (socket) => relayTo(port, socket));
    }
    const addresses = [...new Set([network.host(0), network.host(members.length - 1)])].join(' to ');
    run.options.emit({ type: 'backend', label: 'network', text: `a namespace for each node: ${addresses}` });
    if (!options.redirectsExporters && run.options.traceShare && USER_COLLECTOR.some((name) => process.env[name]))
      warn(
        `nodes in namespaces cannot reach the collector of ${USER_COLLECTOR[0]}: unset it, and the run stores their spans`,
      );
    const watch = new LoopbackWatch(network, members, options.registry, warn);
    const ports = members.map((member) => member.ports);
    const otlpEndpoint = receiver && `http://${GATEWAY}:${receiver.port}`;
    const cluster = await watch.during(driver.start({ ...options, network, ports, otlpEndpoint }, run));
    return Object.assign(cluster, {
      network: links,
      callFaults,
      openMeters: () => openMeters(network!, options.signal),
    });
  };
  const close = async () => {
    receiver?.close();
    relays.close();
    await links?.close();
    await network?.close();
  };
  return { ...driver, start, close, hidesNodes: true };
}

/** The counts of the links are not worth a download of Go. */
async function openMeters(network: NodeNetwork, signal: AbortSignal): Promise<MeterPlaces | undefined> {
  if (!(await isAtHand(LINK_FILTER, signal))) return undefined;
  const program = join((await obtainOwnProgram(LINK_FILTER, undefined, { signal })).folder, LINK_FILTER.name);
  return async (position) => ({ namespace: 'first', command: network.wrap(position, [program, 'meter']) });
}

/** Returns the name and ports of each member, by position. */
function withPorts(options: ClusterOptions) {
  let next = FIRST_PORT;
  return membersOf(options.manifest, options).map(({ name, group }) => ({
    name,
    ports: Object.fromEntries(group.ports.map((port) => [port.name, next++])),
  }));
}
