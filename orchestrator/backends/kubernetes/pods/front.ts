/** Redirects a team's script to the Services of the copy, which it then reaches as other pods do. */

import type { Service } from 'kubernetes-types/core/v1.d.ts';
import type { Ingress } from 'kubernetes-types/networking/v1.d.ts';
import { entryOf } from '../../../inputs/kubernetes/entry.ts';
import { workloadsBehind, workloadsOf } from '../../../inputs/kubernetes/workloads.ts';
import { scriptFile } from '../../../inputs/scenario/script_file.ts';
import { type Front, followReception } from '../../../members/front.ts';
import { type Named, ofKind } from '../../../model/kubernetes.ts';
import { type HostPort, hostPortOf, isLocalName, type RoutesRecord } from '../../../model/routes.ts';
import { addressValues, addressVariablesIn } from '../../../programs/k6/address_variables.ts';
import { isOwnScript } from '../../../programs/k6/entry.ts';
import { codeOf } from '../../../programs/k6/imports.ts';
import { namedAddresses, variableAddress } from '../../../programs/k6/named_hosts.ts';
import type { WithChart } from '../manifest.ts';
import type { PodCopy } from './pod_copy.ts';
import { followPod } from './received_bytes.ts';

interface Destination {
  readonly service: Named<Service>;
  readonly port: number;
}

/** Returns undefined if the load goes to each node by itself, as that of a workload does. Records the routes. */
export async function openFront(copy: PodCopy): Promise<Front | undefined> {
  const { api, run, members, order } = copy;
  const { home, scenario } = run.options.loaded;
  const manifest: WithChart = run.options.loaded.manifest;
  const script = scriptFile(home, scenario.load);
  const isForGameday = isOwnScript(script, run.options.root) || codeOf(script).names.includes('GAMEDAY_LOAD');
  if (manifest.chart === undefined || isForGameday || scenario.load.via !== undefined) return undefined;
  const { items } = await api.ask<{ items: Named<Service>[] }>('services');
  const planned = planFront(script, manifest, items);
  run.journal.update({ routes: planned?.routes });
  // A gate reads the received bytes itself.
  if (planned === undefined || order.visit !== undefined) return planned?.front;
  const { front, routes, called } = planned;
  const nodes = members.map(({ workload }) => workload);
  const warn = (message: string) => run.options.emit({ type: 'warning', message });
  const follow = (name: string) =>
    members.filter(({ workload }) => workload === name).map((pod) => followPod(copy, pod, warn));
  return { ...front, reception: await followReception({ called, tested: routes.tested, nodes, follow }) };
}

/** @param services those of the copy, with their addresses */
export function planFront(script: string, manifest: WithChart, services: readonly Named<Service>[]) {
  const { chart, kubernetes, environment = {} } = manifest;
  const entry = entryOf(chart!, kubernetes!);
  const map = destinationsOf(services, manifest);
  const main = entry && map.get(`${entry.service}:${entry.port}`);
  // A headless Service has no address of its own.
  if (main === undefined) return undefined;
  const code = codeOf(script);
  const variables = addressVariablesIn(code).filter(({ name }) => environment[name] === undefined);
  const defaults = Object.fromEntries(variables.map(({ name, fallback = '' }) => [name, fallback]));
  const written = (variables[0] && variableAddress(code, variables[0].name, defaults)) ?? '';
  const called = namedAddresses(code, { ...environment });
  const places = called.filter(isPlain).flatMap((address) => hostPortOf(address) ?? []);
  // The service may check the name by which it is called, so the script keeps the names that the team uses for it.
  const own = ownPlaces(places, hostPortOf(written), ingressHosts(manifest));
  for (const place of own) if (!map.has(keyOf(place))) map.set(keyOf(place), main);
  const keepsValue = isPlain(written) && hostPortOf(written) !== undefined && map.has(keyOf(hostPortOf(written)!));
  const origin = `${main.port === 443 ? 'https' : 'http'}://${entry!.service}:${main.port}`;
  const front: Front = {
    values: [keepsValue ? defaults : addressValues(variables, origin)],
    hosts: Object.fromEntries([...map].map(([key, { service, port }]) => [key, `${service.spec!.clusterIP}:${port}`])),
    named: [],
    warnings: [],
  };
  return { front, ...routesOf(map, main, places, manifest) };
}

/** Lists the Services under all names that they have at home. */
function destinationsOf(services: readonly Named<Service>[], { chart }: WithChart): Map<string, Destination> {
  const names = ofKind(chart!.objects, 'Service').map(({ metadata }) => metadata.name);
  const suffixes = ['', ...['', '.svc', '.svc.cluster.local'].map((end) => `.${chart!.namespace}${end}`)];
  const reachable = services.filter(
    ({ metadata, spec }) => names.includes(metadata.name) && spec!.clusterIP !== 'None',
  );
  return new Map(
    reachable.flatMap((service) =>
      (service.spec!.ports ?? []).flatMap(({ port }) =>
        suffixes.map((suffix) => [`${service.metadata.name}${suffix}:${port}`, { service, port }] as const),
      ),
    ),
  );
}

/** The addresses that mean the entry: the Ingress's hosts, and the one on this machine if the script has no other. */
function ownPlaces(places: readonly HostPort[], main: HostPort | undefined, hosts: readonly string[]): HostPort[] {
  const local = [
    ...new Map(places.filter(({ host }) => isLocalName(host)).map((each) => [keyOf(each), each])).values(),
  ];
  const ofMachine =
    main === undefined
      ? local.slice(0, local.length === 1 ? 1 : 0)
      : local.filter((each) => keyOf(each) === keyOf(main));
  return [...places.filter(({ host }) => hosts.includes(host)), ...ofMachine];
}

function ingressHosts({ chart }: WithChart): string[] {
  const rules = ofKind<Ingress>(chart!.objects, 'Ingress').flatMap(({ spec }) => spec?.rules ?? []);
  return rules.flatMap(({ host }) => host ?? []);
}

/** Returns the routes, and the workloads that the script calls. An entry that is not tested counts as a proxy. */
function routesOf(
  map: ReadonlyMap<string, Destination>,
  main: Destination,
  places: readonly HostPort[],
  { chart, kubernetes }: WithChart,
): { routes: RoutesRecord; called: string[] } {
  const workloads = workloadsOf(chart!.objects);
  const workloadOf = ({ service }: Destination) => {
    const names = workloadsBehind(service, workloads).map(({ name }) => name);
    return names.find((name) => kubernetes!.tested?.includes(name)) ?? names[0] ?? service.metadata.name;
  };
  const all = [...map].map(([address, destination]) => ({ address, service: workloadOf(destination) }));
  const entry = workloadOf(main);
  const { tested = [entry] } = kubernetes!;
  const served = tested.filter((name) => all.some(({ service }) => service === name));
  const called = [main, ...places.flatMap((place) => map.get(keyOf(place)) ?? [])].map(workloadOf);
  return { routes: { all, tested, behind: tested.includes(entry) ? {} : { [entry]: served } }, called };
}

/** The copy has no Ingress that could end TLS. */
function isPlain(address: string): boolean {
  return !/^(https|wss):/i.test(address);
}

function keyOf({ host, port }: HostPort): string {
  return `${host}:${port}`;
}
