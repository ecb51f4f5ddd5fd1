/** The definition, tried out: every order of every choice of the operations whose outcome is unknown. For at most twenty. */
import type { Operation } from '../../types/findings.ts';

export function isLinearizable(operations: readonly Operation[]): boolean {
  const keys = new Set(operations.map(({ key }) => key));
  return [...keys].every((key) => key === null || hasOrder(operations.filter((operation) => operation.key === key)));
}

function hasOrder(operations: readonly Operation[]): boolean {
  const tried = new Set<string>();
  /** @param left indices @param state the register's value; null when it is absent */
  const canFinish = (left: readonly number[], state: string | null): boolean => {
    const firstEnd = Math.min(...left.map((index) => operations[index]!.end ?? Number.POSITIVE_INFINITY));
    if (firstEnd === Number.POSITIVE_INFINITY) return true;
    const name = JSON.stringify([left, state]);
    if (tried.has(name)) return false;
    tried.add(name);
    return left.some((index, place) => {
      // Operations that ended before this operation began must come first.
      const after = operations[index]!.start > firstEnd ? undefined : step(operations[index]!, state);
      return after !== undefined && canFinish(left.toSpliced(place, 1), after);
    });
  };
  return canFinish([...operations.keys()], null);
}

/** The register's next value; undefined if the operation could not have had its outcome. */
function step({ operation, value, expected, outcome }: Operation, state: string | null): string | null | undefined {
  if (outcome === 'refused') return state === expected ? undefined : state;
  if (operation === 'compare_and_set') return state === expected ? value : undefined;
  if (outcome === 'absent') return state === null ? null : undefined;
  if (operation === 'create' || operation === 'clear') return value;
  if (outcome === 'unknown') {
    if (state === null || operation === 'read') return state;
    return operation === 'delete' ? null : value;
  }
  if (state === null) return undefined;
  if (operation === 'read') return value === state ? state : undefined;
  return operation === 'delete' ? null : value;
}
