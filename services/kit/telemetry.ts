import { trace } from '@opentelemetry/api';
import type { Logger } from './logger.ts';
import { type RequestTracing, traceRequests } from './request_spans.ts';
import { SCOPE } from './spans.ts';

export interface TelemetryOptions {
  /** Base URL of an OTLP/HTTP receiver, e.g. `http://127.0.0.1:4318`; null leaves it to the `OTEL_*` variables. */
  readonly endpoint: string | null;
  /** Share of requests that start a trace, 0 to 1. A request that belongs to a trace follows its parent's decision. */
  readonly ratio: number;
  readonly logger: Logger;
  readonly service: { readonly name: string; readonly instance: string; readonly version: string };
}

export interface Telemetry {
  /** Pass this to `createApp`. It is null when tracing is off. */
  readonly tracing: RequestTracing | null;
  /** Exports the remaining spans, and gives up after two seconds. */
  stop(): Promise<void>;
}

/** A node's defaults differ from the SDK's in these variables. */
const DEFAULTS = {
  OTEL_EXPORTER_OTLP_PROTOCOL: 'http/json',
  // A receiver that does not answer holds up the end of the process for this many milliseconds.
  OTEL_EXPORTER_OTLP_TIMEOUT: '2000',
  // A node that is killed loses the spans of this many milliseconds.
  OTEL_BSP_SCHEDULE_DELAY: '1000',
  // The detector `process` would send the command line, which may hold a token.
  OTEL_NODE_RESOURCE_DETECTORS: 'env',
};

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
    // A failure of tracing must not keep the node from serving.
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

  const { NodeSDK } = await import('@opentelemetry/sdk-node');
  const { resourceFromAttributes } = await import('@opentelemetry/resources');
  // An import of node:http loads undici, which takes 100 ms. The exporter would import it with its first batch, while clients wait.
  await import('node:http');
  const sdk = new NodeSDK({
    resource: resourceFromAttributes({
      'service.name': service.name,
      'service.instance.id': service.instance,
      'service.version': service.version,
    }),
    // Prometheus scrapes the metrics, and the logs go to the standard output.
    metricReaders: [],
    logRecordProcessors: [],
    // Traces are passed as arguments, because an active context slows every promise. The SDK accepts null; its type does not.
    contextManager: null as never,
  });
  sdk.start();
  // Without an exporter the SDK registers no tracer, and spans get no ids. This span never ends, so it is not sent.
  if (!trace.isSpanContextValid(trace.getTracer(SCOPE).startSpan('probe').spanContext()))
    throw new Error('OTEL_TRACES_EXPORTER names an unsupported exporter: use otlp, zipkin or console');
  const lost = (error: unknown) => logger.warn({ err: error }, 'the last spans could not be sent');
  return { tracing: traceRequests(sdkSamples ? 1 : ratio), stop: () => sdk.shutdown().catch(lost) };
}

/** Throws if the endpoint is no URL although the protocol needs one. The SDK would silently send to `localhost:4318`. */
function checkEndpoint(): void {
  const endpoint = variable('OTEL_EXPORTER_OTLP_TRACES_ENDPOINT') ?? variable('OTEL_EXPORTER_OTLP_ENDPOINT');
  const protocol = variable('OTEL_EXPORTER_OTLP_TRACES_PROTOCOL') ?? variable('OTEL_EXPORTER_OTLP_PROTOCOL');
  if (endpoint === undefined || protocol === 'grpc') return;
  if (/^https?:\/\//i.test(endpoint) && URL.canParse(endpoint)) return;
  throw new Error(
    'the OTLP endpoint is not an http:// or https:// URL; for gRPC, set OTEL_EXPORTER_OTLP_PROTOCOL=grpc',
  );
}

/** Returns the value of a variable. OpenTelemetry treats an empty one as unset. */
function variable(name: string): string | undefined {
  return process.env[name]?.trim() || undefined;
}
