/** The targets of a team's `prometheus.yml` in a run's record, and the scrapes that a run has missed. */

import type { Span } from './verdict.ts';

/** The name of the proxy among the processes of a run. */
export const SCRAPE_PROXY = 'scrape proxy';

/** A time without samples of a target, in which the run waited for its page. */
export interface MissedScrapes extends Span {
  readonly job: string;
  readonly instance: string;
}

/** A target that has no series in the run. */
export interface UnscrapedTarget {
  readonly job: string;
  /** The target as the file gives it, such as `node-exporter:9100`. */
  readonly address: string;
  readonly reason: string;
}

/** A ServiceMonitor or PodMonitor that scrapes nothing in the team's cluster. */
export interface DeadMonitor {
  readonly kind: string;
  readonly name: string;
  /** What is wrong, and the nearest fix. */
  readonly cause: string;
}

/** Returns the matchers for the series of a node: `node="0"`, or the labels of its target in the team's file. */
export function nodeMatchers(node: {
  readonly index: number;
  readonly target?: Readonly<Record<string, string>>;
}): string {
  const labels = Object.entries(node.target ?? { node: String(node.index) });
  const nameOf = (label: string) => (/^[a-z_]\w*$/i.test(label) ? label : JSON.stringify(label));
  return labels.map(([label, value]) => `${nameOf(label)}=${JSON.stringify(value)}`).join(', ');
}

/** Returns the labels that make Prometheus ask a target for a path such as `/stats?format=text`. */
export function pathLabels(path: string): Record<string, string> {
  const { pathname, searchParams } = new URL(path, 'http://localhost');
  const query = [...searchParams].map(([name, value]) => [`__param_${name}`, value]);
  return { __metrics_path__: decodeURIComponent(pathname), ...Object.fromEntries(query) };
}
