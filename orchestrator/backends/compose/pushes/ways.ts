/** Finds where the metrics that the run takes go in the team's own stack. */

import { collectorOf, variablesOf } from '../../../inputs/compose/collectors.ts';
import { Hosts } from '../../../inputs/compose/hosts.ts';
import type { Layout } from '../../../inputs/compose/layout.ts';
import { configurationFiles, settingsOf } from '../../../inputs/compose/named_hosts.ts';
import type { Service } from '../../../inputs/compose/project.ts';
import { destinationOf, isAgent, storeOf, takesPushes } from '../../../inputs/compose/telemetry.ts';
import { commonStore, type Store, storeNamed, storeRecord } from '../../../inputs/telemetry/stores.ts';
import { type MetricsExporter, metricsExporters, type Variables } from '../../../inputs/telemetry/variables.ts';
import type { StoreRecord } from '../../../model/pushes.ts';
import { collectorInRun } from './redirected_service.ts';

export interface Way extends MetricsExporter {
  /** The service that pushes. */
  readonly from: string;
  /** The service that receives, or else the host. */
  readonly to: string;
  readonly receiver: Service | undefined;
  readonly store: Store | undefined;
}

/** @param ofImages the variables that the image of each service sets */
export function waysOf(layout: Layout, ofImages?: ReadonlyMap<string, Variables>): Way[] {
  const { project, started } = layout;
  const hosts = new Hosts(project, started);
  return started.flatMap((from) => {
    const service = project.services[from]!;
    const collector = collectorOf(project, service);
    const environment = { ...ofImages?.get(from), ...variablesOf(service) };
    const texts = settingsOf(project, { ...service, environment } as Service).map(({ text }) => text);
    const exporters = collector
      ? collectorInRun(collector, from, layout).ofMetrics
      : metricsExporters(environment, texts);
    return exporters.flatMap((exporter) => {
      const to = hosts.behind(exporter.address)[0]?.service ?? exporter.address.host;
      const receiver = project.services[to];
      const store = receiver ? storeOf(to, receiver) : storeNamed(to);
      const isPassedOn = ['collector', 'member'].includes(destinationOf(layout, from, exporter.address));
      // An agent's address does not say which signals go there.
      return isPassedOn || (isAgent(service) && store?.takesOnlyTraces)
        ? []
        : { ...exporter, from, to, receiver, store };
    });
  });
}

/** Says how the team's store keeps what comes by OTLP. If no address is known, it is one of the project's stores. */
export function storeAtHome({ project }: Layout, ways: readonly Way[]): StoreRecord | undefined {
  const recordOf = ({ to, receiver = {}, store }: Pick<Way, 'to' | 'receiver' | 'store'>) => {
    const files = configurationFiles(project, receiver);
    const text = settingsOf(project, receiver)
      .map((each) => each.text)
      .join('\n');
    return storeRecord(to, store, {
      text,
      prometheus: files.find(({ target }) => /prometheus\.ya?ml$/.test(target))?.text,
    });
  };
  const stored = ways.filter(({ store }) => !store?.takesOnlyTraces);
  const byOtlp = stored.filter(({ protocol }) => protocol !== 'write');
  const ofProject = Object.entries(project.services)
    .map(([to, receiver]) => ({ to, receiver, store: storeOf(to, receiver) }))
    .filter(
      ({ receiver, store }) =>
        store && !store.takesOnlyTraces && (store.name !== 'Prometheus' || takesPushes(receiver)),
    );
  // With remote write, the sender chooses names and labels.
  if (byOtlp.length === 0 && stored.length > 0) return { name: stored[0]!.to, otlp: {} };
  const common = commonStore((byOtlp.length > 0 ? byOtlp : ofProject).map(recordOf));
  return common && (byOtlp.length > 0 && byOtlp.length === stored.length ? common : { ...common, lacks: undefined });
}
