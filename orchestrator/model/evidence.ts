/** The evidence that a run needs in order to pass. */
import type { Finding, FindingKind } from './findings.ts';

/** The heading of each kind of evidence, in the order in which they are shown. */
export const EVIDENCE_TITLES = {
  load: 'Load',
  faults: 'Faults and their effect',
  judged: 'Alerts, objectives and checks',
  changes: 'What Gameday changed or left out',
} as const;

export type EvidenceKind = keyof typeof EVIDENCE_TITLES;

/** The kind of evidence under which findings are shown. The other findings stand only among the criteria and the reasons. */
export const EVIDENCE_KINDS: Readonly<Partial<Record<FindingKind, EvidenceKind>>> = {
  load: 'load',
  incident: 'load',
  limit: 'load',
  fault: 'faults',
  exit: 'faults',
  breakdown: 'faults',
  recovery: 'faults',
  coverage: 'judged',
  monitor: 'judged',
  run: 'judged',
  objective: 'judged',
  change: 'changes',
};

/** A finding as the evidence shows it. */
export interface Statement extends Pick<Finding, 'text' | 'isDetail'> {
  readonly result: 'pass' | 'fail' | 'inconclusive';
}

export interface Evidence {
  readonly kind: EvidenceKind;
  /** The worst result among the findings. */
  readonly result: Statement['result'];
  /** There is at least one finding. */
  readonly findings: readonly Statement[];
}

/** The findings of a kind that has nothing to report. Stored runs have these texts, so they must not change. */
export const PLACEHOLDERS = {
  noChanges: 'nothing',
  noFaults: 'the scenario has no faults',
  noInjection: 'no fault was injected',
} as const;

export function isPlaceholder({ result, text }: Pick<Finding, 'result' | 'text'>): boolean {
  return result === 'pass' && Object.values<string>(PLACEHOLDERS).includes(text);
}

/** A change that Gameday made to the system's rules or series, or an omission. */
export interface Change {
  /** One sentence, with the next step where there is one. */
  readonly text: string;
  /** The alerts whose meaning the change alters. They must not pass. */
  readonly alerts?: readonly string[];
  /** Set if it happened to the load, and so holds for any rules. */
  readonly isOfLoad?: true;
}
