/** The models, and which of them a history's operations show. */

import { LEVELS } from '../../transactions/levels.ts';
import type { CheckModel } from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { elementsOf, isVector, nameOf } from '../reading/value.ts';
import { DEFAULTS, type ModelName, type Settings } from '../settings.ts';

interface Model {
  /** The values of `:f`. */
  readonly functions: readonly string[];
  /** A history has one model, and to load them all would take longer than to check a small one. */
  load(): Promise<CheckModel>;
  /** Whether its answer is the same however the operations of different processes overlap. Default: no. */
  ignoresRealTime?(settings: Settings): boolean;
}

export const MODELS: Readonly<Record<ModelName, Model>> = {
  'cas-register': {
    functions: ['read', 'write', 'cas'],
    load: async () => (await import('./register.ts')).checkRegister,
  },
  register: { functions: ['read', 'write'], load: async () => (await import('./register.ts')).checkRegister },
  mutex: { functions: ['acquire', 'release'], load: async () => (await import('./register.ts')).checkMutex },
  'list-append': {
    functions: ['txn'],
    load: async () => (await import('./list_append.ts')).checkTransactions,
    ignoresRealTime: ({ isolation = DEFAULTS.isolation }) => LEVELS[isolation].order !== 'realtime',
  },
  set: { functions: ['add', 'read'], load: async () => (await import('./set.ts')).checkSet },
  'set-full': { functions: ['add', 'read'], load: async () => (await import('./set.ts')).checkFullSet },
  broadcast: { functions: ['broadcast', 'read'], load: async () => (await import('./set.ts')).checkBroadcast },
  counter: { functions: ['add', 'read'], load: async () => (await import('./counter.ts')).checkCounter },
  'pn-counter': { functions: ['add', 'read'], load: async () => (await import('./pn_counter.ts')).checkFinalSums },
  queue: { functions: ['enqueue', 'dequeue', 'drain'], load: async () => (await import('./queue.ts')).checkMessages },
  // The order of the operations matters only for finding the total.
  bank: {
    functions: ['transfer', 'read', 'open'],
    load: async () => (await import('./bank.ts')).checkBank,
    ignoresRealTime: ({ totalAmount }) => totalAmount !== undefined,
  },
};

/**
 * Returns the function of a call. Elle ignores `:f`, so any call with steps such as `[:append k v]` is a transaction.
 */
export function functionOf({ f, argument }: Call): string {
  if (f === null || f === 'txn') return 'txn';
  const step = isVector(argument) ? argument[0] : undefined;
  return isVector(step) && step.length === 3 && ['append', 'r', 'w'].includes(nameOf(step[0]!)) ? 'txn' : f;
}

/** Returns the model that the operations show, or undefined if it is ambiguous. */
export function obviousModel(calls: readonly Call[]): ModelName | undefined {
  const functions = new Set(calls.map(functionOf));
  const has = (...names: string[]) => names.some((name) => functions.has(name));
  const fitting = [
    has('write', 'cas') && 'cas-register',
    has('acquire', 'release') && 'mutex',
    has('txn') && calls.some(appends) && 'list-append',
    has('enqueue', 'dequeue') && 'queue',
    has('broadcast') && 'broadcast',
    has('transfer') && 'bank',
    has('add') && modelOfAdds(calls),
  ] as const;
  const [only, ...others] = fitting.filter((model) => model !== false);
  return others.length === 0 ? only : undefined;
}

function appends({ argument }: Call): boolean {
  return isVector(argument) && argument.some((step) => isVector(step) && nameOf(step[0] ?? null) === 'append');
}

function modelOfAdds(calls: readonly Call[]): ModelName | undefined {
  const reads = calls.filter(({ f, result }) => f === 'read' && result !== null);
  if (reads.length === 0) return undefined;
  if (reads.some(({ result }) => elementsOf(result) === undefined))
    return calls.some(({ isFinal }) => isFinal) ? 'pn-counter' : 'counter';
  return reads.length > new Set(reads.map(({ key }) => key)).size ? 'set-full' : 'set';
}
