/**
 * Rewrites the configuration of a team's collector, so that it sends to the run and to nothing outside. Its receivers and
 * processors stay, so series have the names and labels that they have at home.
 */

import { listText } from '../../../basics/list_text.ts';
import { ARRIVALS } from '../../model/pushes.ts';
import { type HostPort, hostPortOf } from '../../model/routes.ts';
import { type Fields, fieldsOf, isFields, texts } from '../compose/yaml_file.ts';
import { type CollectorConfiguration, typeOf } from './collector_sources.ts';
import { withShortWaits } from './collector_waits.ts';
import type { MetricsExporter } from './variables.ts';

/**
 * What is at an address: a store for which the run stands in, a further collector, a store of traces that runs, another part of
 * the system, or none of these.
 */
export type Destination = 'store' | 'collector' | 'traces' | 'member' | 'outside';

export interface CollectorRedirectOptions {
  /** The URL of the run's receiver, as the collector reaches it. */
  readonly receiverUrl: string;
  readonly destinationOf: (address: HostPort) => Destination;
  /** Whether the run scrapes this port of the collector. */
  readonly isScraped: (port: number) => boolean;
  /** Whether the store at an address refuses metrics. */
  readonly takesOnlyTraces?: (address: HostPort) => boolean;
}

export interface RedirectedCollector {
  /** The whole configuration. It may hold secrets. */
  readonly fields: Fields;
  /** Sentences without a subject that say what was changed. */
  readonly notes: string[];
  /** The exporters whose metrics the run gets, as they are at home. */
  readonly ofMetrics: MetricsExporter[];
}

interface Exporter {
  readonly id: string;
  readonly action: 'keep' | 'redirect' | 'drop';
  readonly destination: Destination;
  readonly address: HostPort | undefined;
  /** How near its data are to those that the team's rules read, from 0. It is infinite if they do not reach the run. */
  readonly rank: number;
}

interface Pipeline {
  readonly signal: string;
  readonly receivers: readonly string[];
  readonly exporters: readonly Exporter[];
}

/** Matches the components of vendors and clouds, whose addresses are built in. */
export const VENDOR =
  /^(datadog|aws|google|azure|sigv4|sumologic|signalfx|sapm|coralogix|logzio|logicmonitor|honeycomb|sentry|mezmo|dataset|alibaba|tencent|new_?relic|dynatrace)/;
const GRPC = /^otlp(_grpc)?$/;
const HTTP = /^otlp_?http$/;
const REMOTE_WRITE = /^prometheus_?remote_?write$/;
export const LOCAL = /^(debug|logging|nop|file|prometheus|jaeger_storage_exporter)$/;
const ADDRESS_KEY = /(^|_)(endpoints?|urls?|brokers?|host(name)?s?|dsn|address(es)?|targets)$/;
/** Matches the settings of an exporter that belong to its old destination. */
const CONNECTION_KEY = /endpoint$|^(auth|authority|headers|tls|proxy_url|compression(_params)?|middlewares|http)$/;
/** Matches the connectors that give each of their pipelines other data. */
const ROUTER = /^(routing|failover|round_?robin)/;
const RANKS = { scraped: 0, collector: 1, store: 2, outside: 3, traces: 6, member: Infinity };

