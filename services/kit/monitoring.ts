import { createMetrics, type Metrics } from '../../basics/metrics.ts';
import type { Running } from './program.ts';
import type { RequestTracing } from './request_spans.ts';
import { startTelemetry } from './telemetry.ts';

export interface MonitoringConfig {
  readonly nodeId: number | string;
  readonly otlpEndpoint?: string | null;
  readonly traceRatio: number;
}

/**
 * Starts the traces and metrics of a node. The last spans are sent at shutdown.
 * @param hasOwnExemplars whether scrapes show exemplars even when tracing is off
 */
export async function startMonitoring(
  { nodeId, otlpEndpoint = null, traceRatio }: MonitoringConfig,
  { system, version, logger, lifecycle }: Running,
  { hasOwnExemplars = false } = {},
): Promise<{ readonly metrics: Metrics; readonly tracing: RequestTracing | null }> {
  const node = String(nodeId);
  const service = { name: `gameday-${system}`, instance: node, version };
  const { tracing, stop } = await startTelemetry({ endpoint: otlpEndpoint, ratio: traceRatio, logger, service });
  lifecycle.opened('telemetry', stop);
  const metrics = createMetrics({ info: { system, node, version }, exemplars: hasOwnExemplars || tracing !== null });
  return { metrics, tracing };
}
