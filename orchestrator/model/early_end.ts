/** What the record says of a run that a signal or `--fail-fast` ended early. */
import { listText } from '../../basics/list_text.ts';
import { recoveryStart } from './permanent_faults.ts';
import { type FaultRecord, loadedMs, type RunRecord } from './record.ts';
import { durationLiteral } from './units.ts';

/** When the run was told to end; undefined if it ran to its end. */
export function endedEarlyAt({ cutShort, interrupted }: RunRecord): number | undefined {
  return (cutShort ?? interrupted)?.at;
}

/** Whether the run was told to end before its load was over. */
export function wasLoadStopped(record: RunRecord): boolean {
  const at = endedEarlyAt(record);
  return at !== undefined && !record.phases.some(({ name, from }) => name === 'settling' && from < at);
}

/** When the load was to stop sending. k6 ends later, after its last answers and the script's teardown(). */
export function sendingEnd(record: RunRecord): number {
  const { durationMs, closed } = record.scenario.load;
  const pausedMs = (record.pauses ?? []).reduce((sum, { from, to }) => sum + to - from, 0);
  // A load with a fixed number of operations lasts until they are done.
  const plannedEnd = closed || durationMs === 0 ? Number.POSITIVE_INFINITY : record.load!.from + durationMs + pausedMs;
  return Math.min(plannedEnd, record.load?.endedEarlyAt ?? endedEarlyAt(record) ?? plannedEnd);
}

/** Whether the load was stopped before a recovery. One from a permanent fault may need a step that then never came. */
export function wasStoppedUnrecovered(record: RunRecord): boolean {
  const isRecovering = (fault: FaultRecord) => recoveryStart(fault) !== undefined && fault.recoveredAt === undefined;
  return wasLoadStopped(record) && record.faults.some(isRecovering);
}

/** Says what ended the run, and when: `the run was interrupted by SIGINT after 40s of 2h`. */
export function earlyEndText(record: RunRecord): string | undefined {
  const { cutShort, interrupted, scenario } = record;
  const bySignal = interrupted && `the run was interrupted by ${interrupted.signal}`;
  if (cutShort === undefined) return bySignal;
  if (record.capacitySearch?.notRecoveredMs !== undefined) return 'the spike was left out, since the service was down';
  if (!wasLoadStopped(record)) return `${bySignal} after its load`;
  const done = durationLiteral(Math.round(loadedMs(record, cutShort.at) / 1000) * 1000);
  const { durationMs } = scenario.load;
  const when = durationMs === 0 ? `after ${done}` : `after ${done} of ${durationLiteral(durationMs)}`;
  const cause = cutShort.alert ? `${cutShort.alert} fired` : cutShort.failed && `${cutShort.failed} had failed`;
  if (cause === undefined) return `${bySignal} ${when}`;
  const stopped = `--fail-fast stopped the run ${when}, when ${cause}`;
  return bySignal === undefined ? stopped : `${stopped}; then ${bySignal}`;
}

/** Explains an interrupted run that has no verdict, and names the forbidden alerts that had fired. */
export function noVerdictText({ interrupted, forbiddenAlerts = [] }: RunRecord): string {
  const ended = `The run was interrupted by ${interrupted?.signal} before it could be judged.`;
  if (forbiddenAlerts.length === 0) return ended;
  const alerts = `${forbiddenAlerts.length === 1 ? 'alert' : 'alerts'} ${listText(forbiddenAlerts)}`;
  return `${ended} The forbidden ${alerts} had fired.`;
}
