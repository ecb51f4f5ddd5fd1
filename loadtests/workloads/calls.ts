/** The methods of a connection as calls for a `Store`, each with its lines in the history. */
import type { Observation, RecordedStep } from '../lib/history.ts';
import type { Call } from './workload.ts';

export interface Write {
  /** `create` unless the key is known to be there. */
  readonly operation: 'create' | 'update';
  readonly key: string;
  readonly value: string;
}

/** As in `api/connection.ts`, which k6's scripts do not import. */
export type TransactionStep =
  | { readonly operation: 'append'; readonly key: string; readonly value: string }
  | { readonly operation: 'read'; readonly key: string };

/** For each step, the list that a read saw, or null for an append. */
export type Lists = readonly (readonly string[] | null)[];

/** A call that changes something. Without an answer it may have done so, or may do so later. */
function changing<Answer>(
  method: string,
  given: readonly unknown[],
  line: Omit<Observation, 'outcome'>,
  observe: (answer: Answer) => Partial<Observation> = () => ({}),
): Call<Answer> {
  return {
    method,
    arguments: given,
    isRead: false,
    answered: (answer) => ({ ...line, outcome: 'ok', ...observe(answer) }),
    unanswered: { ...line, outcome: 'unknown' },
  };
}

/** @param method `write`, or a further way such as `writes.batch` */
export function write(entry: Write, method = 'write'): Call<null> & Write {
  return Object.assign(changing<null>(method, [entry.key, entry.value], entry), entry);
}

/**
 * Reads a key whose `create` was acknowledged.
 * @param method `read`, or a further way such as `reads.scan`
 */
export function read(key: string, method = 'read', mayBeDeleted = false): Call<string | null> {
  return {
    method,
    arguments: [key],
    isRead: true,
    answered: (value) => ({ operation: 'read', key, value, outcome: value === null ? 'absent' : 'ok' }),
    unanswered: null,
    ...(!mayBeDeleted && { isPossible: (value: string | null) => value !== null }),
  };
}

/** A connection's `delete` does not say whether the key was there, which the history calls `clear`. */
export function remove(key: string): Call<null> {
  return changing('delete', [key], { operation: 'clear', key, value: null });
}

export function compareAndSet(
  key: string,
  expected: string,
  value: string,
): Call<boolean> & { readonly value: string } {
  const line = { operation: 'compare_and_set', key, value, expected } as const;
  const observe = (isSet: boolean) => ({ outcome: isSet ? 'ok' : 'refused' }) as const;
  return { value, ...changing('compareAndSet', [key, expected, value], line, observe) };
}

export function transaction(steps: readonly TransactionStep[]): Call<Lists | 'aborted'> {
  const recorded = (lists: Lists): RecordedStep[] =>
    steps.map((step, at) =>
      step.operation === 'append' ? ['append', step.key, step.value] : ['read', step.key, lists[at] ?? null],
    );
  const line = { operation: 'transaction', key: null, value: null, steps: recorded([]) } as const;
  const call = changing<Lists | 'aborted'>('transaction', [steps], line, (answer) =>
    answer === 'aborted' ? { outcome: 'refused' } : { steps: recorded(answer) },
  );
  return { ...call, isRead: steps.every(({ operation }) => operation === 'read') };
}

export function append(name: string, message: string): Call<null> {
  return changing('append', [name, message], { operation: 'append', key: name, value: message });
}

/** One that is not answered may have removed any message. */
export function take(name: string): Call<string | null> {
  const call = changing<string | null>('take', [name], { operation: 'take', key: name, value: null }, (value) =>
    value === null ? { outcome: 'absent' } : { value },
  );
  return { ...call, isRead: true };
}
