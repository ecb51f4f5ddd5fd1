/**
 * The client-side metrics. README.md lists their names and labels as they arrive in Prometheus.
 *
 * k6 sends a series only for seconds in which something was added to it, and `rate()` needs two samples in its window: so every
 * series of a counter is touched, with 0, whenever any of them is. Then "no failures" is a rate of 0 and not an absent series.
 */
import { Counter, Gauge, Trend } from 'k6/metrics';
import type { ClientMetrics, LoadListener, OperationKind } from './client.ts';
import type { AttemptOutcome } from './operation.ts';
import { ATTEMPT_OUTCOMES } from './operation.ts';

const OPERATION_KINDS: readonly OperationKind[] = ['write', 'read'];

const operations = new Counter('operations');
const operationDuration = new Trend('operation_duration', true);
const attempts = new Counter('attempts');
const clientChecks = new Counter('client_checks');
const staleReads = new Counter('stale_reads');
const repeatedWrites = new Counter('repeated_writes');
const duplicateWrites = new Counter('duplicate_writes');
const plannedOperations = new Gauge('planned_operations');
const iterationsBegun = new Counter('iterations_begun');
const iterationsEnded = new Counter('iterations_ended');
const operationsSucceeded = new Counter('operations_succeeded');
const historyLines = new Counter('history_lines');

export class LoadMetrics implements ClientMetrics {
  readonly #planned: number;
  readonly #listener: LoadListener | undefined;
  readonly #touchEveryMs: number;
  /** When the series of the operations, and those of each node's attempts, were touched last. */
  readonly #touchedAt: Record<string, number> = {};

  /** @param touchEveryMs lets a client that never rests leave the other series alone in between, which saves k6 much work */
  constructor(planned: number, listener?: LoadListener, touchEveryMs = 0) {
    this.#touchEveryMs = touchEveryMs;
    this.#planned = planned;
    this.#listener = listener;
  }

  /** Makes every series exist, at 0, before the first operation. */
  initialise(nodes: number): void {
    for (const operation of OPERATION_KINDS) {
      for (const outcome of ['ok', 'failed']) operations.add(0, { operation, outcome });
    }
    for (let node = 0; node < nodes; node += 1) {
      for (const outcome of ATTEMPT_OUTCOMES) attempts.add(0, { node: String(node), outcome });
    }
    this.#touchChecks();
    plannedOperations.add(this.#planned);
  }

  /**
   * Runs one iteration. One that k6 cut off, or that failed in the script, begins and does not end: what it did is not in the
   * history, which then proves nothing (orchestrator/checking).
   */
  iteration(run: () => void): void {
    this.iterationBegun();
    run();
    this.iterationEnded();
  }

  iterationBegun(): void {
    iterationsBegun.add(1);
  }

  iterationEnded(): void {
    iterationsEnded.add(1);
  }

  /** @param seconds from the first attempt to the answer, or to giving up: a failed operation counts with the time it took */
  operation(operation: OperationKind, ok: boolean, seconds: number): void {
    if (this.#isTouchDue('operations')) {
      for (const kind of OPERATION_KINDS) {
        operations.add(kind === operation && ok ? 1 : 0, { operation: kind, outcome: 'ok' });
        operations.add(kind === operation && !ok ? 1 : 0, { operation: kind, outcome: 'failed' });
      }
      this.#touchChecks();
      plannedOperations.add(this.#planned);
    } else operations.add(1, { operation, outcome: ok ? 'ok' : 'failed' });
    operationDuration.add(seconds * 1000, { operation });
    operationsSucceeded.add(ok ? 1 : 0);
    this.#listener?.operation(operation, ok, seconds);
  }

  /** `attempt` and `operation` in 4 samples instead of 17. It touches no other series, so the caller has to use those two several times a second. */
  briefly(operation: OperationKind, node: number, outcome: AttemptOutcome, seconds: number): void {
    operations.add(1, { operation, outcome: outcome === 'ok' ? 'ok' : 'failed' });
    operationDuration.add(seconds * 1000, { operation });
    attempts.add(1, { node: String(node), outcome });
    if (outcome === 'ok') operationsSucceeded.add(1);
    this.#listener?.attempt(node, outcome);
    this.#listener?.operation(operation, outcome === 'ok', seconds);
  }

  attempt(node: number, outcome: AttemptOutcome, error?: string): void {
    const outcomes = this.#isTouchDue(node) ? ATTEMPT_OUTCOMES : [outcome];
    const label = node < 0 ? '' : String(node);
    for (const one of outcomes) attempts.add(one === outcome ? 1 : 0, { node: label, outcome: one });
    this.#listener?.attempt(node, outcome, error);
  }

  /** A line was written to the history. With the counter before, it shows what the file lacks (orchestrator/checking). */
  recorded(): void {
    historyLines.add(1);
  }

  /** An acknowledged write was looked for by a later linearizable read. */
  check(visible: boolean): void {
    clientChecks.add(1);
    staleReads.add(visible ? 0 : 1);
  }

  /** An acknowledged write was sent again with its idempotency key, and answered. */
  repeated(once: boolean): void {
    repeatedWrites.add(1);
    duplicateWrites.add(once ? 0 : 1);
  }

  #isTouchDue(series: number | 'operations'): boolean {
    if (this.#touchEveryMs === 0) return true;
    const now = Date.now();
    if (now - (this.#touchedAt[series] ?? 0) < this.#touchEveryMs) return false;
    this.#touchedAt[series] = now;
    return true;
  }

  #touchChecks(): void {
    for (const counter of [clientChecks, staleReads, repeatedWrites, duplicateWrites]) counter.add(0);
  }
}
