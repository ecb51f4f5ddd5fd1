/** Gives the receivers of the run's Prometheus the team's settings, so that pushed series have their names and labels. */
import { resolve } from 'node:path';
import type { Document } from 'yaml';
import type { SystemManifest } from '../../../api/system.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { PrometheusContainer } from '../../inputs/compose/scrape_container.ts';
import { isFields, readYamlFields } from '../../inputs/compose/yaml_file.ts';
import { parsePrometheusDuration } from '../../model/duration.ts';

const WINDOW = ['storage', 'tsdb', 'out_of_order_time_window'];

/** The feature flags that change what is stored of a push. */
const FEATURES = [
  'otlp-deltatocumulative',
  'otlp-native-delta-ingestion',
  'created-timestamp-zero-ingestion',
  'type-and-unit-labels',
];

/** Takes `otlp` from the team's `prometheus.yml`, and its window for late samples if that is longer than the run's. */
export function configureReceivers(configuration: Document, { files, compose }: SystemManifest, home: string): void {
  const file = files.prometheus ?? compose?.prometheus;
  if (file === undefined) return;
  const { otlp, storage } = readYamlFields(resolve(home, file));
  if (isFields(otlp)) configuration.set('otlp', otlp);
  const window = isFields(storage) && isFields(storage.tsdb) ? storage.tsdb.out_of_order_time_window : undefined;
  const ms = (duration: unknown) => parsePrometheusDuration(String(duration)) ?? 0;
  if (ms(window) > ms(configuration.getIn(WINDOW))) configuration.setIn(WINDOW, window);
}

/** With `type-and-unit-labels`, Gameday's own rules would find no match between series of different types. */
export function keepOwnSeriesPlain(configuration: Document, features: readonly string[]): void {
  if (!features.includes('type-and-unit-labels')) return;
  const path = ['scrape_configs', 0, 'metric_relabel_configs'];
  const steps = configuration.toJS().scrape_configs[0].metric_relabel_configs;
  configuration.setIn(path, [...steps, { action: 'labeldrop', regex: '__(type|unit)__' }]);
}

/** Unless the team's Prometheus takes OTLP, deltas are summed up: the team's backend may well take them. */
export function receiverFeatures(layout: Layout | undefined): string[] {
  const container = layout && (layout.scrapeSources.file?.container ?? new PrometheusContainer(layout.project));
  const features = FEATURES.filter((name) => container?.hasFeature(name));
  const takesOtlp = container?.hasFlag('web.enable-otlp-receiver') || container?.hasFeature('otlp-write-receiver');
  return takesOtlp || features.some((name) => name.includes('delta'))
    ? features
    : [...features, 'otlp-deltatocumulative'];
}
