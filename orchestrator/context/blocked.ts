/** Records what a run has blocked, and tells the user at once. */

import { type Attempt, blockedText, likeliest, mayBeNeeded, withAttempt } from '../model/blocked.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import type { RunContext } from './run_context.ts';

/** Returns whether it has warned, which it does for the first attempt of a kind. */
export function noteBlocked(
  { journal, options }: Pick<RunContext, 'journal'> & { options: Pick<RunContext['options'], 'emit'> },
  attempt: Attempt,
): boolean {
  const { blocked: before = [], phases, allow } = journal.record;
  const blocked = withAttempt(before, attempt, Date.now(), phases.at(-1)?.name === 'loading');
  journal.updateLater({ blocked });
  if (blocked.length === before.length) return false;
  journal.update({});
  options.emit({ type: 'warning', message: blockedText(blocked.slice(-1), allow) });
  return true;
}

/** Puts the blocked hosts first in an error that they may have caused. */
export function withBlockedHosts(error: unknown, { journal }: Pick<RunContext, 'journal'>): unknown {
  const { allow } = journal.record;
  const blocked = journal.record.blocked?.filter(mayBeNeeded) ?? [];
  const isOfSystem = hasCode(error, 'COMPOSE', 'CLUSTER_START', 'LOAD_FAILED', 'TELEMETRY_MISSING', 'NO_LEADER');
  if (blocked.length === 0 || !isOfSystem) return error;
  // If the error names a service, the hosts of the others are not the cause.
  const words = error.message.split(/[\s:,]+/);
  const ofNamed = blocked.filter(({ by }) => words.includes(by));
  const causes = likeliest(ofNamed.length > 0 ? ofNamed : blocked);
  return new GamedayError(error.code, `${blockedText(causes, allow)}\n${error.message}`, error.details);
}
