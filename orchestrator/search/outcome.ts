/** Says in one line how a trial has ended. It names only the faults that really struck. */
import { counted } from '../../basics/counted.ts';
import type { TrialResult } from '../model/trial.ts';
import { isJudged, struckPoints, whyUnjudged } from './coverage.ts';
import type { Design } from './design.ts';

/** @param design without it, crash points count as kills and power failures */
export function outcomeText(result: TrialResult, design?: Design): string {
  const { objections, operations, casualties = [] } = result;
  const faults = faultsText(result, design);
  if (objections.length > 0)
    return [...objections.map(({ checker, text }) => `${checker}: ${text}`), faults].join('; ');
  if (!isJudged(result)) return `not judged: ${whyUnjudged(result)}; ${faults}`;
  return [`ok: ${counted(operations, 'operation')}, ${faults}`, ...casualties].join('; ');
}

/** Returns a text such as `23 faults: 10 pause, 9 kill, 4 at crash points; 3 did not strike`. */
function faultsText(result: TrialResult, design: Design | undefined): string {
  const points = design === undefined ? [] : struckPoints(design, result);
  const plain = Object.entries(result.faults)
    .map(([kind, count]) => ({ kind, count: count - points.filter((point) => point.kind === kind).length }))
    .filter(({ count }) => count > 0)
    .sort((a, b) => b.count - a.count);
  const total = plain.reduce((sum, { count }) => sum + count, points.length);
  const atPoints = points.length === 1 ? '1 at a crash point' : `${points.length} at crash points`;
  const parts = [...plain.map(({ kind, count }) => `${count} ${kind}`), ...(points.length > 0 ? [atPoints] : [])];
  const missed = result.injections?.filter(({ hasStruck }) => !hasStruck).length ?? 0;
  const struck = total === 0 ? 'no fault' : `${counted(total, 'fault')}: ${parts.join(', ')}`;
  return missed === 0 ? struck : `${struck}; ${missed} did not strike`;
}