export function redirectCollector(
  configuration: CollectorConfiguration,
  options: CollectorRedirectOptions,
): RedirectedCollector {
  const { fields, resolved } = configuration;
  const service = fieldsOf(fields.service);
  const defined = fieldsOf(fields.exporters);
  const leaves = (settings: unknown) =>
    addressesIn(settings, resolved).some((address) => options.destinationOf(address) === 'outside');
  const exporters = Object.keys(defined).map((id) => exporterOf(id, configuration, options));
  const own = `${Object.keys(defined).map(typeOf).find(isOtlp) ?? 'otlphttp'}/gameday`;
  const { pipelines, used, ofMetrics } = redirectPipelines(configuration, exporters, own, options);
  const chosen = new Set(Object.values(pipelines).flatMap((pipeline) => texts(pipeline.exporters)));
  const redirected = exporters.filter(({ id, action }) => action === 'redirect' && chosen.has(id));
  const left = used.filter(({ id }) => !chosen.has(id));
  const newExporters = [...chosen].flatMap((id) => {
    if (id === witnessOf(own))
      return [[id, { ...redirectedSettings(id, {}, options.receiverUrl), headers: { [ARRIVALS.header]: '1' } }]];
    if (id === own || redirected.some((each) => each.id === id))
      return [[id, redirectedSettings(id, defined[id], options.receiverUrl)]];
    return id in defined ? [[id, defined[id]]] : [];
  });
  const { fields: prompt, shortened } = withShortWaits(fields, resolved, leaves);
  const rest = { ...prompt, exporters: Object.fromEntries(newExporters) };
  const isNeeded = (id: string) => JSON.stringify({ ...rest, service: {}, extensions: {} }).includes(`":"${id}"`);
  const extensions = Object.entries(fieldsOf(fields.extensions));
  const callers = extensions
    .filter(([id, settings]) => (VENDOR.test(id) || leaves(settings)) && !isNeeded(id))
    .map(([id]) => id);
  const telemetry = withoutItems(service.telemetry, leaves);
  const named = (all: readonly Exporter[]) => all.map(({ id, address }) => (address ? `${id} (${address.host})` : id));
  const dropped = [
    ...named(left),
    ...callers,
    ...(leaves(service.telemetry) ? ['the export of its own telemetry'] : []),
  ];
  return {
    fields: {
      ...rest,
      extensions: Object.fromEntries(extensions.filter(([id]) => !callers.includes(id))),
      service: {
        ...service,
        pipelines,
        extensions: texts(service.extensions).filter((id) => !callers.includes(resolved(id))),
        ...(isFields(telemetry) && { telemetry }),
      },
    },
    notes: [
      redirected.length > 0 && `sends to the run with ${listText(named(redirected))}`,
      chosen.has(own) && `gets the exporter ${own}, which sends to the run`,
      chosen.has(witnessOf(own)) && `gets the exporter ${witnessOf(own)}, which tells the run when metrics arrive`,
      dropped.length > 0 && `runs without ${listText(dropped)}`,
      shortened.length > 0 && `waits at most a second in ${listText(shortened)}`,
    ].filter((note) => note !== false),
    ofMetrics: ofMetrics.map(({ id, address = { host: typeOf(id), port: 0 } }) => {
      const { endpoint, metrics_endpoint: whole } = fieldsOf(defined[id]);
      const protocol = GRPC.test(typeOf(id)) ? 'grpc' : REMOTE_WRITE.test(typeOf(id)) ? 'write' : 'http';
      return { address, protocol, url: resolved(whole ?? endpoint), wholeIn: whole ? 'metrics_endpoint' : undefined };
    }),
  };
}

function exporterOf(
  id: string,
  { fields, resolved }: CollectorConfiguration,
  options: CollectorRedirectOptions,
): Exporter {
  const type = typeOf(id);
  const addresses = addressesIn(fieldsOf(fields.exporters)[id], resolved);
  if (LOCAL.test(type)) {
    const port = Number(/:(\d+)$/.exec(resolved(fieldsOf(fieldsOf(fields.exporters)[id]).endpoint))?.[1]);
    const destination = type.startsWith('jaeger') ? 'traces' : 'member';
    const rank = RANKS[type === 'prometheus' && options.isScraped(port) ? 'scraped' : destination];
    return { id, action: 'keep', destination, address: undefined, rank };
  }
  const all = VENDOR.test(type) ? [] : addresses.map(options.destinationOf);
  const destination = all.includes('outside') ? 'outside' : all.includes('store') ? 'store' : (all[0] ?? 'outside');
  const known = { id, destination, address: addresses[0] };
  if (destination !== 'store' && destination !== 'outside')
    return { ...known, action: 'keep', rank: RANKS[destination] };
  if (!isOtlp(type) && !REMOTE_WRITE.test(type)) return { ...known, action: 'drop', rank: RANKS.outside + 2 };
  // Of two outside backends, the rules more likely read the one that takes remote write.
  return { ...known, action: 'redirect', rank: RANKS[destination] + Number(destination === 'outside' && isOtlp(type)) };
}

/**
 * Gives each pipeline one way to the run, so that nothing arrives twice.
 * @param own the exporter to use where the team has none that can be redirected
 */
