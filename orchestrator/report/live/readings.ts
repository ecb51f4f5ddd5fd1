/** Queries the current figures of a run or a cluster: its rates, its latencies, the nodes that answer, and what grows. */
import { formatValue } from '../../model/format.ts';
import type { Entry, Tile } from '../../print/live_data.ts';
import { growthEntries } from './growth.ts';
import type { Monitoring, Subject } from './subject.ts';
import { presentRates, QUANTILES, type Rates, type Traffic } from './traffic.ts';

export interface Readings {
  /** The kind of traffic that was found. Absent until something is counted. */
  readonly traffic?: Traffic;
  readonly rates?: Rates;
  /** The nodes that Prometheus scrapes. */
  readonly nodes: readonly { readonly node: string; readonly isUp: boolean }[];
  readonly growth?: readonly Entry[];
}

/** @param before the traffic found earlier, which stays when the load has ended */
export async function takeReadings(api: Monitoring['api'], subject: Subject, before?: Traffic): Promise<Readings> {
  const traffic = (await subject.traffic(api)) ?? before;
  // Without the range, a node that is no longer scraped would keep its last value for five minutes.
  const up = await api.query(
    `last_over_time(up{job=${JSON.stringify(subject.job ?? subject.system)}}[${5 * subject.scrapeIntervalMs}ms])`,
  );
  const nodes = up.map(({ labels, value }) => ({ node: labels.node ?? labels.instance ?? '', isUp: value === 1 }));
  nodes.sort((one, other) => one.node.localeCompare(other.node, 'en', { numeric: true }));
  const growth = subject.record === undefined ? [] : await growthEntries(api);
  return { traffic, nodes, growth, rates: traffic && (await presentRates(api, traffic)) };
}

export function tilesOfReadings({ traffic, rates, nodes }: Readings): Tile[] {
  const tiles: Tile[] = [];
  if (traffic !== undefined) {
    const { succeeded, failed, latencies = [] } = rates ?? {};
    const name = traffic.of !== 'iterations' ? 'succeeded' : 'completed';
    tiles.push({ name, value: formatValue(succeeded, 'ops'), tone: 'plain' });
    if (traffic.of !== 'iterations')
      tiles.push({ name: 'failed', value: formatValue(failed, 'ops'), tone: failed ? 'unsure' : 'plain' });
    for (const [place, quantile] of QUANTILES.entries())
      tiles.push({ name: `latency p${quantile * 100}`, value: formatValue(latencies[place], 's'), tone: 'plain' });
  }
  if (nodes.length > 0) {
    const up = nodes.filter(({ isUp }) => isUp).length;
    tiles.push({ name: 'nodes up', value: `${up} of ${nodes.length}`, tone: up < nodes.length ? 'unsure' : 'plain' });
  }
  return tiles;
}
