/** What each anomaly means, and which isolation levels forbid it. */
import type { IsolationLevel } from '../../api/claims.ts';
import type { AnomalyType } from '../types/transactions.ts';

/** The levels that ask for no order beyond the dependencies, from the weakest to the strongest. */
const BASES = ['read-uncommitted', 'read-committed', 'snapshot-isolation', 'repeatable-read', 'serializable'] as const;
/** What else orders transactions: nothing, the order within each session, or real time, which includes that. */
const ORDERS = ['none', 'process', 'realtime'] as const;

interface Level {
  readonly base: (typeof BASES)[number];
  readonly order: (typeof ORDERS)[number];
}

/** One level implies another if neither its base nor its order is weaker, as in Elle's `consistency_model.clj`. */
export const LEVELS: Readonly<Record<IsolationLevel, Level>> = {
  'read-uncommitted': { base: 'read-uncommitted', order: 'none' },
  'read-committed': { base: 'read-committed', order: 'none' },
  'snapshot-isolation': { base: 'snapshot-isolation', order: 'none' },
  'repeatable-read': { base: 'repeatable-read', order: 'none' },
  serializable: { base: 'serializable', order: 'none' },
  'strong-session-read-uncommitted': { base: 'read-uncommitted', order: 'process' },
  'strong-session-read-committed': { base: 'read-committed', order: 'process' },
  'strong-session-snapshot-isolation': { base: 'snapshot-isolation', order: 'process' },
  'strong-session-serializable': { base: 'serializable', order: 'process' },
  'strong-read-uncommitted': { base: 'read-uncommitted', order: 'realtime' },
  'strong-read-committed': { base: 'read-committed', order: 'realtime' },
  'strong-snapshot-isolation': { base: 'snapshot-isolation', order: 'realtime' },
  'strong-serializable': { base: 'serializable', order: 'realtime' },
  'strict-serializable': { base: 'serializable', order: 'realtime' },
};

interface AnomalyKind {
  /** The weakest level that forbids it. */
  readonly from: IsolationLevel;
  readonly meaning: string;
}

/** The most serious anomaly comes first. */
export const ANOMALIES: Readonly<Record<AnomalyType, AnomalyKind>> = {
  'lost-append': { from: 'read-uncommitted', meaning: 'an acknowledged append is gone' },
  'unwritten-element': { from: 'read-uncommitted', meaning: 'a list holds an element that nobody appended' },
  'duplicate-elements': { from: 'read-uncommitted', meaning: 'a list holds an element twice' },
  G0: { from: 'read-uncommitted', meaning: 'write cycle' },
  G1a: { from: 'read-committed', meaning: 'aborted read' },
  G1b: { from: 'read-committed', meaning: 'intermediate read' },
  G1c: { from: 'read-committed', meaning: 'circular information flow' },
  'incompatible-order': { from: 'read-committed', meaning: 'no order of the appends explains the reads' },
  internal: { from: 'read-committed', meaning: 'a read contradicts its own transaction' },
  'G-single': { from: 'snapshot-isolation', meaning: 'read skew' },
  'lost-update': { from: 'snapshot-isolation', meaning: 'two transactions read the same list and both appended to it' },
  'non-repeatable-read': { from: 'snapshot-isolation', meaning: 'a list changed between two reads of a transaction' },
  'G-nonadjacent': { from: 'snapshot-isolation', meaning: 'long fork' },
  'G2-item': { from: 'repeatable-read', meaning: 'write skew' },
  'G0-process': { from: 'strong-session-read-uncommitted', meaning: "appends are ordered against a session's order" },
  'G1c-process': { from: 'strong-session-read-committed', meaning: "information flows against a session's order" },
  'G-single-process': { from: 'strong-session-snapshot-isolation', meaning: 'stale read within a session' },
  'G-nonadjacent-process': { from: 'strong-session-snapshot-isolation', meaning: 'long fork across sessions' },
  'G2-item-process': { from: 'strong-session-serializable', meaning: "write skew against a session's order" },
  'G0-realtime': { from: 'strong-read-uncommitted', meaning: 'appends are ordered against real time' },
  'G1c-realtime': { from: 'strong-read-committed', meaning: 'information flows against real time' },
  'G-single-realtime': { from: 'strong-snapshot-isolation', meaning: 'stale read' },
  'G-nonadjacent-realtime': { from: 'strong-snapshot-isolation', meaning: 'long fork against real time' },
  'G2-item-realtime': { from: 'strict-serializable', meaning: 'write skew against real time' },
};

export function forbids(level: IsolationLevel, type: AnomalyType): boolean {
  const [claimed, weakest] = [LEVELS[level], LEVELS[ANOMALIES[type].from]];
  return (
    BASES.indexOf(claimed.base) >= BASES.indexOf(weakest.base) &&
    ORDERS.indexOf(claimed.order) >= ORDERS.indexOf(weakest.order)
  );
}
