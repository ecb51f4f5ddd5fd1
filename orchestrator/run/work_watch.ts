/** Keeps a load that waits for the recovery going while work stands still, or a backlog is being worked off. */

import type { Journal } from '../context/journal.ts';
import { CALM_MS } from '../model/clients.ts';
import type { Timeline } from '../model/timeline/timeline.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { lookAfterFault } from '../verdict/index.ts';

/** Returns a function that says whether the load may end. It looks at the run as the judge will. */
export function workWatch(journal: Journal, api: PromApi) {
  let unsettledAt = 0;
  return async (timeline: Timeline): Promise<boolean> => {
    const { record, directory } = journal;
    const found = await lookAfterFault({ api, record, runDirectory: directory.path, timeline }, timeline.end);
    if (found?.isUnsettled) unsettledAt = timeline.end;
    return timeline.end - unsettledAt >= CALM_MS;
  };
}
