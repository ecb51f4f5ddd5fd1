/** Finds, from a script's source, the statuses from 400 to 499 that it provokes on purpose. */
import { join } from 'node:path';
import { PROJECT_ROOT } from '../../../basics/installation.ts';
import { codeOf } from './imports.ts';

const ALL = Array.from({ length: 100 }, (_, offset) => 400 + offset);
/** The script of the workloads is slow to parse, so its statuses are written down. A test compares them with its code. */
const WORKLOADS = {
  script: join(PROJECT_ROOT, 'loadtests/workloads/main.ts'),
  statuses: [408, 421, 425, 429, 400, 404],
};

/**
 * Returns the 4xx statuses that the script names. 400 is also a common number of milliseconds, so it counts only in a line that
 * mentions a status.
 */
export function namedStatuses(script: string): number[] {
  if (script === WORKLOADS.script) return WORKLOADS.statuses;
  const { comparisons, lines } = codeOf(script);
  if (comparisons.some((comparison) => comparison.endsWith('status < 500'))) return ALL;
  const named = lines.flatMap((words) =>
    words.filter((word) => (word === '400' ? words.some((other) => /status/i.test(other)) : /^4\d\d$/.test(word))),
  );
  return [...new Set(named.map(Number))];
}
