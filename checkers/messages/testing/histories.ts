/** Histories of one log or queue for tests: by hand, and at random. */
import type { Prng } from '../../../basics/prng.ts';
import type { Operation } from '../../types/findings.ts';

type Fields = Partial<Operation>;

function line(operation: Operation['operation'], value: string | null, start: number, fields: Fields): Operation {
  const end = fields.outcome === 'unknown' ? null : start + 1;
  return { process: start, operation, key: 'q', value, start, end, outcome: 'ok', node: 0, ...fields };
}

/** An operation lasts 1 ms and has a client of its own, unless the fields say otherwise. */
export function append(message: string, start: number, fields: Fields = {}): Operation {
  return line('append', message, start, fields);
}

/** @param message null for a take with an unknown outcome */
export function take(message: string | null, start: number, fields: Fields = {}): Operation {
  return line('take', message, start, { ...(message === null && { outcome: 'unknown' }), ...fields });
}

/** Operations of three sequential clients. A client's next one may begin in the millisecond in which its last ended. */
export function randomOperations(random: Prng, count: number, next: (index: number) => Operation): Operation[] {
  const free = [0, 0, 0];
  return Array.from({ length: count }, (_, index) => {
    const process = random.integer(0, free.length);
    const start = free[process]! + random.integer(0, 4);
    free[process] = start + random.integer(0, 4);
    const operation = next(index);
    return { ...operation, process, start, end: operation.outcome === 'unknown' ? null : free[process] };
  });
}

/** The definition of order: `one` was answered before `other` began. */
export function precedes(history: readonly Operation[], one: Operation, other: Operation): boolean {
  if (one.end === null) return false;
  return one.end < other.start || (one.process === other.process && history.indexOf(one) < history.indexOf(other));
}