function redirectPipelines(
  { fields, resolved }: CollectorConfiguration,
  exporters: readonly Exporter[],
  own: string,
  options: CollectorRedirectOptions,
) {
  const written = Object.entries(fieldsOf(fieldsOf(fields.service).pipelines));
  const idsOf = (pipeline: unknown, key: string) => texts(fieldsOf(pipeline)[key]).map(resolved);
  const all = written.map(([name, pipeline]) => ({
    signal: typeOf(name),
    receivers: idsOf(pipeline, 'receivers'),
    exporters: exporters.filter(({ id }) => idsOf(pipeline, 'exporters').includes(id)),
  }));
  const bestOf = (signal: string, among: readonly Exporter[]) => {
    const rankOf = ({ address, rank }: Exporter) =>
      signal === 'metrics' && address && options.takesOnlyTraces?.(address) ? RANKS.traces : rank;
    return exporters
      .filter((each) => among.includes(each) && each.rank < Infinity)
      .sort((a, b) => rankOf(a) - rankOf(b))[0];
  };
  const ofMetrics = new Set<Exporter>();
  /** Whether other pipelines bring the data of all its receivers to the run by a better way. */
  const isRepeated = ({ signal, receivers }: Pipeline, way: Exporter) =>
    way.rank >= RANKS.outside &&
    receivers.every((receiver) => {
      const sharing = all.filter((other) => other.signal === signal && other.receivers.includes(receiver));
      return (
        !ROUTER.test(receiver) &&
        bestOf(
          signal,
          sharing.flatMap((other) => other.exporters),
        ) !== way
      );
    });
  const pipelines = written.flatMap(([name, settings], place) => {
    const pipeline = all[place]!;
    const best = bestOf(pipeline.signal, pipeline.exporters);
    const way = best && !isRepeated(pipeline, best) ? best : undefined;
    if (pipeline.signal === 'metrics' && way !== undefined && way.action !== 'keep') ofMetrics.add(way);
    const isGone = (id: string) =>
      pipeline.exporters.some(
        (each) => each.id === id && each.action !== 'keep' && (each !== way || each.action === 'drop'),
      );
    const needsOwn = way?.action === 'drop' || (way?.destination === 'traces' && pipeline.signal === 'traces');
    const ids = [...idsOf(settings, 'exporters').filter((id) => !isGone(id)), ...(needsOwn ? [own] : [])];
    if (way?.rank === RANKS.scraped) ids.push(witnessOf(own));
    return ids.length === 0 ? [] : [[name, { ...fieldsOf(settings), exporters: ids }] as const];
  });
  return {
    pipelines: Object.fromEntries(pipelines),
    used: [...new Set(all.flatMap((each) => each.exporters))],
    ofMetrics: [...ofMetrics],
  };
}

/** Names the exporter by which the run learns when the metrics that it scrapes have arrived. */
function witnessOf(own: string): string {
  return `${own}-arrivals`;
}

function redirectedSettings(id: string, settings: unknown, receiverUrl: string): Fields {
  const kept = Object.fromEntries(Object.entries(fieldsOf(settings)).filter(([key]) => !CONNECTION_KEY.test(key)));
  if (GRPC.test(typeOf(id))) return { ...kept, endpoint: new URL(receiverUrl).host, tls: { insecure: true } };
  return { ...kept, endpoint: HTTP.test(typeOf(id)) ? receiverUrl : `${receiverUrl}/api/v1/write` };
}

function addressesIn(value: unknown, resolved: CollectorConfiguration['resolved'], key = ''): HostPort[] {
  if (Array.isArray(value)) return value.flatMap((each) => addressesIn(each, resolved, key));
  if (isFields(value))
    return Object.entries(value).flatMap(([name, each]) =>
      name === 'headers' ? [] : addressesIn(each, resolved, name),
    );
  const address = ADDRESS_KEY.test(key) ? hostPortOf(resolved(value)) : undefined;
  return address === undefined ? [] : [address];
}

/** Removes the unwanted items from all lists, and the lists that become empty. */
function withoutItems(value: unknown, isUnwanted: (item: unknown) => boolean): unknown {
  if (Array.isArray(value)) return value.every(isUnwanted) ? undefined : value.filter((item) => !isUnwanted(item));
  if (!isFields(value)) return value;
  const entries = Object.entries(value).map(([key, each]) => [key, withoutItems(each, isUnwanted)]);
  return Object.fromEntries(entries.filter(([, each]) => each !== undefined));
}

function isOtlp(type: string): boolean {
  return GRPC.test(type) || HTTP.test(type);
}
