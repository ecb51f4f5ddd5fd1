/** Finds, from a script's source, the statuses from 400 to 499 that it provokes on purpose. */
import { sourcesOf } from './imports.ts';

const ALL = Array.from({ length: 100 }, (_, offset) => 400 + offset);

/**
 * Returns the 4xx statuses that the script names. 400 is also a common number of milliseconds, so it counts only in a line that
 * mentions a status.
 */
export function namedStatuses(script: string): number[] {
  const source = sourcesOf(script).join('\n');
  if (/status\s*<\s*500\b/.test(source)) return ALL;
  const named = new Set(source.match(/\b4\d\d\b/g)?.map(Number));
  if (!/status.*\b400\b|\b400\b.*status/i.test(source)) named.delete(400);
  return [...named];
}
