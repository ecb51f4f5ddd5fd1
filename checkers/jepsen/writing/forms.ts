/** Converts the history of each of Gameday's models to Jepsen's terms. */

import type { Model } from '../../../api/checkers.ts';
import type { Claims } from '../../../api/claims.ts';
import { FINAL_READER } from '../../history/final_reads.ts';
import type { Operation } from '../../types/findings.ts';
import { convertBanks } from './bank_form.ts';
import { type Exported, type Fields, Keyword } from './entries.ts';

export interface Form {
  settings(claims: Claims): Fields;
  /** @param operations those of the clients, and the final reads */
  convert(operations: readonly Operation[]): Exported[];
}

/** The form of each model, or why it has none. */
export const FORMS: Readonly<Record<Model, Form | string>> = {
  register: {
    settings: () => ({ model: new Keyword('cas-register'), 'failed-cas': new Keyword('mismatch') }),
    convert: (operations) => operations.filter(hasKey).map(convertRegister),
  },
  set: {
    settings: () => ({ model: new Keyword('set') }),
    convert: convertSet,
  },
  'list-append': {
    settings: ({ isolation }) => ({
      model: new Keyword('list-append'),
      isolation: isolation && new Keyword(isolation),
    }),
    convert: (operations) => operations.filter(({ steps }) => steps !== undefined).map(convertTransaction),
  },
  queue: {
    settings: ({ delivery = 'exactly-once', ordered = true }) => ({
      model: new Keyword('queue'),
      delivery: new Keyword(delivery),
      ordered,
    }),
    convert: (operations) => operations.flatMap(convertQueue),
  },
  bank: {
    settings: () => ({ model: new Keyword('bank'), 'negative-balances': new Keyword('forbidden') }),
    convert: convertBanks,
  },
  counter: "its reads may lag behind other nodes' adds, which Jepsen's counter forbids",
  replicated: "its reads may lag, which Jepsen's registers forbid",
  ledger: 'none of the models of `gameday history check` has entries that are written once',
  log: "it is judged by each node's copy of a log, which no model of `gameday history check` has",
};

const TYPES = { ok: 'ok', absent: 'ok', refused: 'fail', unknown: 'info' } as const;
const APPEND = new Keyword('append');
const READ = new Keyword('r');

function common({ process, start, end, node, outcome }: Operation) {
  return { process, start, end, node, type: TYPES[outcome] };
}

/** A create that got no answer, and whose value nobody saw, has no key and no effect on any. */
function hasKey({ key }: Operation): boolean {
  return key !== null;
}

function convertRegister(operation: Operation): Exported {
  const { operation: kind, key, value, expected = null, outcome } = operation;
  // An update or a delete that found no entry becomes a read of nil.
  if (kind === 'read' || outcome === 'absent')
    return { ...common(operation), f: 'read', argument: [key, null], result: [key, value] };
  if (kind === 'compare_and_set') return { ...common(operation), f: 'cas', argument: [key, [expected, value]] };
  const isBlind = kind === 'create' || kind === 'clear';
  return { ...common(operation), f: 'write', argument: [key, value], ifPresent: isBlind ? undefined : true };
}

/**
 * Each entry becomes the element `key=value`. If several nodes were read, the one that lacks the fewest writes counts.
 * Jepsen's sets have no deletes. So an entry that was deleted counts as never added, and one that may have been as perhaps added.
 */
function convertSet(operations: readonly Operation[]): Exported[] {
  const deletes = Map.groupBy(
    operations.filter(({ operation }) => operation === 'clear'),
    ({ key }) => key,
  );
  const writes = operations.flatMap((operation): Operation[] => {
    if (operation.operation === 'read' || operation.operation === 'clear' || !hasKey(operation)) return [];
    const own = deletes.get(operation.key);
    if (own === undefined) return [operation];
    const isGone = operation.outcome === 'ok' && own.some(({ outcome }) => outcome === 'ok');
    return isGone ? [] : [{ ...operation, outcome: 'unknown', end: null }];
  });
  const adds = writes.map((write) => ({ ...common(write), f: 'add', argument: `${write.key}=${write.value}` }));
  const finalReads = operations.filter(({ process }) => process === FINAL_READER);
  const states = [...Map.groupBy(finalReads, ({ node }) => node)].map(([node, reads]) => {
    const stored = reads.filter(({ value }) => value !== null);
    const keys = new Set(stored.map(({ key }) => key));
    const missing = writes.filter(({ key, outcome }) => outcome === 'ok' && !keys.has(key));
    const back = stored.filter(({ key }) => deletes.get(key)?.some(({ outcome }) => outcome === 'ok'));
    return { node, stored, lost: missing.length + back.length };
  });
  const [best] = states.sort((a, b) => a.lost - b.lost || b.stored.length - a.stored.length);
  if (best === undefined) return adds;
  const after = operations.reduce((last, { start, end }) => Math.max(last, end ?? start), 0) + 1;
  const result = best.stored.map(({ key, value }) => `${key}=${value}`);
  const read = { process: FINAL_READER, start: after, end: after, node: best.node, type: 'ok' } as const;
  return [...adds, { ...read, f: 'read', argument: null, result }];
}

function convertTransaction(operation: Operation): Exported {
  const steps = (areAnswered: boolean) =>
    operation.steps!.map(([kind, key, value]) =>
      kind === 'append' ? [APPEND, key, value] : [READ, key, areAnswered ? value : null],
    );
  return {
    ...common(operation),
    session: operation.session,
    f: 'txn',
    argument: steps(false),
    result: steps(operation.outcome === 'ok'),
  };
}

function convertQueue(operation: Operation): Exported[] {
  const { operation: kind, key, value, outcome } = operation;
  if (kind === 'take') return [{ ...common(operation), f: 'dequeue', argument: [key, null], result: [key, value] }];
  // Jepsen takes the message of a failed enqueue for one that was sent.
  if (kind !== 'append' || outcome === 'refused') return [];
  return [{ ...common(operation), f: 'enqueue', argument: [key, value] }];
}
