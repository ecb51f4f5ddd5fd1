/** Describes the data from which an existing system was judged, for the terminal and the report. */

import { formatDuration } from './duration.ts';
import type { ExistingRecord } from './record.ts';
import type { Span } from './verdict.ts';

/** Returns the Prometheus and the window, the amount of data, and then any renamings and omissions. */
export function existingText(existing: ExistingRecord, window: Span): string[] {
  const { prometheus, match, series, samples, intervalMs, renamed, standIns, notJudged } = existing;
  const from = new Date(window.from).toISOString();
  const to = new Date(window.to).toISOString();
  const matchers = match.length === 0 ? '' : `, ${match.join(', ')}`;
  return [
    `${prometheus}${matchers}, ${from} to ${to} (${formatDuration(window.to - window.from)})`,
    `${series} series, ${samples} samples, one every ${formatDuration(intervalMs)}; nothing was started, loaded or broken`,
    ...renamed,
    ...(standIns.length === 0 ? [] : [`taken from the scenario, not from this Prometheus: ${standIns.join(', ')}`]),
    ...(notJudged.length === 0 ? [] : [`not judged, because no fault was injected: ${notJudged.join('; ')}`]),
  ];
}
