/** Returns the label matcher for the series of a system: `job="kv"`, or `job=~"api|worker"` for several jobs. */
export function jobMatcher(jobs: readonly string[]): string {
  if (jobs.length === 1) return `job=${JSON.stringify(jobs[0])}`;
  const patterns = jobs.map((job) => job.replaceAll(/[\\^$.*+?()[\]{}|]/g, '\\$&'));
  return `job=~${JSON.stringify(patterns.join('|'))}`;
}
