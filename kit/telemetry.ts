import type { Logger } from './logger.ts';
import { type RequestTracing, traceRequests } from './request_spans.ts';

export interface TelemetryOptions {
  /** Base URL of an OTLP/HTTP receiver, e.g. `http://127.0.0.1:4318`; null turns tracing off. */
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

/** No answer from a receiver may hold up the end of the process for longer. */
const EXPORT_TIMEOUT_MS = 2000;
/** A node that is killed loses the spans of at most this time. */
const EXPORT_EVERY_MS = 1000;

/** Tracing by OpenTelemetry, with W3C context. When it is off the SDK is not even imported, which shortens the start. */
export async function startTelemetry(options: TelemetryOptions): Promise<Telemetry> {
  const { endpoint, logger } = options;
  try {
    if (endpoint !== null) return await sendTo(endpoint, options);
  } catch (error) {
    // Such as an endpoint that is meant for another protocol. A node serves without traces, too.
    logger.warn({ err: error }, 'no traces are sent');
  }
  return { tracing: null, stop: async () => {} };
}

async function sendTo(endpoint: string, { ratio, service, logger }: TelemetryOptions): Promise<Telemetry> {
  const [
    { BatchSpanProcessor, NodeTracerProvider, ParentBasedSampler, AlwaysOnSampler },
    { OTLPTraceExporter },
    { resourceFromAttributes },
  ] = await Promise.all([
    import('@opentelemetry/sdk-trace-node'),
    import('@opentelemetry/exporter-trace-otlp-http'),
    import('@opentelemetry/resources'),
  ]);
  const exporter = new OTLPTraceExporter({
    url: `${endpoint.replace(/\/+$/, '')}/v1/traces`,
    timeoutMillis: EXPORT_TIMEOUT_MS,
  });
  const provider = new NodeTracerProvider({
    spanProcessors: [new BatchSpanProcessor(exporter, { scheduledDelayMillis: EXPORT_EVERY_MS })],
    // `traceRequests` has drawn the sample.
    sampler: new ParentBasedSampler({ root: new AlwaysOnSampler() }),
    resource: resourceFromAttributes({
      'service.name': service.name,
      'service.instance.id': service.instance,
      'service.version': service.version,
    }),
  });
  provider.register();
  const lost = (error: unknown) => logger.warn({ err: error }, 'the last spans could not be sent');
  return { tracing: traceRequests(ratio), stop: () => provider.shutdown().catch(lost) };
}
