/** The progress events that a run emits for display. */
import type { ToolProgress } from '../../tools/obtain.ts';
import type { LiveViewEvent } from '../model/firing.ts';
import type { Notification } from '../model/paging.ts';
import type { FaultRecord, PhaseName, RunRecord } from '../model/record.ts';

export type RunEvent =
  | LiveViewEvent
  | { readonly type: 'created'; readonly record: RunRecord; readonly directory: string }
  /** Names a check that is skipped because the manifest omits a field. */
  | { readonly type: 'limit'; readonly text: string }
  | { readonly type: 'tool'; readonly progress: ToolProgress }
  /** `labels` are those of `memberLabels`, once the members are known. */
  | {
      readonly type: 'phase';
      readonly phase: PhaseName;
      readonly expectedMs: number;
      readonly labels?: readonly string[];
    }
  | { readonly type: 'nodes'; readonly ready: number; readonly total: number }
  /** A status line from the backend. With `isPassing`, the next event replaces it. */
  | { readonly type: 'backend'; readonly label: string; readonly text: string; readonly isPassing?: boolean }
  | { readonly type: 'prometheus'; readonly url: string }
  /** See `RunRecord.nodeStatusUrl`. */
  | { readonly type: 'nodeStatus'; readonly url: string }
  | { readonly type: 'alertmanager'; readonly url: string }
  /** A step of the search for the peak, or its result. */
  | { readonly type: 'peak'; readonly text: string }
  /** k6 has been in the script's setup() for some seconds. */
  | { readonly type: 'setup' }
  | {
      readonly type: 'load';
      readonly elapsedMs: number;
      readonly totalMs: number;
      /** What `operations` counts, if the script has no operations. */
      readonly counted?: string;
      readonly operations: number;
      readonly failed: number;
      readonly ratePerSecond: number;
    }
  | {
      readonly type: 'fault';
      readonly step: FaultStep;
      readonly outcome: FaultRecord;
      readonly loadStartedAt: number;
      /** The time of the step, if the run has a virtual clock. The default is now. */
      readonly at?: number;
    }
  | { readonly type: 'notified'; readonly notification: Notification; readonly isStretched?: true }
  | { readonly type: 'nodeEnded'; readonly name: string; readonly how: string }
  | { readonly type: 'checking'; readonly what: string }
  | { readonly type: 'checked'; readonly checkers: NonNullable<RunRecord['checkers']> }
  | { readonly type: 'judging'; readonly what: string }
  | { readonly type: 'warning'; readonly message: string };

export type FaultStep =
  'injected' | 'service-recovered' | 'healed' | 'rival-leaders' | 'recovered' | 'upgraded' | 'failed';

/** Returns the step that lies between two states of a fault's record, or undefined if the change is not worth showing. */
export function faultStep(before: FaultRecord | undefined, after: FaultRecord): FaultStep | undefined {
  if (after.error !== before?.error) return 'failed';
  if (after.recoveredAt !== before?.recoveredAt) return 'recovered';
  if (after.upgraded !== before?.upgraded) return 'upgraded';
  if (after.rivalLeaders !== before?.rivalLeaders) return 'rival-leaders';
  if (after.healedAt !== before?.healedAt) return 'healed';
  if (after.impact === undefined && after.serviceRecoveredAt !== before?.serviceRecoveredAt) return 'service-recovered';
  if (after.injectedAt !== before?.injectedAt) return 'injected';
  return undefined;
}
