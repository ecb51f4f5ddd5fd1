/** Panels that the nodes of any system feed, with or without a run. */
import { heatmap, timeseries } from './panels.ts';
import { afterStart, bucketQuantile, eachSecond, nodeRate, rateBy, untilRunEnds } from './queries.ts';
import { NODES, RUN } from './variables.ts';

const UP = `up{${NODES}}`;
const EXPECTED = `(max(gameday_nodes_expected{${RUN}}) or count(${UP}))`;

export const requestPanels = [
  timeseries({
    title: 'HTTP requests by status',
    description: 'Responses of the nodes, by status. 5xx responses are expected only during a fault.',
    unit: 'ops',
    stacked: true,
    queries: [{ expr: rateBy('status', 'http_requests_total'), legend: '{{status}}' }],
  }),
  heatmap({
    title: 'HTTP request duration',
    description: 'Distribution of response times at the nodes. A second band far above the first means stalls.',
    unit: 's',
    expr: rateBy('le', 'http_request_duration_seconds_bucket'),
  }),
];

export const nodePanels = [
  timeseries({
    title: 'Reachable nodes',
    description: 'Nodes that Prometheus could scrape, and the number expected.',
    unit: 'none',
    steps: true,
    queries: [
      { expr: untilRunEnds(eachSecond(afterStart(`sum(${UP})`), 'min')), legend: 'up' },
      { expr: untilRunEnds(eachSecond(afterStart(EXPECTED))), legend: 'expected' },
    ],
  }),
  timeseries({
    title: 'Request duration by node, p99',
    description: 'If all nodes are slow, suspect the leader or the disk. If one is, suspect that node or its link.',
    unit: 's',
    queries: [
      { expr: bucketQuantile(0.99, 'http_request_duration_seconds', NODES, ['node']), legend: 'node {{node}}' },
    ],
  }),
];

export const resourcePanels = [
  timeseries({
    title: 'CPU',
    description: 'Cores used by each node. A single-threaded node is saturated at 1.',
    unit: 'none',
    queries: [{ expr: nodeRate('process_cpu_seconds_total'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Memory',
    description: 'Resident memory of each node. A line that keeps rising indicates a leak.',
    unit: 'bytes',
    queries: [{ expr: `process_resident_memory_bytes{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Event loop delay, p99',
    description: 'How long a ready callback waits. A delay above the heartbeat interval can trigger elections.',
    unit: 's',
    queries: [{ expr: `nodejs_eventloop_lag_p99_seconds{${NODES}}`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Requests in flight',
    description: 'Requests in progress on each node. At its limit, a node answers OVERLOADED.',
    unit: 'none',
    queries: [{ expr: `sum by (node) (http_requests_in_flight{${NODES}})`, legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Garbage collection',
    description: 'Share of the time spent collecting garbage.',
    unit: 'percentunit',
    queries: [{ expr: rateBy('node', 'nodejs_gc_duration_seconds_sum'), legend: 'node {{node}}' }],
  }),
  timeseries({
    title: 'Open files',
    description: 'File descriptors by node, sockets included. A line that keeps rising indicates a leak.',
    unit: 'none',
    queries: [{ expr: `process_open_fds{${NODES}}`, legend: 'node {{node}}' }],
  }),
];
