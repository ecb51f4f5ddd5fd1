import { ServiceError } from '../kit/errors.ts';
import type { RequestOptions } from '../kit/request_options.ts';
import type { Trace } from '../kit/spans.ts';
import type { CounterAnswer } from './api.ts';
import type { Operation, Outcome } from './core/author.ts';
import type { Timeout, Timeouts } from './timeouts.ts';

/** An operation whose client may be waiting. */
export interface PendingOperation extends Operation {
  /** Set if the request is traced. */
  readonly trace?: Trace;
  /** Answers the client. Absent for an operation from the journal, which was answered before. */
  readonly settle?: (outcome: Outcome) => void;
  /** Tells the client that the operation will not count. Absent where `settle` is. */
  readonly refuse?: (problem: string) => void;
}

export interface Wait {
  readonly operation: Omit<Operation, 'journal'>;
  readonly options: RequestOptions;
  readonly timeouts: Timeouts;
  /** The counter's value once the operation is settled. */
  readonly value: () => bigint;
  /** Takes the operation back. @returns false when it may still count */
  readonly withdraw: (operation: PendingOperation) => boolean;
}

/** Returns the operation, and a promise of its answer that rejects at the deadline. */
export function awaitOutcome(
  { operation, options, timeouts, value, withdraw }: Wait,
  trace?: PendingOperation['trace'],
): { readonly pending: PendingOperation; readonly answer: Promise<CounterAnswer> } {
  const { promise: answer, resolve, reject } = Promise.withResolvers<CounterAnswer>();
  const timeoutMs = options.deadlineMs - performance.now();
  const expire = () => {
    const definite = withdraw(pending);
    const fate = definite
      ? 'the operation was cancelled'
      : 'the operation may still take effect: retry it with the same idempotency key';
    reject(new ServiceError('TIMEOUT', `not in the stream after ${Math.round(timeoutMs)} ms; ${fate}`, { definite }));
  };
  const timeout: Timeout = { deadlineMs: options.deadlineMs, expire };
  timeouts.add(timeout);
  const pending: PendingOperation = {
    name: operation.name,
    amount: operation.amount,
    key: operation.key,
    trace,
    settle: (outcome) => {
      timeouts.cancel(timeout);
      if (outcome === 'reused') reject(keyReused());
      else resolve({ name: operation.name, value: value(), repeated: outcome === 'repeated' });
    },
    refuse: (problem) => {
      timeouts.cancel(timeout);
      reject(refused(problem));
    },
  };
  return { pending, answer };
}

export function keyReused(): ServiceError {
  return new ServiceError(
    'IDEMPOTENCY_KEY_REUSED',
    'this Idempotency-Key was already used for a different operation: use a new key',
  );
}

export function refused(problem: string): ServiceError {
  return new ServiceError('UNAVAILABLE', `${problem}: increments are refused`);
}
