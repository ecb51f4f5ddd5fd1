/** A short notation for transactions in tests. */
import type { Operation, Step } from '../../types/findings.ts';
import type { Transaction } from '../../types/transactions.ts';

/** `x+1` appends 1 to x, and `y=1,2` reads y as [1, 2]. Unless changed, all transactions commit and overlap. */
export function transaction(text: string, changes: Partial<Transaction> = {}): Transaction & Operation {
  const steps = text.split(' ').map((step): Step => {
    const [key, value] = step.split(/[+=]/) as [string, string];
    return step.includes('+') ? ['append', key, value] : ['read', key, value.split(',').filter(Boolean)];
  });
  const line = { operation: 'transaction', key: null, value: null, node: 0 } as const;
  return { ...line, process: 1, outcome: 'ok', start: 0, end: 10, ...changes, steps };
}
