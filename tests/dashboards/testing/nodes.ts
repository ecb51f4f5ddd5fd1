/** Made-up series of three nodes, with values that are easy to work out. There is one for each metric on a dashboard. */
import { labelMatchers, parseExpression, selectorsOf } from '../../../orchestrator/inputs/rules/expression.ts';
import type { DashboardJson } from './grafana.ts';
import type { Labels, Recording } from './recording.ts';

/** The value of a gauge at each node, unless `OWN_VALUES` has it. */
export const GAUGE = 7;
/** What a counter counts at each node in a busy second. */
export const RATE = 5;
/** All observations of a histogram are between 0.1 and 0.2. */
const BUCKETS = { '0.1': 0, '0.2': 1, '+Inf': 1 };
/** The seconds from the death of node 0 until node 1 leads. */
export const ELECTION_SECONDS = 2;

export interface Nodes {
  readonly job: string;
  /** The port of node 0. */
  readonly port: number;
  /** The seconds, both included, in which the counters count. */
  readonly busy: readonly [from: number, to: number];
  /** The seconds, both included, in which node 0 is dead. It leads until then. */
  readonly dead: readonly [from: number, to: number];
  /** Multiplies the ordinary gauges and counters, so that they show if they get into another run's panel. */
  readonly scale: number;
  /** The value of the counters that must stay 0, at each node. */
  readonly violations: number;
  /** The label `node`; by default the node's number. An empty one is left out. */
  readonly name?: (node: number) => string;
}

interface Moment extends Nodes {
  readonly node: number;
  readonly second: number;
  readonly labels: Labels;
}

function leader({ second, dead: [death] }: Moment): number | undefined {
  if (second < death) return 0;
  return second < death + ELECTION_SECONDS ? undefined : 1;
}

const OWN_VALUES: readonly (readonly [RegExp, (moment: Moment) => number])[] = [
  [/_is_leader$/, (moment) => Number(leader(moment) === moment.node)],
  [/_has_leader$/, (moment) => Number(leader(moment) !== undefined)],
  [/_leader_changes/, (moment) => Number(leader(moment) === 1)],
  [/^raft_role$/, (moment) => Number((leader(moment) === moment.node) === (moment.labels.role === 'leader'))],
  [/divergence|before_sync|evidence/, ({ violations }) => violations],
  [/stream_available|node_info/, () => 1],
  [/node_fault_active/, () => 0],
  [/^process_start_time/, ({ node, second, dead }) => (node === 0 && second > dead[1] ? 2 : 1)],
  // Memory grows by a byte a second.
  [/resident_memory|heap_size_used/, ({ second, scale }) => 1000 + second * scale],
  [/limit_bytes|max_fds|quota/, () => 10_000],
];

/** The values of the labels that dashboards choose by. Any other label has the value `a`. */
const LABEL_VALUES: Readonly<Record<string, Readonly<Record<string, readonly string[]>>>> = {
  http_requests_total: { status: ['200', '201', '404', '503'] },
  raft_role: { role: ['leader', 'follower'] },
  graph_changes_total: { outcome: ['changed', 'refused'] },
  avalanche_transactions_total: { outcome: ['final', 'reversed'] },
};

/** The nodes' metrics that the dashboards read, each with the values of its labels. */
export function metricsOf(dashboards: readonly DashboardJson[]): Map<string, Record<string, readonly string[]>> {
  const metrics = new Map<string, Record<string, readonly string[]>>();
  for (const { expr } of dashboards.flatMap(({ panels }) => panels.flatMap(({ targets = [] }) => targets))) {
    const grouped = [...expr.matchAll(/\bby \(([^)]*)\)/g)].flatMap(([, labels]) => labels!.split(', '));
    for (const { name, text } of selectorsOf(parseExpression(expr.replace(/\$__\w+/g, '1m')))) {
      if (name === null || !text.includes('job=~"$job') || name === 'up' || name === 'ALERTS') continue;
      const labels = metrics.get(name) ?? {};
      for (const label of grouped) if (!['job', 'node', 'le'].includes(label)) labels[label] ??= ['a'];
      for (const { label, operator, value } of labelMatchers(text)) if (operator === '=') labels[label] = [value];
      metrics.set(name, { ...labels, ...LABEL_VALUES[name] });
    }
  }
  return metrics;
}

function combinations(values: Readonly<Record<string, readonly string[]>>): Labels[] {
  let all: Labels[] = [{}];
  for (const [label, each] of Object.entries(values))
    all = all.flatMap((labels) => each.map((value) => ({ ...labels, [label]: value })));
  return all;
}

function sampleOf(name: string, moment: Moment): number {
  const own = OWN_VALUES.find(([pattern]) => pattern.test(name));
  if (own !== undefined) return own[1](moment);
  const { node, second, busy, dead, scale, labels } = moment;
  if (!/_(total|sum|count|bucket)$/.test(name) || /keys_total/.test(name)) return GAUGE * scale;
  const secondsOf = ([from, to]: Nodes['busy']) => Math.max(0, Math.min(second, to, busy[1]) - from + 1);
  const count = RATE * scale * (secondsOf(busy) - (node === 0 ? secondsOf(dead) : 0));
  return labels.le === undefined ? count : count * BUCKETS[labels.le as keyof typeof BUCKETS];
}

export function recordNodes(recording: Recording, dashboards: readonly DashboardJson[], nodes: Nodes): void {
  const metrics = metricsOf(dashboards);
  for (const node of [0, 1, 2]) {
    const target = {
      job: nodes.job,
      instance: `127.0.0.1:${nodes.port + node}`,
      ...(nodes.name?.(node) !== '' && { node: nodes.name?.(node) ?? `${node}` }),
    };
    const isDead = (second: number) => node === 0 && second >= nodes.dead[0] && second <= nodes.dead[1];
    recording.add('up', target, (second) => Number(!isDead(second)));
    for (const [name, values] of metrics) {
      const buckets = name.endsWith('_bucket') ? { le: Object.keys(BUCKETS) } : undefined;
      for (const labels of combinations({ ...values, ...buckets })) {
        const sample = (second: number) => sampleOf(name, { ...nodes, node, second, labels });
        recording.add(name, { ...labels, ...target }, (second) => (isDead(second) ? undefined : sample(second)));
      }
    }
  }
}
