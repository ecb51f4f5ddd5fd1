/** Says in one line how a trial has ended. It names only the faults that really struck. */
import { counted } from '../../basics/counted.ts';
import type { TrialResult } from '../model/trial.ts';
import { isJudged, whyUnjudged } from './coverage.ts';

export function outcomeText(result: TrialResult): string {
  const { objections, operations, nodeLosses = [] } = result;
  const faults = faultsText(result);
  if (objections.length > 0)
    return [...objections.map(({ checker, text }) => `${checker}: ${text}`), faults].join('; ');
  if (!isJudged(result)) return `not judged: ${whyUnjudged(result)}; ${faults}`;
  return [`ok: ${counted(operations, 'operation')}, ${faults}`, ...nodeLosses].join('; ');
}

/** Returns a text such as `7 faults: 4 pause, 3 kill; 2 did not strike`. */
function faultsText({ faults, injections = [] }: TrialResult): string {
  const kinds = Object.entries(faults)
    .filter(([, count]) => count > 0)
    .sort(([, a], [, b]) => b - a);
  const total = kinds.reduce((sum, [, count]) => sum + count, 0);
  const parts = kinds.map(([kind, count]) => `${count} ${kind}`);
  const missed = injections.filter(({ hasStruck }) => !hasStruck).length;
  const struck = total === 0 ? 'no fault' : `${counted(total, 'fault')}: ${parts.join(', ')}`;
  return missed === 0 ? struck : `${struck}; ${missed} had no effect`;
}
