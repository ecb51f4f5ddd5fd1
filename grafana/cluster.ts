/** A cluster that stands without a run, as in `up --observe` or in production. It has no k6 and no orchestrator. */
import type { Dashboard } from '@grafana/grafana-foundation-sdk/dashboard';
import { dashboard } from './dashboard.ts';
import { scrapePanels } from './every_system.ts';
import { nodePanels, requestPanels, resourcePanels } from './nodes.ts';
import { stat, timeSinceStart, timeseries } from './panels.ts';
import {
  alertsIn,
  alertsNow,
  atEnd,
  bucketQuantileInAll,
  countOfNodes,
  last,
  nowOrAfterRun,
  orNoAlerts,
  orNone,
  orZero,
  untilRunEnds,
} from './queries.ts';
import { NODES } from './variables.ts';

const UP = `up{${NODES}}`;
const NO_REQUESTS = 'No requests';
/** A node that starts answers `/ready` with 503, which is no error of a client's request. */
const OF_CLIENTS = `${NODES},route!~"/(health|ready|metrics)"`;
const requests = (more = '') => `sum(increase(http_requests_total{${OF_CLIENTS}${more}}[$__range]))`;
const FAILED = ',status=~"5.."';

const slo = [
  stat({
    title: 'Nodes up',
    description: 'Nodes that Prometheus can scrape at the end of the time range.',
    unit: 'none',
    query: { expr: countOfNodes(atEnd('up')), legend: 'nodes' },
    red: { below: 1 },
  }),
  stat({
    title: 'Nodes down',
    description: 'Nodes that Prometheus fails to scrape at the end of the time range. Must be 0.',
    unit: 'none',
    query: { expr: `sum(1 - ${nowOrAfterRun(UP, last(UP))})`, legend: 'nodes' },
    red: { above: 1 },
  }),
  stat({
    title: 'Alerts firing',
    description: 'Distinct alerts firing at the end of the time range. The chart below names them.',
    unit: 'none',
    query: {
      expr: orNoAlerts(`count(count by (alertname) (${untilRunEnds(alertsNow('firing'), '15s')}))`),
      legend: 'alerts',
    },
    red: { above: 1 },
  }),
  stat({
    title: 'Restarts',
    description: 'Node restarts in the time range.',
    unit: 'none',
    query: { expr: `sum(changes(process_start_time_seconds{${NODES}}[$__range]))`, legend: 'restarts' },
  }),
  stat({
    title: 'Server errors',
    description: 'Share of requests answered with 5xx in the time range. Requests to a dead node are not counted.',
    unit: 'percentunit',
    decimals: 2,
    noValue: NO_REQUESTS,
    query: { expr: `(${orZero(requests(FAILED))}) / ${requests()}`, legend: 'errors' },
  }),
  stat({
    title: 'Request p99',
    description: 'Request latency in the time range, measured by the nodes.',
    unit: 's',
    noValue: NO_REQUESTS,
    query: { expr: bucketQuantileInAll(0.99, 'http_request_duration_seconds', OF_CLIENTS), legend: 'p99' },
  }),
  timeseries({
    title: 'Firing alerts',
    description: 'How many instances of each alert fire. `gameday explain` shows the runbook of an alert.',
    unit: 'none',
    width: 24,
    steps: true,
    queries: [{ expr: orNone(`count by (alertname) (${alertsIn('firing')})`, 'alertname'), legend: '{{alertname}}' }],
  }),
];

export const cluster: Dashboard = dashboard({
  uid: 'gameday-cluster',
  title: 'Gameday / Cluster',
  description: 'Is the cluster healthy? It uses only the metrics of the nodes, so it needs no run.',
  rows: {
    slo,
    red: requestPanels,
    own: nodePanels,
    use: resourcePanels,
    telemetry: [...scrapePanels(), timeSinceStart()],
  },
});
