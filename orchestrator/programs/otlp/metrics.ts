/** Reads who sends a push of metrics, and renames the metrics whose names are reserved. Prometheus reads all the rest. */
import protobuf from 'protobufjs';
import { ARRIVALS } from '../../model/pushes.ts';

/** The fields of OTLP's metrics.proto and of both versions of remote write that are read. All others stay as they are. */
const { root } = protobuf.parse(`syntax = "proto3";
  message Export { repeated ResourceMetrics resource_metrics = 1; }
  message ResourceMetrics { Resource resource = 1; repeated ScopeMetrics scope_metrics = 2; }
  message Resource { repeated KeyValue attributes = 1; }
  message KeyValue { string key = 1; AnyValue value = 2; }
  message AnyValue { optional string string_value = 1; }
  message ScopeMetrics { repeated Metric metrics = 2; }
  message Metric {
    string name = 1; Data gauge = 5; Data sum = 7; Data histogram = 9; Data exponential_histogram = 10; Data summary = 11;
  }
  message Data { repeated Point data_points = 1; }
  message Point { fixed64 time_unix_nano = 3; }

  message Write1 { repeated Series1 timeseries = 1; }
  message Series1 { repeated Label labels = 1; repeated Sample samples = 2; repeated Histogram histograms = 4; }
  message Label { string name = 1; string value = 2; }
  message Sample { int64 timestamp = 2; }
  message Histogram { int64 timestamp = 15; }

  message Write2 { repeated string symbols = 4; repeated Series2 timeseries = 5; }
  message Series2 { repeated uint32 labels_refs = 1; repeated Sample samples = 2; repeated Histogram histograms = 3; }`);

const KINDS = ['gauge', 'sum', 'histogram', 'exponentialHistogram', 'summary'] as const;

interface ResourceMetrics {
  readonly resource?: { readonly attributes?: readonly { key: string; value?: { stringValue?: string } }[] };
  readonly scopeMetrics?: readonly { readonly metrics?: readonly Metric[] }[];
}

type Metric = { name?: string } & {
  readonly [Kind in (typeof KINDS)[number]]?: { readonly dataPoints?: readonly { readonly timeUnixNano?: unknown }[] };
};

interface Series {
  readonly labels: readonly { readonly name: string; value: string }[];
  readonly labelsRefs: number[];
  readonly samples: readonly { readonly timestamp: unknown }[];
  readonly histograms: readonly { readonly timestamp: unknown }[];
}

export type MetricsFormat = 'json' | 'protobuf' | 'write1' | 'write2';

/** The samples of one `job` and `instance` in a push. Times are epoch milliseconds. */
export interface Batch {
  readonly job: string;
  readonly instance: string;
  from: number;
  to: number;
}

export interface Push {
  /** Without compression. */
  readonly body: Uint8Array;
  readonly batches: readonly Batch[];
  readonly samples: number;
}

/**
 * Throws if the body does not have the format.
 * @param reserved matches the names that get the prefix `exported_`
 */
export function readPush(body: Buffer, format: MetricsFormat, reserved: RegExp): Push {
  const type = root.lookupType({ json: 'Export', protobuf: 'Export', write1: 'Write1', write2: 'Write2' }[format]);
  const reader = Object.assign(protobuf.Reader.create(body), { discardUnknown: false });
  const message = format === 'json' ? JSON.parse(body.toString()) : type.decode(reader);
  const tally = new Tally(reserved);
  if (format === 'write1') for (const series of message.timeseries) readSeries1(series, tally);
  else if (format === 'write2') for (const series of message.timeseries) readSeries2(series, message.symbols, tally);
  else for (const resource of message.resourceMetrics ?? []) readResource(resource, tally);
  const encode = () => (format === 'json' ? Buffer.from(JSON.stringify(message)) : type.encode(message).finish());
  return { body: tally.hasRenamed ? encode() : body, batches: [...tally.batches.values()], samples: tally.samples };
}

/** Returns a push in JSON that has only one sample for each sender, at the time of its last one. */
export function arrivalsOf({ batches }: Push): Push {
  const dataPoints = batches.map(({ job, instance, to }) => ({
    asInt: 1,
    timeUnixNano: `${to}000000`,
    attributes: Object.entries({ job, instance }).map(([key, stringValue]) => ({ key, value: { stringValue } })),
  }));
  const metrics = [{ name: ARRIVALS.metric, gauge: { dataPoints } }];
  const body = Buffer.from(JSON.stringify({ resourceMetrics: [{ scopeMetrics: [{ metrics }] }] }));
  return { body, batches: [], samples: batches.length };
}

class Tally {
  readonly batches = new Map<string, Batch>();
  samples = 0;
  hasRenamed = false;
  readonly #reserved: RegExp;

  constructor(reserved: RegExp) {
    this.#reserved = reserved;
  }

  /** Returns the name under which the metric is to be stored. Prometheus may turn its dots into underscores. */
  stored(name = ''): string {
    if (!this.#reserved.test(name.replaceAll(/[^\w:]/g, '_'))) return name;
    this.hasRenamed = true;
    return `exported_${name}`;
  }

  add(job: string, instance: string, at: number): void {
    const key = `${job}\n${instance}`;
    const batch = this.batches.get(key) ?? { job, instance, from: at, to: at };
    batch.from = Math.min(batch.from, at);
    batch.to = Math.max(batch.to, at);
    this.batches.set(key, batch);
    this.samples += 1;
  }

  addSeries({ samples, histograms }: Series, job = '', instance = ''): void {
    for (const { timestamp } of [...samples, ...histograms]) this.add(job, instance, Number(timestamp));
  }
}

function readResource({ resource, scopeMetrics = [] }: ResourceMetrics, tally: Tally): void {
  const service = (part: string) =>
    resource?.attributes?.find(({ key }) => key === `service.${part}`)?.value?.stringValue ?? '';
  const job = [service('namespace'), service('name')].filter(Boolean).join('/');
  const instance = service('instance.id');
  for (const metric of scopeMetrics.flatMap(({ metrics = [] }) => metrics)) {
    metric.name = tally.stored(metric.name);
    for (const { timeUnixNano } of KINDS.flatMap((kind) => metric[kind]?.dataPoints ?? []))
      tally.add(job, instance, Math.floor(Number(timeUnixNano) / 1e6) || 0);
  }
}

function readSeries1(series: Series, tally: Tally): void {
  const label = (wanted: string) => series.labels.find(({ name }) => name === wanted);
  const name = label('__name__');
  if (name !== undefined) name.value = tally.stored(name.value);
  tally.addSeries(series, label('job')?.value, label('instance')?.value);
}

function readSeries2(series: Series, symbols: string[], tally: Tally): void {
  const references = series.labelsRefs;
  const place = (name: string) =>
    references.findIndex((_, at) => at % 2 === 1 && symbols[references[at - 1]!] === name);
  const label = (name: string) => symbols[references[place(name)]!];
  const name = tally.stored(label('__name__'));
  if (name !== (label('__name__') ?? '')) references[place('__name__')] = symbols.push(name) - 1;
  tally.addSeries(series, label('job'), label('instance'));
}
