/**
 * The metric names that are reserved for Prometheus, k6, the orchestrator and recording rules. A node's metric with
 * such a name is stored as `exported_…`, as Prometheus does with labels. Otherwise an application's own `up` could hide
 * that its node is dead.
 */
import type { PromApi } from '../../programs/prometheus/api.ts';

/** Regular expressions that match whole names. `gameday_node_…` is exempt: nodes export it about themselves. */
const TAKEN = [
  'up',
  'scrape_(?:duration_seconds|samples_scraped|samples_post_metric_relabeling|series_added|timeout_seconds|sample_limit|body_size_bytes)',
  'ALERTS|ALERTS_FOR_STATE',
  '(?:k6|gameday)_.+',
  '(?:gameday|judged):.+',
];
const NODE_METRICS = 'gameday_node_.+';

/** Matches the names that are renamed in a push. A collector that scrapes pushes `up`, and the team's rules read it. */
export const TAKEN_FROM_PUSHES = new RegExp(`^(?!${NODE_METRICS}|up$|scrape_)(?:${TAKEN.join('|')})$`);

/** Returns whether Prometheus, k6 or Gameday reserves the name. */
export function isTaken(name: string): boolean {
  return new RegExp(`^(?:${TAKEN.join('|')})$`).test(name);
}

/**
 * Returns the relabelling rules that rename the nodes' metrics with reserved names.
 * @param recorded the names of the run's recording rules
 */
export function relabelNodes(recorded: readonly string[]): object[] {
  // Only nodes have a number, so the orchestrator's metrics keep their names.
  return renamings(recorded, ['node'], '\\d+;');
}

/** Like `relabelNodes`, for a job that has only the system's targets. */
export function relabelTaken(recorded: readonly string[]): object[] {
  return renamings(recorded, [], '');
}

function renamings(recorded: readonly string[], labels: readonly string[], values: string): object[] {
  const rename = (names: string, replacement: string) => ({
    source_labels: [...labels, '__name__'],
    regex: `${values}${names}`,
    target_label: '__name__',
    replacement,
  });
  return [
    rename(`(${[...TAKEN, ...new Set(recorded)].join('|')})`, 'exported_$1'),
    rename(`exported_(${NODE_METRICS})`, '$1'),
  ];
}

/**
 * Returns the relabelling rules that restore a `node` label which a node exports itself. Prometheus has replaced it
 * with the target label, the node's number, which the user's own Prometheus does not have. These rules must follow
 * those of `relabelNodes`, which read the number.
 */
export function restoreNodeLabel(): object[] {
  const own = '__tmp_own_node';
  return [
    // If a series is exported with `exported_node` too, Prometheus also creates `exported_exported_node`.
    { source_labels: ['exported_exported_node', 'exported_node'], regex: ';(.+)', target_label: own },
    { source_labels: ['__name__'], regex: NODE_METRICS, target_label: own, replacement: '' },
    { source_labels: [own], regex: '(.+)', target_label: 'node' },
    { source_labels: [own], regex: '.+', target_label: 'exported_node', replacement: '' },
    { action: 'labeldrop', regex: own },
  ];
}

/** Returns a warning that lists the renamed metrics, or undefined if there are none. */
export async function renamedMetrics(api: Pick<PromApi, 'query'>): Promise<string | undefined> {
  const found = await api.query('count by (__name__) ({__name__=~"exported_.+", job!="gameday"})');
  const names = found.map(({ labels }) => labels.__name__!).sort();
  if (names.length === 0) return undefined;
  const pairs = names.map((name) => `\`${name.replace('exported_', '')}\` as \`${name}\``);
  return `Prometheus, k6, Gameday or a rule uses names that the nodes export: rules find ${pairs.join(', ')}`;
}
