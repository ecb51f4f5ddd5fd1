/** Where the services of a project push their telemetry, and for which of the receivers a run stands in. */

import { type HostPort, isLoopbackName } from '../../model/routes.ts';
import { type Destination, VENDOR } from '../telemetry/collector.ts';
import { type Store, storeNamed } from '../telemetry/stores.ts';
import { OTLP_PORTS, redirectText, redirectVariables } from '../telemetry/variables.ts';
import { collectorOf, isCollector, runsCollector, variablesOf } from './collectors.ts';
import { Hosts } from './hosts.ts';
import { hostsIn, type Setting, settingsOf } from './named_hosts.ts';
import type { ComposeProject, Service } from './project.ts';
import { isProxy } from './roles.ts';
import { PrometheusContainer } from './scrape_container.ts';
import { dockerfileOf, type Endpoint, hostNamesOf, OBSERVER_LABEL, programsOf, whyLeftOut } from './services.ts';

/** The name under which every container of a copy reaches the run. */
export const RECEIVER = { host: 'gameday-intake', port: 4318, url: 'http://gameday-intake:4318' } as const;

/** The part of a layout that says what a run starts. A project with Gameday's labels has no `replaced`. */
interface StartedServices {
  readonly project: ComposeProject;
  readonly started: readonly string[];
  readonly nodes: readonly Endpoint[];
  readonly replaced?: ReadonlyMap<string, string>;
}

/** Matches programs other than the collector that pass telemetry on. */
const AGENT = /^(alloy|grafana-agent|vmagent(-prod)?|promtail|telegraf|vector|fluent-bit)$/;
const VENDOR_AGENT =
  /(^|\/)(datadog(hq)?\/(agent|dogstatsd)|newrelic\/infrastructure|dynatrace\/oneagent|instana\/agent|elastic-agent|cloudwatch-agent|aws-xray-daemon)\b/;
/** Matches the programs that read a store only to watch the system. */
const MONITORING = /^(vmalert|vmauth|tempo|loki|thanos|perses|karma)/;
const RECEIVER_FLAG = /(otlp|write)-receiver/;

/**
 * Marks as observers the services in whose place a run takes the pushes, so that it does not start them.
 * @param named the services that the manifest names, which start in any case
 */
export function withReplaced(project: ComposeProject, named: readonly string[]) {
  const replaced = new Map<string, string>();
  const services = Object.entries(project.services).map(([name, service]) => {
    const isDecided = named.includes(name) || service.labels?.[OBSERVER_LABEL] === 'false';
    const reason = isDecided ? undefined : whyReplaced(project, name);
    if (reason === undefined) return [name, service] as const;
    replaced.set(name, reason);
    return [name, { ...service, labels: { ...service.labels, [OBSERVER_LABEL]: 'true' } }] as const;
  });
  return { project: { ...project, services: Object.fromEntries(services) }, replaced };
}

function whyReplaced(project: ComposeProject, name: string): string | undefined {
  const service = project.services[name]!;
  if (isStore(service)) return isUsed(project, name) ? undefined : 'it stores telemetry, as the run does';
  if (VENDOR_AGENT.test(service.image ?? '')) return "it is a vendor's agent";
  if (runsCollector(service) && collectorOf(project, service) === undefined)
    return 'Gameday cannot tell where it sends data (mount its configuration)';
  const outside = isAgent(service) ? outsideOfAgent(project, service) : undefined;
  if (outside !== undefined) return `it sends to ${outside}, which Gameday cannot redirect to the run`;
  return isAgent(service) || isCollector(service, project) ? whyLeftOut(name, service) : undefined;
}

/** Whether the service is a Prometheus that takes pushes. */
export function takesPushes(service: Service): boolean {
  return RECEIVER_FLAG.test([service.entrypoint, service.command, dockerfileOf(service)].flat().join(' '));
}

/** Returns the store that the service is, if Gameday knows it. Jaeger's image is `all-in-one`, so a name counts for traces. */
export function storeOf(name: string, service: Service): Store | undefined {
  if (runsCollector(service)) return undefined;
  const programs = programsOf(service).flatMap((each) => [each, `${each} ${service.command?.[0]}`]);
  const byName = storeNamed(service.image?.includes('jaegertracing/') ? 'jaeger' : name);
  return storeNamed(...programs) ?? (byName?.takesOnlyTraces && byName);
}

/** Returns the flags for PromQL of the Prometheus that evaluates the rules. Undefined if the project does not show them. */
export function featuresAtHome(project: ComposeProject): string[] | undefined {
  if (Object.values(project.services).some(storesMetrics)) return undefined;
  return new PrometheusContainer(project).features?.filter((name) => name.startsWith('promql-'));
}

