/** The evidence that a run needs in order to pass. */

/** The heading of each kind of evidence, in the order in which they are shown. */
export const EVIDENCE_TITLES = {
  load: 'Load',
  faults: 'Faults and their effect',
  judged: 'Alerts, objectives and checks',
  changes: 'What Gameday changed or left out',
} as const;

export type EvidenceKind = keyof typeof EVIDENCE_TITLES;

export interface Finding {
  /** `inconclusive`: something is missing. `fail`: an objective was missed. */
  readonly result: 'pass' | 'fail' | 'inconclusive';
  /** A description of the evidence or, if it is missing, the reason and the next step. */
  readonly text: string;
  /** Set if the finding is too plain for the terminal, such as that a dead node answered nothing. */
  readonly isDetail?: true;
}

export interface Evidence {
  readonly kind: EvidenceKind;
  /** The worst result among the findings. */
  readonly result: Finding['result'];
  /** There is at least one finding. */
  readonly findings: readonly Finding[];
}

/** The findings of a kind that has nothing to report. Stored runs have these texts, so they must not change. */
export const PLACEHOLDERS = {
  noChanges: 'nothing',
  noFaults: 'the scenario has no faults',
  noInjection: 'no fault was injected',
} as const;

export function isPlaceholder({ result, text }: Finding): boolean {
  return result === 'pass' && Object.values<string>(PLACEHOLDERS).includes(text);
}
