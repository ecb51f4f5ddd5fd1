/** The runner's part of the seal: it serves DNS, records what that blocks, and removes a run that nobody else does. */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Worker } from 'node:worker_threads';
import type { Pod } from 'kubernetes-types/core/v1.d.ts';
import { MODULE_ENDING } from '../../../../basics/installation.ts';
import { until } from '../../../../basics/until.ts';
import { noteBlocked } from '../../../context/blocked.ts';
import { type Blocked, blockedText, withAttempt } from '../../../model/blocked.ts';
import { WORK } from '../order.ts';
import type { Api } from '../pods/api.ts';
import type { Watched } from '../pods/watched.ts';
import { LOCK, WORKLOAD_LABEL } from '../types.ts';
import type { SealPlan } from './names.ts';

type Run = Parameters<typeof noteBlocked>[0];

/** A pod may ask before the kubelet has reported its address. */
const ADDRESS_MS = 10_000;
/** How long the results wait for a command that has lost its connection. */
const RESULTS_MS = 24 * 3_600_000;
const TIMER_MS_MAX = 2 ** 31 - 1;

export interface RunnerSeal {
  /** Until this is called, attempts go to a file, which the command reads if the pods do not start. */
  begin(run: Run): void;
  finish(): void;
}

export function serveCopy(work: string, api: Api, pods: Watched<Pod>): RunnerSeal {
  const { plan, startMs }: { plan: SealPlan; startMs: number } = JSON.parse(process.env.GAMEDAY_SEAL!);
  const abandoned = setTimeout(removeRun, Math.min(startMs, TIMER_MS_MAX), api);
  let early: Blocked[] = [];
  let run: Run | undefined;
  const workloads = new Map<string, string>();
  pods.listen(({ metadata, status }, isDeleted) => {
    // The address of a pod that has ended may be another's by now.
    const isOver = isDeleted || status?.phase === 'Succeeded' || status?.phase === 'Failed';
    const name = metadata.labels?.[WORKLOAD_LABEL] ?? metadata.labels?.['job-name'] ?? metadata.name;
    for (const { ip } of status?.podIPs ?? []) if (!isOver || !workloads.has(ip!)) workloads.set(ip!, name);
  });
  const server = new Worker(join(import.meta.dirname, `dns_worker${MODULE_ENDING}`), { workerData: plan });
  server.on('message', async ({ client, host }: { client: string; host: string }) => {
    const by = await until(() => workloads.get(client), { withinMs: ADDRESS_MS, everyMs: 200 }).catch(() => 'a pod');
    if (run !== undefined) return noteBlocked(run, { by, host });
    early = withAttempt(early, { by, host }, Date.now(), false);
    return writeFileSync(join(work, WORK.blocked), JSON.stringify(early));
  });
  return {
    begin(begun) {
      clearTimeout(abandoned);
      run = begun;
      if (early.length > 0) run.journal.update({ blocked: early });
      for (const each of early) run.options.emit({ type: 'warning', message: blockedText([each], plan.allow) });
    },
    finish: () => void setTimeout(removeRun, RESULTS_MS, api),
  };
}

/** The runner may delete one of these: its namespace if that is new, and otherwise the lock, which owns all objects of the run. */
function removeRun(api: Api): void {
  for (const path of ['', `configmaps/${LOCK}`] as const) api.ask(path, { method: 'DELETE' }).catch(() => undefined);
  setTimeout(removeRun, 60_000, api);
}
