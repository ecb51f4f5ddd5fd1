/** Keeps a load that waits for the recovery going while work stands still, or a backlog is being worked off. */

import type { Journal } from '../context/journal.ts';
import { CALM_MS } from '../model/clients.ts';
import type { Batch } from '../model/requests/batch.ts';
import { experienceOf } from '../model/requests/experience.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { lookAfterFault, Routes } from '../verdict/index.ts';

/** Returns a function that says whether the load may end. It looks at the run as the judge will. */
export function workWatch(journal: Journal, api: PromApi) {
  let unsettledAt = 0;
  return async (batches: readonly Batch[], until: number): Promise<boolean> => {
    const { record, directory } = journal;
    if (experienceOf(batches, record, until)?.clients.noBaseline !== undefined) return true;
    const routes = new Routes(record);
    for (const batch of batches) routes.add(batch);
    const found = await lookAfterFault({ api, record, runDirectory: directory.path, routes }, until);
    if (found?.isUnsettled) unsettledAt = until;
    return until - unsettledAt >= CALM_MS;
  };
}
