/**
 * Receives what a system pushes by OTLP or remote write, so that a run needs no collector. Spans go to a file, metrics go
 * to Prometheus, and logs are dropped.
 */
import { ARRIVALS } from '../../model/pushes.ts';
import { Forwarder } from './forwarder.ts';
import type { Batch, MetricsFormat } from './metrics.ts';
import { SpanStore } from './span_store.ts';
import { type Export, listen, Refusal } from './transport.ts';

export interface ReceiverOptions {
  /** The port to listen on; by default any free one. */
  readonly port?: number | undefined;
  /** Without it, spans are dropped. */
  readonly spanFile?: string | undefined;
  /** Matches the names that pushed metrics must not have. */
  readonly reserved: RegExp;
  readonly seriesMax?: number;
}

export type Signal = 'spans' | 'metrics' | 'logs';

/** Each reason for a loss is reported once. It has no signal if the export was not understood. */
export type Report =
  | { readonly batches: readonly Batch[]; readonly arrivedAt: number }
  | { readonly lost: Signal | undefined; readonly reason: string; readonly isLasting?: boolean | undefined };

export interface Receiver {
  readonly port: number;
  /** Metrics wait until this names a Prometheus. After null, they are dropped. */
  forwardTo(prometheusUrl: string | null): void;
  close(): void;
}

const REPORTS_MAX = 10;

/** Backends put OTLP's paths below a prefix, and each has its own path for remote write. */
const PATHS = [
  ['spans', /\/v1\/traces\/?$|\.TraceService\/Export$/],
  ['logs', /\/v1\/logs\/?$|\.LogsService\/Export$|\/loki\/api\/v1\/push$/],
  ['metrics', /\/v1\/metrics\/?$|\.MetricsService\/Export$|\/opentelemetry\/api\/v1\/push$/],
] as const;
const WRITE = 'x-prometheus-remote-write';
const WRITE_PATH = /\/(write|push|receive)\/?$/;

export async function startReceiver(options: ReceiverOptions, report: (report: Report) => void): Promise<Receiver> {
  const reported = new Set<string>();
  const lose = (lost: Signal | undefined, reason: string, isLasting?: boolean) => {
    // What a reason quotes in brackets differs from push to push.
    const kind = reason.replace(/\(.*\)/, '');
    if (!isLasting && (reported.has(kind) || reported.size === REPORTS_MAX)) return;
    reported.add(kind);
    report({ lost, reason, isLasting });
  };
  let forwarder: Forwarder | undefined = new Forwarder(
    {
      stored: ({ batches }, arrivedAt) => report({ batches, arrivedAt }),
      lost: (reason, isLasting) => forwarder && lose('metrics', reason, isLasting),
    },
    options.seriesMax ?? 200_000,
  );
  const spans = options.spanFile === undefined ? undefined : new SpanStore(options.spanFile);
  // The library for protobuf is slow to load, and the nodes wait for the receiver.
  const take = async (sent: Export) => {
    const signal = signalOf(sent);
    if (signal === undefined)
      throw new Refusal(404, `a run accepts only OTLP and remote write (got POST ${sent.path.slice(0, 80)})`);
    const format = formatOf(sent);
    const body = await sent.read();
    if (signal === 'spans' && spans !== undefined) {
      const { readExport } = await import('./decode.ts');
      spans.add(decoded(() => readExport(body, format === 'json' ? format : 'protobuf')));
    }
    if (signal !== 'metrics' || (forwarder === undefined && format !== 'write2')) return undefined;
    const { arrivalsOf, readPush } = await import('./metrics.ts');
    const push = decoded(() => readPush(body, format, options.reserved));
    if (ARRIVALS.header in sent.headers) forwarder?.add(arrivalsOf(push), 'json');
    else forwarder?.add(push, format);
    // A sender of remote write 2.0 takes an answer without counts for a failure. It looks only at their sum.
    return {
      [`${WRITE}-samples-written`]: push.samples,
      [`${WRITE}-histograms-written`]: 0,
      [`${WRITE}-exemplars-written`]: 0,
    };
  };
  const server = await listen(options.port ?? 0, {
    take,
    refused: (reason, sent) => lose(sent && signalOf(sent), reason),
  });
  return {
    port: server.port,
    close() {
      server.close();
      spans?.flush();
    },
    forwardTo(url) {
      if (url === null) forwarder = undefined;
      else forwarder?.start(url);
    },
  };
}

/** Answers every export and keeps nothing, for an experiment without Prometheus. */
export async function startSink(): Promise<Receiver> {
  const receiver = await startReceiver({ reserved: /^$/ }, () => undefined);
  receiver.forwardTo(null);
  return receiver;
}

function otlpSignalOf({ path }: Export): Signal | undefined {
  return PATHS.find(([, pattern]) => pattern.test(path))?.[0];
}

function signalOf(sent: Export): Signal | undefined {
  const isWrite = WRITE_PATH.test(sent.path) || `${WRITE}-version` in sent.headers;
  return otlpSignalOf(sent) ?? (isWrite ? 'metrics' : undefined);
}

function formatOf(sent: Export): MetricsFormat {
  const type = sent.headers['content-type'] ?? '';
  if (otlpSignalOf(sent) === undefined) {
    if (sent.headers['content-encoding'] === 'snappy') return type.includes('write.v2') ? 'write2' : 'write1';
    // The agent of VictoriaMetrics changes to snappy after this answer.
    throw new Refusal(415, 'remote write has to be compressed with snappy');
  }
  if (/^application\/(x-protobuf|grpc)/.test(type)) return 'protobuf';
  if (type.startsWith('application/json')) return 'json';
  throw new Refusal(415, `OTLP has to be protobuf or JSON (got ${type.slice(0, 80) || 'no Content-Type'})`);
}

/** The message of a parser may quote the body, which may hold users' data. */
function decoded<Result>(decode: () => Result): Result {
  try {
    return decode();
  } catch {
    throw new Refusal(400, "a request cannot be decoded: check the exporter's protocol");
  }
}
