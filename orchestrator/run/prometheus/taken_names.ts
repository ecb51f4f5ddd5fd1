/**
 * Names of metrics under which Prometheus, k6, the orchestrator and recording rules speak. What a node exports under one of them is stored as
 * `exported_…`, as Prometheus does with labels: mixed with theirs, the `up` of an application would hide that its node is dead.
 */
import type { PromApi } from '../../programs/prometheus/api.ts';

/** Regular expressions, each for whole names. `gameday_node_…` is what nodes say about themselves. */
const TAKEN = [
  'up',
  'scrape_(?:duration_seconds|samples_scraped|samples_post_metric_relabeling|series_added|timeout_seconds|sample_limit|body_size_bytes)',
  'ALERTS|ALERTS_FOR_STATE',
  '(?:k6|gameday)_.+',
  '(?:gameday|judged):.+',
];
const OF_NODES = 'gameday_node_.+';

/** Whether Prometheus, k6 or Gameday speaks under the name. */
export function isTaken(name: string): boolean {
  return new RegExp(`^(?:${TAKEN.join('|')})$`).test(name);
}

/** @param recorded names of the run's recording rules */
export function relabelNodes(recorded: readonly string[]): object[] {
  const rename = (names: string, replacement: string) => ({
    // Only nodes have a number: what the orchestrator says stays as it is.
    source_labels: ['node', '__name__'],
    regex: `\\d+;${names}`,
    target_label: '__name__',
    replacement,
  });
  return [
    rename(`(${[...TAKEN, ...new Set(recorded)].join('|')})`, 'exported_$1'),
    rename(`exported_(${OF_NODES})`, '$1'),
  ];
}

/**
 * Gives the label `node` back to the series that the nodes export with one: Prometheus has put the target's in its place, which is the
 * node's number, and the system's own Prometheus has no such target label. It comes after `relabelNodes`, which reads the number.
 */
export function restoreNodeLabel(): object[] {
  const own = '__tmp_own_node';
  return [
    // Of a series that is exported with `exported_node` as well, the label is `exported_exported_node`.
    { source_labels: ['exported_exported_node', 'exported_node'], regex: ';(.+)', target_label: own },
    { source_labels: ['__name__'], regex: OF_NODES, target_label: own, replacement: '' },
    { source_labels: [own], regex: '(.+)', target_label: 'node' },
    { source_labels: [own], regex: '.+', target_label: 'exported_node', replacement: '' },
    { action: 'labeldrop', regex: own },
  ];
}

/** What to tell about the metrics that are stored under another name than the nodes give them; undefined when there is none. */
export async function renamedMetrics(api: Pick<PromApi, 'query'>): Promise<string | undefined> {
  const found = await api.query('count by (__name__) ({__name__=~"exported_.+", node!=""})');
  const names = found.map(({ labels }) => labels.__name__!).sort();
  if (names.length === 0) return undefined;
  const pairs = names.map((name) => `\`${name.replace('exported_', '')}\` as \`${name}\``);
  return `Prometheus, k6, Gameday or a rule uses names that the nodes export: rules find ${pairs.join(', ')}`;
}
