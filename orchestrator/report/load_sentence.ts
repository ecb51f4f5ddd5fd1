/** Describes the load of a scenario in a few words. */
import { counted } from '../../basics/counted.ts';
import { formatSeconds } from '../model/format.ts';
import { type LoadPlan, percent } from '../model/scenario.ts';

/** Names the script, or the workload with the nodes to which it sends: `workload "set", sent to the leader`. */
export function loadName({ script, workload, sendTo }: LoadPlan): string {
  if (workload === undefined) return script;
  return `workload "${workload}"${sendTo === undefined ? '' : `, sent to ${sendTo === 'any' ? 'any node' : 'the leader'}`}`;
}

/** Describes a load, such as `150/s for 60 s` or `500 operations, 50 at a time`. */
export function formatLoad(load: LoadPlan): string {
  const { ratePerSecond, durationMs, closed, ofPeak, own, clients } = load;
  const seconds = `${load.endsAtRecovery ? 'at most ' : ''}${formatSeconds(durationMs / 1000)}`;
  if (own !== undefined && ratePerSecond === 0)
    return `load as set in the script${durationMs === 0 ? '' : `, for ${seconds}`}`;
  if (clients !== undefined)
    return `${counted(clients, 'client')}${ratePerSecond === 0 ? '' : `, at most ${ratePerSecond}/s,`} for ${seconds}`;
  if (ofPeak !== undefined) return `up to ${percent(ofPeak)} of the peak for ${seconds}`;
  if (closed === undefined) return `${ratePerSecond}/s for ${seconds}`;
  const { count, concurrency, burst } = closed;
  const what = burst === undefined ? '' : `${Math.ceil(count / burst.size)} bursts of ${burst.size}: `;
  return `${what}${count} operations, ${concurrency} at a time${durationMs === 0 ? '' : `, over ${seconds}`}`;
}
