/**
 * The dashboard that breaks down request time, from the collector's span metrics. A run has no collector, so its report
 * leaves this dashboard out.
 */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { stat, timeseries } from './panels.ts';
import { bucketQuantile, orZeroOf } from './queries.ts';
import { RUN } from './variables.ts';

const SPANS = `service_name=~"gameday-($job)",${RUN}`;
const calls = (more = '') =>
  `sum by (span_name) (rate(traces_span_metrics_calls_total{${SPANS}${more}}[$__rate_interval]))`;

const slo = [
  stat({
    title: 'Collector up',
    description: '0 means that the collector is down and traces are lost. The nodes keep serving requests.',
    unit: 'none',
    query: { expr: `min(up{job="collector",${RUN}})`, legend: 'up' },
    red: { below: 1 },
  }),
];

const red = [
  timeseries({
    title: 'Span duration, p99',
    description: 'Which step of the traced requests is slow.',
    unit: 's',
    width: 24,
    queries: [
      {
        expr: bucketQuantile(0.99, 'traces_span_metrics_duration_seconds', SPANS, ['span_name']),
        legend: '{{span_name}}',
      },
    ],
  }),
  timeseries({
    title: 'Spans',
    description: 'Spans received by the collector, before sampling.',
    unit: 'ops',
    queries: [{ expr: calls(), legend: '{{span_name}}' }],
  }),
  timeseries({
    title: 'Failed spans',
    description: 'Spans that ended with an error. The trace store keeps all of their traces.',
    unit: 'ops',
    queries: [{ expr: orZeroOf(calls(',status_code="STATUS_CODE_ERROR"'), calls()), legend: '{{span_name}}' }],
  }),
];

export const traces: Dashboard = dashboard({
  uid: 'gameday-traces',
  title: 'Gameday / Traces',
  description: 'Where does the time of a request go?',
  rows: { slo, red },
});
