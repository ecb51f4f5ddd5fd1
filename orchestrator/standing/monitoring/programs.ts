/** The monitoring programs that `up --observe` starts next to the nodes. */
import { join } from 'node:path';
import type { ToolName } from '../../../tools/obtain.ts';
import type { ServerProgram } from '../../programs/process/server.ts';
import { NO_OTHER_ORIGINS } from '../../programs/prometheus/server.ts';

export const ADDRESSES = [
  'prometheus',
  'alertmanager',
  'collector',
  'spanMetrics',
  'jaeger',
  'jaegerOtlp',
  'grafana',
  'page',
] as const;
/** `127.0.0.1:port` each. */
export type Addresses = Readonly<Record<(typeof ADDRESSES)[number], string>>;

export const TRACING_TOOLS = ['otelcol-contrib', 'jaeger'] as const satisfies ToolName[];

export interface ObserverProgram extends Omit<ServerProgram, 'command'> {
  readonly tool: ToolName;
}

/** The programs share one working directory, which holds their data, `prometheus/` and `alertmanager.yml`. */
export function observerPrograms(root: string, at: Addresses): ObserverProgram[] {
  return [
    {
      name: 'prometheus',
      tool: 'prometheus',
      arguments: [
        '--config.file=prometheus/prometheus.yml',
        `--web.listen-address=${at.prometheus}`,
        '--storage.tsdb.path=tsdb',
        '--storage.tsdb.retention.size=2GB',
        '--scrape.discovery-reload-interval=500ms',
        '--web.enable-remote-write-receiver',
        NO_OTHER_ORIGINS,
        '--enable-feature=exemplar-storage',
      ],
      environment: {},
      url: `http://${at.prometheus}`,
      readyUrl: `http://${at.prometheus}/-/ready`,
    },
    {
      name: 'alertmanager',
      tool: 'alertmanager',
      // Without the last flag it listens for peers on all interfaces.
      arguments: [
        '--config.file=alertmanager.yml',
        `--web.listen-address=${at.alertmanager}`,
        '--storage.path=alertmanager',
        '--cluster.listen-address=',
      ],
      environment: {},
      url: `http://${at.alertmanager}`,
      readyUrl: `http://${at.alertmanager}/-/ready`,
    },
    {
      name: 'jaeger',
      tool: 'jaeger',
      arguments: [`--config=file:${join(root, 'otel/jaeger.yaml')}`],
      // Without `always_off`, Jaeger sends traces of its own queries to port 4317.
      environment: { JAEGER_ADDRESS: at.jaeger, JAEGER_OTLP_ADDRESS: at.jaegerOtlp, OTEL_TRACES_SAMPLER: 'always_off' },
      url: `http://${at.jaeger}`,
      readyUrl: `http://${at.jaeger}/api/services`,
    },
    {
      name: 'collector',
      tool: 'otelcol-contrib',
      arguments: [`--config=file:${join(root, 'otel/collector.yaml')}`],
      environment: {
        COLLECTOR_ADDRESS: at.collector,
        SPAN_METRICS_ADDRESS: at.spanMetrics,
        TRACE_STORE_URL: `http://${at.jaegerOtlp}`,
      },
      url: `http://${at.collector}`,
      readyUrl: `http://${at.spanMetrics}/metrics`,
    },
  ];
}
