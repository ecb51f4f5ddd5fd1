/** The evidence that a run needs in order to pass. */

/** The heading of each kind of evidence, in the order in which they are shown. */
export const EVIDENCE_TITLES = {
  load: 'The load reached these nodes and was served',
  faults: 'Each fault had its effect',
  judged: 'What was written was judged',
  changes: 'What Gameday changed or left out',
} as const;

export type EvidenceKind = keyof typeof EVIDENCE_TITLES;

export interface Finding {
  /** `inconclusive`: something is missing. `fail`: an objective was missed. */
  readonly result: 'pass' | 'fail' | 'inconclusive';
  /** A description of the evidence or, if it is missing, the reason and the next step. */
  readonly text: string;
}

export interface Evidence {
  readonly kind: EvidenceKind;
  /** The worst result among the findings. */
  readonly result: Finding['result'];
  /** There is at least one finding. */
  readonly findings: readonly Finding[];
}
