import { trace } from '@opentelemetry/api';
import type { Logger } from './logger.ts';
import { type RequestTracing, traceRequests } from './request_spans.ts';
import { type SinkOptions, SpanSink } from './span_sink.ts';
import { recordSpansIn } from './spans.ts';

export interface TelemetryOptions {
  /** Base URL of an OTLP/HTTP receiver, e.g. `http://127.0.0.1:4318`; null leaves it to the `OTEL_*` variables. */
  readonly endpoint: string | null;
  /** Share of requests that start a trace, 0 to 1. A request that belongs to a trace follows its parent's decision. */
  readonly ratio: number;
  readonly logger: Logger;
  readonly service: { readonly name: string; readonly instance: string; readonly version: string };
}

export interface Telemetry {
  /** For `createApp`; null when off. */
  readonly tracing: RequestTracing | null;
  /** Sends what is still waiting; what cannot be sent within two seconds is given up. */
  stop(): Promise<void>;
}

/** The defaults of a node where they are not those of the SDK. */
const DEFAULTS = {
  OTEL_EXPORTER_OTLP_PROTOCOL: 'http/json',
  // A receiver that does not answer holds up the end of the process for this many milliseconds.
  OTEL_EXPORTER_OTLP_TIMEOUT: '2000',
  // The detector `process` would send the command line, which may hold a token.
  OTEL_NODE_RESOURCE_DETECTORS: 'env',
};

/** The default of `OTEL_BSP_SCHEDULE_DELAY`. A node that is killed loses the spans of this many milliseconds. */
const DELAY_MS = 1000;
/** The SDK's defaults of `OTEL_BSP_MAX_EXPORT_BATCH_SIZE` and `OTEL_BSP_MAX_QUEUE_SIZE`. */
const BATCH_SIZE = 512;
const QUEUE_SIZE = 2048;

/** The samplers that the SDK applies. With any other, or none, `traceRequests` draws the sample, which costs less. */
const SDK_SAMPLERS = ['always_on', 'always_off', 'traceidratio', 'parentbased_always_on', 'parentbased_always_off'];

/**
 * Starts OpenTelemetry's SDK for traces. The SDK takes its settings from the standard `OTEL_*` variables only, so this function reads and
 * sets them. When tracing is off the SDK is not imported, which shortens the start.
 */
export async function startTelemetry(options: TelemetryOptions): Promise<Telemetry> {
  try {
    if (isWanted(options.endpoint)) return await startSdk(options);
  } catch (error) {
    // A node serves without traces, too.
    options.logger.warn({ err: error }, 'no traces are sent');
  }
  return { tracing: null, stop: async () => {} };
}

function isWanted(endpoint: string | null): boolean {
  const exporter = variable('OTEL_TRACES_EXPORTER');
  if (variable('OTEL_SDK_DISABLED')?.toLowerCase() === 'true' || exporter === 'none') return false;
  return endpoint !== null || variable('OTEL_EXPORTER_OTLP_TRACES_ENDPOINT') !== undefined || exporter !== undefined;
}

async function startSdk({ endpoint, ratio, service, logger }: TelemetryOptions): Promise<Telemetry> {
  if (endpoint !== null) process.env.OTEL_EXPORTER_OTLP_ENDPOINT = endpoint;
  for (const [name, value] of Object.entries(DEFAULTS)) process.env[name] = variable(name) ?? value;
  checkEndpoint();
  const sdkSamples = SDK_SAMPLERS.includes(variable('OTEL_TRACES_SAMPLER') ?? '');
  // The SDK would complain of a sampler that it does not know.
  if (!sdkSamples) process.env.OTEL_TRACES_SAMPLER = 'parentbased_always_on';
  const batches = batchesIn(process.env);
  // Spans have waited in the sink, so the SDK is to send them at once. It takes no less.
  process.env.OTEL_BSP_SCHEDULE_DELAY = '1';

  const { NodeSDK, resources } = await import('@opentelemetry/sdk-node');
  const sdk = new NodeSDK({
    resource: resources.resourceFromAttributes({
      'service.name': service.name,
      'service.instance.id': service.instance,
      'service.version': service.version,
    }),
    // Prometheus scrapes the metrics, and the logs go to the standard output.
    metricReaders: [],
    logRecordProcessors: [],
    // A trace is handed on explicitly. A current context costs every promise and callback something. The SDK's type lacks null.
    contextManager: null as never,
  });
  sdk.start();
  const sink = new SpanSink(trace.getTracer('gameday'), { asksSampler: sdkSamples, ...batches });
  recordSpansIn(sink);
  const lost = (error: unknown) => logger.warn({ err: error }, 'the last spans could not be sent');
  const stop = () => {
    sink.flush();
    return sdk.shutdown().catch(lost);
  };
  return { tracing: traceRequests(sink, sdkSamples ? 1 : ratio), stop };
}

/** When the sink hands spans over, as the `OTEL_BSP_*` variables say. */
export function batchesIn(environment: NodeJS.ProcessEnv): Pick<SinkOptions, 'batchSize' | 'delayMs'> {
  const number = (name: string, least: number) => {
    const value = Number(environment[name]?.trim() || undefined);
    return value >= least ? Math.floor(value) : undefined;
  };
  const batchSize = Math.min(
    number('OTEL_BSP_MAX_EXPORT_BATCH_SIZE', 1) ?? BATCH_SIZE,
    number('OTEL_BSP_MAX_QUEUE_SIZE', 1) ?? QUEUE_SIZE,
  );
  return { batchSize, delayMs: number('OTEL_BSP_SCHEDULE_DELAY', 0) ?? DELAY_MS };
}

/** Throws if the endpoint is no URL although the protocol needs one. The SDK would silently send to `localhost:4318`. */
function checkEndpoint(): void {
  const endpoint = variable('OTEL_EXPORTER_OTLP_TRACES_ENDPOINT') ?? variable('OTEL_EXPORTER_OTLP_ENDPOINT');
  const protocol = variable('OTEL_EXPORTER_OTLP_TRACES_PROTOCOL') ?? variable('OTEL_EXPORTER_OTLP_PROTOCOL');
  if (endpoint === undefined || protocol === 'grpc') return;
  if (/^https?:\/\//i.test(endpoint) && URL.canParse(endpoint)) return;
  throw new Error('the OTLP endpoint is no http:// or https:// URL; for gRPC, set OTEL_EXPORTER_OTLP_PROTOCOL=grpc');
}

/** The value of a variable. OpenTelemetry treats an empty one as unset. */
function variable(name: string): string | undefined {
  return process.env[name]?.trim() || undefined;
}
