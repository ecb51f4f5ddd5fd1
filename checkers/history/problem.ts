/** Validates an operation. It may come from a file, so the type of every field is checked. */
import { OPERATION_KINDS, OPERATION_OUTCOMES, type Operation, type OperationKind } from '../types/findings.ts';

const MAY_FIND_NOTHING: readonly OperationKind[] = ['update', 'delete', 'read', 'take'];
const MAY_BE_REFUSED: readonly OperationKind[] = ['compare_and_set', 'transaction', 'append', 'transfer'];
/** A message quotes at most this many characters of a step. */
const QUOTED_MAX = 80;

/** Describes why an operation is invalid. Undefined if it is valid. */
export function whyInvalid(operation: Operation): string | undefined {
  const { operation: kind, outcome } = operation;
  if (!OPERATION_KINDS.includes(kind)) return `operation ${kind}: requires one of ${OPERATION_KINDS.join(', ')}`;
  if (!OPERATION_OUTCOMES.includes(outcome))
    return `outcome ${outcome}: requires one of ${OPERATION_OUTCOMES.join(', ')}`;
  if (outcome === 'absent' && !MAY_FIND_NOTHING.includes(kind)) return `a ${kind} cannot find its entry absent`;
  if (outcome === 'refused' && !MAY_BE_REFUSED.includes(kind)) return `a ${kind} cannot be refused`;
  if (!Number.isInteger(operation.process)) return `process ${operation.process}: requires an integer`;
  if (!Number.isInteger(operation.node)) return `node ${operation.node}: requires an integer`;
  return (
    whyInvalidTimes(operation) ??
    whyInvalidKey(operation) ??
    whyInvalidValue(operation) ??
    whyInvalidExpected(operation) ??
    whyInvalidSteps(operation) ??
    whyInvalidSession(operation)
  );
}

function whyInvalidTimes({ start, end, outcome }: Operation): string | undefined {
  if (!Number.isFinite(start)) return `start ${start}: requires milliseconds`;
  if (outcome === 'unknown')
    return end === null ? undefined : `end ${end} with outcome unknown: requires null, since it stays open`;
  if (end === null || !Number.isFinite(end) || end < start) return `start ${start}, end ${end}: requires start ≤ end`;
  return undefined;
}

function whyInvalidKey({ operation: kind, key, outcome }: Operation): string | undefined {
  if (kind === 'transaction') return key === null ? undefined : `key ${key} of a transaction: requires null`;
  if (key === null ? kind === 'create' && outcome === 'unknown' : typeof key === 'string') return undefined;
  return `key ${key}: requires a string; only a create whose outcome is unknown may have none`;
}

function whyInvalidValue(operation: Operation): string | undefined {
  const { operation: kind, value, outcome } = operation;
  if (kind === 'add' && !/^-?\d{1,16}$/.test(value ?? '')) return `value ${value} of an add: requires a whole number`;
  const isWanted = hasValue(operation);
  if (isWanted ? typeof value === 'string' : value === null) return undefined;
  return `value ${value} of a ${kind} with outcome ${outcome}: requires ${isWanted ? 'a text' : 'null'}`;
}

function hasValue({ operation: kind, value, outcome }: Operation): boolean {
  if (kind === 'read' || kind === 'take') return outcome === 'ok';
  if (kind === 'delete' || kind === 'clear' || kind === 'transaction') return false;
  return outcome !== 'absent' || value !== null;
}

function whyInvalidExpected({ operation: kind, expected }: Operation): string | undefined {
  if (kind !== 'compare_and_set') return expected === undefined ? undefined : 'only a compare_and_set has `expected`';
  if (expected === null || typeof expected === 'string') return undefined;
  return `expected ${expected} of a compare_and_set: requires a string, or null for no entry`;
}

function whyInvalidSteps({ operation: kind, steps }: Operation): string | undefined {
  if (kind !== 'transaction') return steps === undefined ? undefined : 'only a transaction has `steps`';
  if (!Array.isArray(steps)) return `steps ${steps} of a transaction: requires a list`;
  const bad = steps.findIndex((step) => !isStep(step));
  if (bad < 0) return undefined;
  const quoted = String(JSON.stringify(steps[bad])).slice(0, QUOTED_MAX);
  return `step ${bad + 1}, ${quoted}: requires ["append", key, value] or ["read", key, list or null]`;
}

function whyInvalidSession({ session }: Operation): string | undefined {
  if (session === undefined || (Array.isArray(session) && session.length === 2 && session.every(Number.isInteger)))
    return undefined;
  return `session ${JSON.stringify(session)}: requires two integers, the session and the turn in it`;
}

function isStep(step: unknown): boolean {
  if (!Array.isArray(step) || step.length !== 3 || !isName(step[1])) return false;
  if (step[0] === 'append') return isName(step[2]);
  return step[0] === 'read' && (step[2] === null || (Array.isArray(step[2]) && step[2].every(isName)));
}

/** In a step, a number stands for its text. */
function isName(name: unknown): boolean {
  return typeof name === 'string' || typeof name === 'number';
}
