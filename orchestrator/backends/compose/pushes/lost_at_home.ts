/** Finds the pushes that the run takes, but that the team's own Prometheus would refuse. */

import { listText } from '../../../../basics/list_text.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { settingsOf } from '../../../inputs/compose/named_hosts.ts';
import { PrometheusContainer } from '../../../inputs/compose/scrape_container.ts';
import { programsOf } from '../../../inputs/compose/services.ts';
import { type WrittenAddress, writtenAddresses } from '../../../inputs/telemetry/variables.ts';

/** Returns a sentence for each reason. */
export function lostAtHome({ project, started, scrapeSources }: Layout): string[] {
  const prometheus = scrapeSources.file?.container ?? new PrometheusContainer(project);
  // Another program under that name, such as VictoriaMetrics, has other flags.
  if (prometheus.service === undefined || !programsOf(prometheus.service).includes('prometheus')) return [];
  const hosts = new Hosts(project, started);
  const losses = started.flatMap((name) =>
    settingsOf(project, project.services[name]!)
      .flatMap(({ text }) => writtenAddresses(text))
      .filter(({ address }) => project.services[hosts.behind(address)[0]?.service ?? ''] === prometheus.service)
      .flatMap((found) => ({ name, reason: whyRefused(found, prometheus) })),
  );
  return [...new Set(losses.flatMap(({ reason }) => reason ?? []))].map((reason) => {
    const names = new Set(losses.filter((each) => each.reason === reason).map(({ name }) => name));
    return `the run receives the pushes of ${listText([...names])}, but in your own stack they are lost, and no alert on them can fire: your Prometheus ${reason}`;
  });
}

function whyRefused({ key, value }: WrittenAddress, prometheus: PrometheusContainer): string | undefined {
  const isOld = prometheus.isBeforeVersion3;
  const lack = (flag: string) => (prometheus.hasFlag(flag) ? undefined : `is missing --${flag}`);
  if (value.includes('/api/v1/write'))
    return isOld && prometheus.hasFeature('remote-write-receiver')
      ? undefined
      : lack('web.enable-remote-write-receiver');
  if (!value.includes('/api/v1/otlp')) return key.includes('OTLP') ? 'accepts OTLP only under /api/v1/otlp' : undefined;
  if (!isOld) return lack('web.enable-otlp-receiver');
  return prometheus.hasFeature('otlp-write-receiver') ? undefined : 'is missing --enable-feature=otlp-write-receiver';
}
