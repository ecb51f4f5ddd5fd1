/** Returns the label matcher for the series of a system: `job="kv"`, or `job=~"api|worker"` for several jobs. */
export function jobMatcher(jobs: readonly string[]): string {
  if (jobs.length === 1) return `job=${JSON.stringify(jobs[0])}`;
  return `job=~${JSON.stringify(anyOf(jobs))}`;
}

/** Returns a regular expression that matches each of the texts. */
export function anyOf(texts: readonly string[]): string {
  return texts.map((text) => text.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&')).join('|');
}
