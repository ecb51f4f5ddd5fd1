/** The store's own checker: a transaction reads what it has appended. */
import type { RecordedOperation } from '../../api/checkers.ts';

/** A sentence for each append that a later read of the same committed transaction lacks. */
export function unseenAppends(operations: readonly RecordedOperation[]): string[] {
  const committed = operations.filter(({ outcome }) => outcome === 'ok');
  return committed.flatMap(({ steps = [] }) =>
    steps.flatMap(([kind, key, value], position) => {
      if (kind !== 'append') return [];
      const reads = steps.slice(position + 1).filter((step) => step[0] === 'read' && step[1] === key);
      const isUnseen = reads.some(([, , list]) => !list?.includes(value));
      return isUnseen ? [`a transaction appended ${value} to ${key}, and then read the list without it`] : [];
    }),
  );
}
