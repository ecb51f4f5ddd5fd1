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
