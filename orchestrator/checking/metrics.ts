/**
 * The checkers' results as metrics. A result's series exists only once its checker has concluded. Otherwise a silent
 * rule on it would be taken for a proof.
 */

import type { Metrics } from '../../basics/metrics.ts';
import type { Checker } from '../inputs/checkers/list.ts';
import type { CheckerName } from '../model/checkers.ts';

export interface CheckerMetrics {
  /** Exports the checker's own metrics and its duration. */
  concluded(checker: Checker, result: unknown, seconds: number): void;
  /** Records that the checker's result is missing. */
  gaveUp(checker: Checker): void;
  /** Records that the checker had nothing to judge, so that no result is missing. */
  notAsked(checker: Checker): void;
}

/** @param expected the checkers that will run: each is pending until it has concluded */
export function createCheckerMetrics(metrics: Metrics, expected: readonly CheckerName[]): CheckerMetrics {
  const pending = metrics.gauge({
    name: 'gameday_checker_pending',
    help: '1 while the result of a checker may still come, 0 when it will not; absent once there is one.',
    labels: ['checker'],
  });
  for (const checker of expected) pending.set({ checker }, 1);
  const duration = metrics.gauge({
    name: 'gameday_checker_seconds',
    help: 'How long a checker took.',
    labels: ['checker'],
  });
  return {
    concluded(checker, result, seconds) {
      for (const [name, { help, value }] of Object.entries(checker.metrics))
        metrics.gauge({ name, help }).set(value(result));
      duration.set({ checker: checker.name }, seconds);
      pending.remove({ checker: checker.name });
    },
    gaveUp: ({ name }) => pending.set({ checker: name }, 0),
    notAsked: ({ name }) => pending.remove({ checker: name }),
  };
}
