/** Finds the pushes of metrics that the run takes, but that never reach the team's own Prometheus. */

import { isCollector, variablesOf } from '../../../inputs/compose/collectors.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { settingsOf } from '../../../inputs/compose/named_hosts.ts';
import type { Service } from '../../../inputs/compose/project.ts';
import { PrometheusContainer } from '../../../inputs/compose/scrape_container.ts';
import { programsOf } from '../../../inputs/compose/services.ts';
import { isAgent, isStore, isTraceStore, takesPushes } from '../../../inputs/compose/telemetry.ts';
import {
  choosesOtlpMetrics,
  signalOf,
  type Variables,
  type WrittenAddress,
  writtenAddresses,
} from '../../../inputs/telemetry/variables.ts';
import type { PushLoss } from '../../../model/pushes.ts';

type Cause = Pick<PushLoss, 'reason' | 'remedy'>;

const ELSEWHERE = 'send them to your Prometheus or, if it scrapes the same metrics, set OTEL_METRICS_EXPORTER=none';

/**
 * Returns a loss for each reason. Whether the services push any metrics shows only in the run.
 * @param ofImages the variables that the image of each service sets
 */
export function lostAtHome(layout: Layout, ofImages?: ReadonlyMap<string, Variables>): PushLoss[] {
  const { project, started, scrapeSources } = layout;
  const prometheus = scrapeSources.file?.container ?? new PrometheusContainer(project);
  // Another program under that name, such as VictoriaMetrics, has other flags. Without any, the rules run somewhere else.
  if (prometheus.service === undefined || !programsOf(prometheus.service).includes('prometheus')) return [];
  const hosts = new Hosts(project, started);
  const isRelay = (service: Service) => isCollector(service, project) || isAgent(service);
  // A collector takes what its configuration says, whatever its name is, and does so in the run as at home.
  const takesOnlyTraces = (name: string, service: Service) => isTraceStore(name, service) && !isRelay(service);
  const hasReceiver = Object.entries(project.services).some(
    ([name, each]) => !takesOnlyTraces(name, each) && (takesPushes(each) || isStore(each) || isRelay(each)),
  );
  const environmentOf = (name: string) => ({ ...ofImages?.get(name), ...variablesOf(project.services[name]!) });
  const causesOf = (name: string): Cause[] => {
    const service = project.services[name]!;
    const all = settingsOf(project, service).flatMap(({ text }) => writtenAddresses(text));
    const exporters = ofMetrics(all, environmentOf(name));
    // The run gives such an SDK an address. Its own default is a port of its container.
    if (!hasReceiver && all.length > 0 && all.every((each) => signalOf(each) === 'traces'))
      return [{ reason: 'only the traces have an address', remedy: ELSEWHERE }];
    return exporters.flatMap((found) => {
      const receiver = hosts.behind(found.address)[0]?.service ?? '';
      const behind = project.services[receiver];
      const refusal = behind === prometheus.service && whyRefused(found, environmentOf(name), prometheus);
      if (refusal) return { reason: `your Prometheus ${refusal}`, remedy: 'correct that in your Compose project' };
      // A collector's address says nothing of its pipelines.
      const isRefused = behind !== undefined && takesOnlyTraces(receiver, behind) && !isRelay(service);
      return isRefused ? { reason: `${receiver} accepts only traces`, remedy: ELSEWHERE } : [];
    });
  };
  const losses = started.flatMap((name) => causesOf(name).map((cause) => ({ name, cause })));
  return [...Map.groupBy(losses, ({ cause }) => cause.reason).values()].map((same) => {
    const services = [...new Set(same.map(({ name }) => name))];
    // A relay pushes under the names of all.
    const others = services.some((name) => isRelay(project.services[name]!))
      ? []
      : started.filter((name) => !services.includes(name));
    const namesOf = (name: string) => environmentOf(name).OTEL_SERVICE_NAME ?? name;
    const lost = services.map(namesOf);
    return { services, ...same[0]!.cause, spared: others.map(namesOf).filter((name) => !lost.includes(name)) };
  });
}

/** An SDK's address for metrics takes the place of its general one. */
function ofMetrics(all: readonly WrittenAddress[], environment: Variables): WrittenAddress[] {
  const isGeneralUsed = !all.some((each) => signalOf(each) === 'metrics');
  const isOff = choosesOtlpMetrics(environment) === false;
  return all.filter((each) => {
    const signal = signalOf(each);
    if (!each.key.startsWith('OTEL_')) return signal === undefined || signal === 'metrics';
    return !isOff && (signal === undefined ? isGeneralUsed : signal === 'metrics');
  });
}

function whyRefused(
  { key, value }: WrittenAddress,
  environment: Variables,
  prometheus: PrometheusContainer,
): string | undefined {
  const isOld = prometheus.isBeforeVersion3;
  const lack = (flag: string) => (prometheus.hasFlag(flag) ? undefined : `is missing --${flag}`);
  if (value.includes('/api/v1/write'))
    return isOld && prometheus.hasFeature('remote-write-receiver')
      ? undefined
      : lack('web.enable-remote-write-receiver');
  if (!value.includes('/api/v1/otlp')) return key.includes('OTLP') ? 'accepts OTLP only under /api/v1/otlp' : undefined;
  if (/^OTEL_EXPORTER_OTLP_METRICS_/.test(key) && !value.includes('/v1/metrics'))
    return `needs the whole path /api/v1/otlp/v1/metrics in ${key}`;
  const protocol = environment.OTEL_EXPORTER_OTLP_METRICS_PROTOCOL ?? environment.OTEL_EXPORTER_OTLP_PROTOCOL;
  if (protocol === 'grpc' && key.startsWith('OTEL_')) return 'accepts OTLP only over HTTP, and not over gRPC';
  if (!isOld) return lack('web.enable-otlp-receiver');
  return prometheus.hasFeature('otlp-write-receiver') ? undefined : 'is missing --enable-feature=otlp-write-receiver';
}
