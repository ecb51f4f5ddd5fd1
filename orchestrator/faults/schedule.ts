import type { RunRecord } from '../model/record.ts';

/** The time limits of a run's faults, in epoch milliseconds. */
export interface Schedule {
  readonly loadStartedAt: number;
  /** The end of a resumed run's pause. Overdue faults wait until then. */
  readonly notBefore?: number;
  /** The end of the load. A late injection that would last beyond it is skipped. */
  readonly loadEndsAt: number;
  /** The time at which waiting for recoveries ends. */
  readonly giveUpAt: number;
  /** When this aborts, no further fault is injected, and those in force are healed. The two times above then move up. */
  readonly cutShort?: AbortSignal | undefined;
}

/** The least time to recover that a run gets when it is cut short, unless it would have ended sooner. */
const RECOVERY_MS_MIN = 30_000;

/** Returns the time limits of a run's faults. They follow the record, so they move up when the load ends early. */
export function faultSchedule(
  journal: { readonly record: RunRecord },
  loadStartedAt: number,
  cutShort?: AbortSignal,
): Schedule {
  const { load, settleMs, objectives } = journal.record.scenario;
  const plannedEnd = () => journal.record.load?.endedEarlyAt ?? loadStartedAt + load.durationMs;
  const recoveryMs = Math.max(RECOVERY_MS_MIN, settleMs, 1000 * (objectives.recovery?.value ?? 0));
  const loadEnd = () => Math.min(plannedEnd(), journal.record.cutShort?.at ?? plannedEnd());
  return {
    loadStartedAt,
    notBefore: journal.record.pauses?.at(-1)?.to,
    cutShort,
    get loadEndsAt() {
      return loadEnd();
    },
    get giveUpAt() {
      return Math.min(plannedEnd() + settleMs, loadEnd() + recoveryMs);
    },
  };
}