/** Whether it is a store of metrics other than Prometheus, which a run never starts. */
function storesMetrics(service: Service): boolean {
  const store = storeOf('', service);
  return store !== undefined && !store.takesOnlyTraces && store.name !== 'Prometheus';
}

function isStore(service: Service): boolean {
  const { image = '', volumes = [], configs = [] } = service;
  // With a configuration of its own, Jaeger may compute metrics from the spans.
  const isPlainJaeger = /jaegertracing\/(all-in-one|jaeger)(?![\w-])/.test(image) && configs.length === 0;
  return isPlainJaeger ? volumes.every(({ type }) => type !== 'bind') : storesMetrics(service);
}

/** Whether a service of the system has a URL of the store that is no exporter's, so that it may read from it. */
function isUsed(project: ComposeProject, store: string): boolean {
  const names = hostNamesOf(project, store);
  return Object.entries(project.services).some(([name, service]) => {
    const isOfMonitoring = [name, ...programsOf(service)].some((word) => MONITORING.test(word));
    if (isOfMonitoring || whyLeftOut(name, service) || isStore(service) || isAgent(service)) return false;
    const urls = redirectedSettings(project, service).flatMap(
      ({ text }) => text.match(/(?<=https?:\/\/)[\w.-]+/g) ?? [],
    );
    return urls.some((host) => names.includes(host)) && !isCollector(service, project);
  });
}

/** Returns a service's settings without the addresses that are known to be those of exporters. */
function redirectedSettings(project: ComposeProject, service: Service): Setting[] {
  const { variables } = redirectVariables(variablesOf(service), { receiverUrl: RECEIVER.url });
  const settings = settingsOf(project, { ...service, environment: { ...service.environment, ...variables } });
  return settings.map(({ where, text }) => ({ where, text: redirectText(text, { receiverUrl: RECEIVER.url }).text }));
}

export function isAgent(service: Service): boolean {
  return programsOf(service).some((each) => AGENT.test(each)) || /(^|\/)grafana\/agent\b/.test(service.image ?? '');
}

/** Returns an outside host or a vendor that an agent's settings still name when its known addresses are redirected. */
function outsideOfAgent(project: ComposeProject, service: Service): string | undefined {
  const hosts = new Hosts(project, Object.keys(project.services));
  const redirected = redirectedSettings(project, service);
  const isOutside = (address: HostPort) =>
    address.host !== RECEIVER.host && !isLoopbackName(address.host) && hosts.behind(address).length === 0;
  const outside = redirected.flatMap(hostsIn).find(({ host, port = 0 }) => isOutside({ host, port }));
  const plugins = redirected.flatMap(
    ({ text }) => text.match(/(?<=(exporter\.|outputs\.|\b(type|name)[ \t:="]{1,12}))\w+/gi) ?? [],
  );
  if (outside === undefined && service.build !== undefined) return 'addresses in its image';
  return outside?.host ?? plugins.find((plugin) => VENDOR.test(plugin));
}

/** Says what the service `from` finds at an address. */
export function destinationOf(
  { project, started, nodes }: StartedServices,
  from: string,
  address: HostPort,
): Destination {
  if (isLoopbackName(address.host)) return 'member';
  const name = new Hosts(project, started).behind(address)[0]?.service;
  if (name === undefined) return 'outside';
  if (name === from) return 'member';
  if (!started.includes(name)) return 'store';
  const service = project.services[name]!;
  if (isCollector(service, project) || isAgent(service)) return 'collector';
  if (storeOf(name, service)?.takesOnlyTraces) return 'traces';
  if (!OTLP_PORTS.includes(address.port)) return 'member';
  if (isProxy(name, service)) return 'collector';
  // An unknown receiver may be a collector whose image says where it sends to.
  const isOfSystem = nodes.some((node) => node.service === name) || service.labels?.[OBSERVER_LABEL] === 'false';
  return isOfSystem ? 'member' : 'outside';
}

/** Lists the services that a run does not start, and whose pushes it takes. */
export function receiversOf({ project, started, replaced }: StartedServices): string[] {
  const isPrometheus = (name: string) => [name, ...programsOf(project.services[name]!)].includes('prometheus');
  const others = Object.keys(project.services).filter((name) => !started.includes(name));
  return others.filter((name) => replaced?.has(name) || isPrometheus(name) || takesPushes(project.services[name]!));
}

/** Whether the project has something that takes pushes, so that a service may push without a setting that shows it. */
export function mayPush({ project, started, replaced }: StartedServices): boolean {
  const others = Object.keys(project.services).filter((name) => !started.includes(name));
  return (
    others.some((name) => replaced?.has(name) || (replaced !== undefined && takesPushes(project.services[name]!))) ||
    started.some((name) => isCollector(project.services[name]!, project) || isAgent(project.services[name]!))
  );
}
