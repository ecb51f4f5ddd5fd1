/** Finds the Service of a chart that gets the load. */

import type { Service, ServicePort } from 'kubernetes-types/core/v1.d.ts';
import type { KubernetesChart } from '../../../api/kubernetes.ts';
import { GamedayError } from '../../model/error.ts';
import { type KubernetesObject, type Named, ofKind } from '../../model/kubernetes.ts';
import { type Rendered, sourceOf } from './render.ts';
import { isApplication } from './roles.ts';
import { workloadsBehind, workloadsOf } from './workloads.ts';

export interface Entry {
  readonly service: string;
  /** The port of the Service, which need not be that of its pods. */
  readonly port: number;
  /** The workloads whose pods are the nodes. */
  readonly tested: string[];
}

/** A Service with a port, by its number or name. */
interface Backend {
  readonly name?: string;
  readonly port?: string | number;
}

const HTTP_PORTS = [80, 443, 3000, 5000, 8000, 8080, 8443];

/** Returns undefined if the chart has no Service with a port. Throws USAGE if the manifest names what the chart lacks. */
export function entryOf(rendered: Rendered, chart: KubernetesChart): Entry | undefined {
  const workloads = workloadsOf(rendered.objects, chart.operated);
  const names = workloads.map(({ name }) => name);
  for (const name of chart.tested ?? []) if (!names.includes(name)) throw lacking('tested', 'workload', name, names);
  const services = ofKind<Service>(rendered.objects, 'Service').filter(({ spec }) => spec?.ports?.length);
  const behind = (service: Service) => workloadsBehind(service, workloads).map(({ name }) => name);
  const routed = rendered.objects.flatMap(backendsOf);
  // An earlier sign counts more than all later ones.
  const signs = (service: Named<Service>) => [
    behind(service).some((name) => chart.tested?.includes(name) ?? true),
    workloadsBehind(service, workloads).some(({ object }) => isApplication(object)),
    !/(^|-)(admin|docs|console|dashboard)(-|$)/.test(service.metadata.name),
    routed.some(({ name }) => name === service.metadata.name),
    !sourceOf(rendered, service).includes('/charts/'),
    service.spec!.ports!.some((port) => !isForMetrics(port)),
    ['LoadBalancer', 'NodePort'].includes(service.spec!.type!),
    service.spec!.ports!.some(isHttp),
    service.spec!.clusterIP !== 'None',
    service.metadata.name === rendered.release,
    /(^|-)(api|backend|server)$/.test(service.metadata.name),
  ];
  const [name, port] = chart.entry?.split(':') ?? [];
  const service = name === undefined ? best(services, signs) : services.find(({ metadata }) => metadata.name === name);
  if (service === undefined && name === undefined) return undefined;
  if (service === undefined)
    throw lacking(
      'entry',
      'Service',
      name!,
      services.map(({ metadata }) => metadata.name),
    );
  return {
    service: service.metadata.name,
    port: portOf(service, port, routed),
    tested: [...(chart.tested ?? behind(service))],
  };
}

function portOf({ metadata, spec }: Named<Service>, word: string | undefined, routed: readonly Backend[]): number {
  const ports = spec!.ports!;
  const isCalled = ({ name, port }: ServicePort, called: unknown) => [name, String(port)].includes(String(called));
  const signs = (port: ServicePort) => [
    (port.protocol ?? 'TCP') === 'TCP',
    routed.some((backend) => backend.name === metadata.name && isCalled(port, backend.port)),
    !isForMetrics(port),
    isHttp(port),
  ];
  const found = word === undefined ? best(ports, signs) : ports.find((port) => isCalled(port, word));
  if (found !== undefined) return Number(found.port);
  throw lacking(
    'entry',
    'port',
    `${metadata.name}:${word}`,
    ports.map(({ port }) => `${metadata.name}:${port}`),
  );
}

/** Returns the first of the items whose signs are best. */
function best<T>(items: readonly T[], signs: (item: T) => boolean[]): T | undefined {
  const score = (item: T) => signs(item).reduce((sum, sign) => 2 * sum + Number(sign), 0);
  return items.toSorted((a, b) => score(b) - score(a))[0];
}

function isForMetrics({ name = '' }: ServicePort): boolean {
  return /metric|prom|monitor|exporter|telemetry|health|pprof/.test(name);
}

function isHttp({ name, appProtocol, port }: ServicePort): boolean {
  return /\b(https?|web|api)\b/.test(`${name} ${appProtocol}`) || HTTP_PORTS.includes(port);
}

interface Route {
  readonly spec?: {
    readonly defaultBackend?: IngressBackend;
    readonly rules?: readonly {
      readonly http?: { readonly paths?: readonly { readonly backend?: IngressBackend }[] };
      readonly backendRefs?: readonly Backend[];
    }[];
    readonly to?: Backend;
  };
}

interface IngressBackend {
  readonly service?: { readonly name: string; readonly port?: { readonly number?: number; readonly name?: string } };
}

/** Returns where an Ingress, a route of the Gateway API or one of OpenShift leads. */
function backendsOf(object: KubernetesObject): Backend[] {
  if (!['Ingress', 'HTTPRoute', 'GRPCRoute', 'Route'].includes(object.kind)) return [];
  const { defaultBackend, rules, to } = (object as Route).spec ?? {};
  const paths = (rules ?? []).flatMap((rule) => rule.http?.paths ?? []);
  const services = [...paths.map(({ backend }) => backend), defaultBackend].flatMap(
    (backend) => backend?.service ?? [],
  );
  return [
    ...services.map(({ name, port }) => ({ name, port: port?.number ?? port?.name })),
    ...(rules ?? []).flatMap((rule) => rule.backendRefs ?? []),
    ...(to ? [to] : []),
  ];
}

function lacking(field: string, kind: string, name: string, names: readonly string[]): GamedayError {
  return new GamedayError(
    'USAGE',
    `kubernetes.${field}: the chart has no ${kind} ${name}. It has ${names.join(', ') || 'none'}`,
  );
}
