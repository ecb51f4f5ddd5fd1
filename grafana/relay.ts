/** The relay between the nodes of the graph. The containers' Prometheus scrapes it; a run does not. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { stat, timeseries } from './panels.ts';
import { RUN } from './variables.ts';

const connections = stat({
  title: 'Connected nodes',
  description: 'A disconnected node receives no changes.',
  unit: 'none',
  query: { expr: `sum(graph_relay_connections{${RUN}})`, legend: 'nodes' },
  red: { below: 1 },
});

const messages = timeseries({
  title: 'Messages',
  description: 'Messages that the relay forwarded or refused.',
  unit: 'ops',
  queries: [
    { expr: `sum(rate(graph_relay_messages_total{${RUN}}[$__rate_interval]))`, legend: 'forwarded' },
    {
      expr: `sum by (reason) (rate(graph_relay_refused_total{${RUN}}[$__rate_interval]))`,
      legend: 'refused {{reason}}',
    },
  ],
});

export const relay: Dashboard = dashboard({
  uid: 'gameday-relay',
  title: 'Gameday / GUN relay',
  description: 'Do messages get through the relay?',
  system: 'graph',
  rows: { slo: [connections], red: [messages] },
});
