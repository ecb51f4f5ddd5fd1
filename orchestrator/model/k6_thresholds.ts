/** Reads a threshold of k6, such as `p(95)<500` on `http_req_duration{name:cart}`. */

export interface ScriptThreshold {
  /** The metric without its tags. */
  readonly metric: string;
  /** The tags that select a part of the metric. */
  readonly tags: readonly (readonly [name: string, value: string])[];
  /** For example `rate`, `avg` or `p95`. The median is `p50`. */
  readonly statistic: string;
  readonly operator: string;
  /** In k6's unit, which is milliseconds for a duration. */
  readonly limit: number;
}

/** Returns the tags of a sub-metric such as `http_reqs{name:cart, status:"500"}`. */
export function tagsOfMetric(metric: string): ScriptThreshold['tags'] {
  const unquoted = (text: string) => text.trim().replaceAll(/^["']|["']$/g, '');
  return (/\{(.*)\}$/s.exec(metric)?.[1]?.split(',') ?? []).map((tag) => {
    const [name = '', ...value] = tag.split(':');
    return [unquoted(name), unquoted(value.join(':'))];
  });
}

/** Returns undefined if the expression is not a comparison with a number. */
export function parseThreshold(metric: string, expression: string): ScriptThreshold | undefined {
  const [, written = '', operator = '', limit] = /^([\w().]+)([<>=!]+)(.+)$/.exec(expression.replace(/\s/g, '')) ?? [];
  if (!Number.isFinite(Number(limit))) return undefined;
  const statistic = written === 'med' ? 'p50' : written.replace(/[()]/g, '');
  return { metric: metric.replace(/\{.*/s, ''), tags: tagsOfMetric(metric), statistic, operator, limit: Number(limit) };
}

/** Removes the credentials and the query from each URL in a text. */
export function withBareUrls(text: string): string {
  return text.replace(/:\/\/(?:[^\s/]*@)?([^\s?#;"]*)[^\s"]*/g, '://$1');
}

/** Names the requests that a threshold selects, as in `name:cart`. It is empty if the threshold selects all. */
export function selectionText({ tags }: ScriptThreshold): string {
  return tags.map(([name, value]) => `${name}:${withBareUrls(value)}`).join(', ');
}

/**
 * A sample of setup() or teardown() has only its time and value. One of an iteration also says when that began, and how long its
 * slowest request had taken by then: null if a request had failed.
 */
export type ThresholdSample = readonly [at: number, value: number, began?: number, slowestMs?: number | null];

/** A threshold of a run with `judge: recovery`, which Gameday judges in place of k6. */
export interface SampledThreshold {
  /** The metric with its tags. */
  readonly metric: string;
  readonly expression: string;
  /** k6's type of the metric, such as `counter`; absent if it had no sample. */
  readonly type?: string;
  readonly isTime?: boolean;
  /** Empty for a threshold that `isOnService`. */
  readonly samples: readonly ThresholdSample[];
}

/** Matches the metrics with which k6 and Gameday's library count and time the load. */
const OF_SERVICE =
  /^(http_req(s|_\w+)|grpc_(req_duration|streams\w*)|ws_(connecting|ping|sessions|session_duration|msgs_\w+)|browser_\w+|data_(sent|received)|vus(_max)?|(dropped_)?iterations|(iteration|group|operation)_duration|operations(_succeeded)?|attempts)(\{|$)/;

/** Whether a threshold is surely on availability or latency. With tags, `http_req_failed` may select what teardown() asks for. */
export function isOnService({ metric, isTime }: Pick<SampledThreshold, 'metric' | 'isTime'>): boolean {
  return isTime === true || (OF_SERVICE.test(metric) && !metric.startsWith('http_req_failed{'));
}
