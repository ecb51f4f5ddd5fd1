/** What each anomaly means, and which isolation levels forbid it. */
import { ISOLATION_LEVELS, type IsolationLevel } from '../../api/claims.ts';
import type { AnomalyType } from '../types/transactions.ts';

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
  'G0-realtime': { from: 'strict-serializable', meaning: 'appends are ordered against real time' },
  'G1c-realtime': { from: 'strict-serializable', meaning: 'information flows against real time' },
  'G-single-realtime': { from: 'strict-serializable', meaning: 'stale read' },
  'G-nonadjacent-realtime': { from: 'strict-serializable', meaning: 'long fork against real time' },
  'G2-item-realtime': { from: 'strict-serializable', meaning: 'write skew against real time' },
};

export function forbids(level: IsolationLevel, type: AnomalyType): boolean {
  return ISOLATION_LEVELS.indexOf(level) >= ISOLATION_LEVELS.indexOf(ANOMALIES[type].from);
}
