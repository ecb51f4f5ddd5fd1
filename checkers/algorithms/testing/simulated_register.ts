/** Histories of a store that is linearizable by construction: each operation takes effect at one moment of its interval. */
import type { Prng } from '../../../basics/prng.ts';
import type { Operation, OperationKind } from '../../types/findings.ts';

export interface Workload {
  readonly processes: number;
  readonly operations: number;
  readonly keys: number;
  /** Shares of kinds; what is left are updates. */
  readonly reads: number;
  readonly deletes: number;
  /** Creates of keys that may be there already, or were deleted. Every key is created once in any case. */
  readonly creates: number;
  /** Of compare-and-sets. Each expects what its client last saw or wrote; with `values`, any of those. */
  readonly swaps?: number;
  /** As in Jepsen's tests: the number of values that are written again and again. Every write is then a create. */
  readonly values?: number;
  /** Share of operations whose outcome nobody learns; half of those never happen. */
  readonly unknown: number;
  /** Share of writes of a value that was written before. */
  readonly repeated: number;
  /** Longest operation, in milliseconds. */
  readonly durationMax: number;
  /** Longest pause of a process between two operations, in milliseconds. */
  readonly pauseMax: number;
}

interface Pending {
  readonly process: number;
  readonly kind: OperationKind;
  readonly key: number;
  readonly value: string;
  /** Of a compare-and-set; undefined for what its client last saw or wrote. */
  readonly expected: string | undefined;
  readonly start: number;
  readonly effect: number;
  readonly end: number;
  readonly outcome: 'known' | 'lost' | 'never happened';
}

/** Operations in the order of their ends, as a file has them. Times are whole milliseconds, so that many are equal. */
export function simulate(prng: Prng, workload: Workload): Operation[] {
  const plan = planned(prng, workload);
  const order = plan.map((_, index) => index).sort((a, b) => plan[a]!.effect - plan[b]!.effect || a - b);
  const store = new Map<number, string>();
  const operations: Operation[] = Array.from({ length: plan.length });
  const known = new Map<number, string | null>();
  for (const index of order) {
    const pending = plan[index]!;
    const place = pending.process * workload.keys + pending.key;
    const operation =
      pending.kind === 'compare_and_set'
        ? swap(pending, pending.expected ?? known.get(place) ?? store.get(pending.key) ?? null, store)
        : effect(pending, store);
    if (workload.swaps && operation.outcome === 'ok') known.set(place, operation.value);
    operations[index] = operation;
  }
  const endOf = (operation: Operation) => operation.end ?? Number.MAX_SAFE_INTEGER;
  return operations.sort((a, b) => endOf(a) - endOf(b));
}

function planned(prng: Prng, workload: Workload): Pending[] {
  const free = Array.from({ length: workload.processes }, () => prng.integer(0, workload.pauseMax + 1));
  const written: string[][] = Array.from({ length: workload.keys }, () => []);
  const plan: Pending[] = [];
  for (let index = 0; index < workload.operations; index++) {
    const process = index % workload.processes;
    const key = prng.integer(0, workload.keys);
    const start = free[process]!;
    const end = start + prng.integer(0, workload.durationMax + 1);
    const kind = written[key]!.length === 0 ? 'create' : kindOf(prng.float(), workload);
    const repeats = written[key]!.length > 0 && prng.float() < workload.repeated;
    const few = () => (workload.values === undefined ? undefined : `${prng.integer(0, workload.values)}`);
    const value = few() ?? (repeats ? prng.pick(written[key]!) : `v${index}`);
    const expected = few();
    if (kind !== 'read' && kind !== 'delete') written[key]!.push(value);
    const isUnknown = prng.float() < workload.unknown;
    const outcome = isUnknown ? (prng.float() < 0.5 ? 'lost' : 'never happened') : 'known';
    // A request whose answer was lost may take effect long after its client has given up.
    const latest = outcome === 'lost' ? end + workload.durationMax : end;
    const effect = start + prng.float() * (latest - start);
    plan.push({ process, kind, key, value, expected, start, end, outcome, effect });
    free[process] = end + prng.integer(0, workload.pauseMax + 1);
  }
  return plan;
}

function kindOf(draw: number, { reads, deletes, creates, swaps = 0, values }: Workload): OperationKind {
  if (draw < reads) return 'read';
  if (draw < reads + deletes) return 'delete';
  if (draw >= 1 - swaps) return 'compare_and_set';
  return draw < reads + deletes + creates || values !== undefined ? 'create' : 'update';
}

function swap(pending: Pending, expected: string | null, store: Map<number, string>): Operation {
  const { process, kind, key, value, start, end, outcome } = pending;
  const isDone = outcome !== 'never happened' && (store.get(key) ?? null) === expected;
  if (isDone) store.set(key, value);
  const common = { process, operation: kind, key: `k${key}`, value, expected, start, node: process % 3 };
  if (outcome !== 'known') return { ...common, end: null, outcome: 'unknown' };
  return { ...common, end, outcome: isDone ? 'ok' : 'refused' };
}

function effect(pending: Pending, store: Map<number, string>): Operation {
  const { process, kind, key, start, end, outcome } = pending;
  const found = store.get(key);
  const isDone = outcome !== 'never happened' && (kind === 'create' || found !== undefined);
  if (isDone && kind === 'delete') store.delete(key);
  if (isDone && (kind === 'create' || kind === 'update')) store.set(key, pending.value);
  const written = kind === 'create' || kind === 'update' ? pending.value : null;
  const common = { process, operation: kind, key: `k${key}`, start, node: process % 3 } as const;
  if (outcome !== 'known') return { ...common, value: written, end: null, outcome: 'unknown' };
  if (!isDone) return { ...common, value: null, end, outcome: 'absent' };
  return { ...common, value: kind === 'read' ? found! : written, end, outcome: 'ok' };
}

/**
 * The history with one thing changed: what an observation saw, or when it was made. The result may be linearizable by chance.
 */
export function mutate(prng: Prng, operations: readonly Operation[]): Operation[] {
  const changed = [...operations];
  if (changed.length === 0) return changed;
  const index = prng.integer(0, operations.length);
  const victim = operations[index]!;
  const others = operations.flatMap(({ key, value, operation }) =>
    key === victim.key && value !== null && operation !== 'read' ? [value] : [],
  );
  const draw = prng.float();
  if (victim.outcome === 'unknown') {
    changed.splice(index, 1);
  } else if (draw < 0.3) {
    const shift = prng.integer(-12, 13);
    changed[index] = { ...victim, start: victim.start + shift, end: victim.end! + shift };
  } else if (victim.operation === 'read') {
    const value = draw < 0.85 && others.length > 0 ? prng.pick(others) : draw < 0.9 ? 'never written' : null;
    changed[index] = { ...victim, value, outcome: value === null ? 'absent' : 'ok' };
  } else if (victim.operation === 'compare_and_set') {
    const outcome = victim.outcome === 'ok' ? 'refused' : 'ok';
    changed[index] = draw < 0.7 ? { ...victim, outcome } : { ...victim, expected: prng.pick([...others, null]) };
  } else if (victim.operation === 'delete' || victim.operation === 'update') {
    const outcome = victim.outcome === 'ok' ? 'absent' : 'ok';
    const value = victim.operation === 'update' && outcome === 'ok' ? `w${index}` : null;
    changed[index] = { ...victim, outcome, value };
  } else {
    changed.splice(index, 1);
  }
  return changed;
}
