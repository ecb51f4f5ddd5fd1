/** Histories of a bank for tests. It has the accounts a, b and c, which are opened with 100 each. */
import { FINAL_READER } from '../../history/final_reads.ts';
import type { Operation } from '../../types/findings.ts';

type Fields = Partial<Operation>;

/** An operation lasts 5 ms and has a client of its own, unless the fields say otherwise. */
function line(operation: Operation['operation'], value: object, start: number, fields: Fields): Operation {
  const times = { start, end: fields.outcome === 'unknown' ? null : start + 5 };
  return {
    process: start,
    operation,
    key: 'k',
    value: JSON.stringify(value),
    ...times,
    outcome: 'ok',
    node: 0,
    ...fields,
  };
}

export const OPENED = ['a', 'b', 'c'].map((account, at) => line('create', { [account]: 100 }, at, {}));

export function transfer(from: string, to: string, amount: number, start: number, fields: Fields = {}): Operation {
  return line('transfer', { from, to, amount }, start, fields);
}

export function read([a, b, c]: readonly (number | null)[], start: number, fields: Fields = {}): Operation {
  return line('read', { a, b, c }, start, fields);
}

export function finalRead(balances: readonly (number | null)[]): Operation {
  return read(balances, 9000, { process: FINAL_READER });
}

/**
 * Thirty sound rounds of two transfers and a read, which leave 40, 130 and 130.
 * @param offsets the start of the second transfer and of the read within a round; below 4 they overlap with the first
 */
export function rounds([second, reading] = [1, 2]): Operation[] {
  return Array.from({ length: 30 }, (_, done) => {
    const start = 100 * (done + 1);
    const seen = reading! < 4 ? done : done + 1;
    return [
      transfer('a', 'b', 1, start),
      transfer('a', 'c', 1, start + second!),
      read([100 - 2 * seen, 100 + seen, 100 + seen], start + reading!),
    ];
  }).flat();
}

export const LEFT = [40, 130, 130];
