/** Finds a metric with unbounded cardinality, such as one series for each key. It slows scrapes down until they fail. */
import type { PromApi } from '../../programs/prometheus/api.ts';
import { targetName } from './scrape.ts';

/** The most series that a node may gain during the load. New routes and statuses account for far fewer. */
const NEW_SERIES_MAX = 5000;

/**
 * Returns a sentence that names the metric and its label, or undefined when no node has gained that many series since
 * `sinceMs`.
 */
export async function unboundedSeries(api: Pick<PromApi, 'query'>, sinceMs: number): Promise<string | undefined> {
  const scraped = 'scrape_samples_scraped{job!="gameday"}';
  const gained = `max_over_time(${scraped}[${Date.now() - sinceMs}ms]) - (${scraped} @ ${sinceMs / 1000} > 0)`;
  const [worst] = await api.query(`topk(1, ${gained}) > ${NEW_SERIES_MAX}`);
  if (worst === undefined) return undefined;
  const found = `${targetName(worst.labels)} gained ${worst.value} series during the load`;
  const ofNode = `instance=${JSON.stringify(worst.labels.instance)}`;
  const [largest] = await api.query(`topk(1, count by (__name__) (last_over_time({${ofNode}}[5m])))`);
  const metric = largest?.labels.__name__;
  const some = await api.query(`topk(1000, last_over_time({__name__=${JSON.stringify(metric)}, ${ofNode}}[5m]))`);
  const values = (label: string) => new Set(some.map(({ labels }) => labels[label])).size;
  const [label] = Object.keys(some[0]?.labels ?? {}).sort((a, b) => values(b) - values(a));
  if (label === undefined || some.length < 1000) return `${found}: look for a label whose values have no bound`;
  return `${found}: ${metric} has ${largest!.value}. Limit the values of its label \`${label}\`, or scrapes will fail in a longer run`;
}
