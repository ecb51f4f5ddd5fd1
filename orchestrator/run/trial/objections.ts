/** Adds to a failure of a trial what the search needs: its time, its kind, and the faults that may have caused it. */

import type { TransactionsResult } from '../../../checkers/index.ts';
import { CHECKERS, recordedFinding, recordedResult } from '../../inputs/checkers/list.ts';
import { endingOfExit, isForPeers } from '../../members/endings.ts';
import { type Breakdown, CRASH } from '../../model/breakdowns.ts';
import { errorPattern } from '../../model/bridge.ts';
import type { ConvergenceResult, OwnCheckersResult } from '../../model/checkers.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import type { Finding } from '../../model/findings.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { DIVERGED, type Objection } from '../../model/trial.ts';

/** A fault is a suspect if it was in force this shortly before what went wrong. */
const BEFORE_MS = 2000;
/** Or this shortly after: a lost write is acknowledged before the fault that loses it. */
const AFTER_MS = 3000;
/** The end of a long line has the values of one case. */
const PATTERN_WORDS = 12;

export function objectionOf({ kind, subject, text }: Finding, record: RunRecord): Objection {
  const { checkers, faults, load, breakdowns } = record;
  const struck = faults.filter(({ injectedAt }) => injectedAt !== undefined);
  const since = (at: number | undefined) => (at === undefined || !load ? {} : { firstAtMs: at - load.from });
  if (kind !== 'checker') {
    const breakdown = breakdowns!.find((each) => each.text === text)!;
    const { at, cause } = breakdown;
    const suspects = suspectsOf(struck, at === undefined ? undefined : { from: at - BEFORE_MS, to: at });
    const lacksPeers = breakdown.kind === 'crash' && isForPeers(endingOfExit({ how: '', cause }));
    const anomaly = patternOf(breakdown);
    return { checker: CRASH, alert: '', text, ...since(at), anomaly, suspects, ...(lacksPeers && { lacksPeers }) };
  }
  const checker = CHECKERS.find(({ name }) => name === subject)!;
  const { name, alert } = checker;
  const span = recordedFinding(checkers, checker)!.dated?.occurrences;
  const anomaly = anomalyOf(name, recordedResult(checkers, checker));
  const suspects = suspectsOf(struck, span && { from: span.from - BEFORE_MS, to: nextAfter(struck, span.to) });
  return { checker: name, alert, text, ...since(span?.from), ...(anomaly && { anomaly }), suspects };
}

/** Names the kind of finding, for the checkers that have several. */
function anomalyOf(checker: string, result: unknown): string | undefined {
  if (checker === 'own') return (result as OwnCheckersResult).checks.find(({ count }) => count > 0)?.name;
  if (checker === 'convergence') return (result as ConvergenceResult).hasDiverged && DIVERGED;
  if (checker !== 'transactions') return undefined;
  return (result as TransactionsResult).anomalies.find(({ isForbidden }) => isForbidden)?.type;
}

/** Returns what the breakdowns of one cause have in common: the line of the log without its numbers, ids and paths. */
function patternOf({ kind, cause }: Breakdown): string {
  if (kind === 'not ready' || kind === 'no service') return kind;
  if (cause === undefined) return 'no error in the log';
  const masked = errorPattern(cause.replaceAll(/(?<![\w.])\/[\w./-]+/g, '0'));
  return masked
    .replaceAll(/#(?:\W+#)+/g, '#')
    .split(/\s+/)
    .slice(0, PATTERN_WORDS)
    .join(' ');
}

/** Returns the time until which faults after `at` are suspects. That includes the next one, however late it came. */
function nextAfter(struck: readonly FaultRecord[], at: number): number {
  const later = struck.map(({ injectedAt }) => injectedAt!).filter((time) => time > at);
  return Math.max(at + AFTER_MS, later.length === 0 ? 0 : Math.min(...later));
}

/** Without a time, every fault is a suspect. */
function suspectsOf(
  struck: readonly FaultRecord[],
  span?: { readonly from: number; readonly to: number },
): FaultKind[] {
  const near = struck.filter(
    ({ injectedAt, healedAt = Number.POSITIVE_INFINITY }) =>
      span === undefined || (injectedAt! <= span.to && healedAt >= span.from),
  );
  return [...new Set(near.map(({ kind }) => kind))];
}
