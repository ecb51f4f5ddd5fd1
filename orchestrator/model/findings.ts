/** What a run has found. The result, the reasons, the criteria and the evidence of a verdict all derive from one list of these. */

/** `verdict/README.md` says what each kind is about, and what its subject is. */
export type FindingKind =
  | 'alert'
  | 'checker'
  | 'threshold'
  | 'script'
  | 'objective'
  | 'exit'
  | 'breakdown'
  | 'recovery'
  | 'incident'
  | 'history'
  | 'run'
  | 'load'
  | 'limit'
  | 'fault'
  | 'coverage'
  | 'monitor'
  | 'change';

/** A cause outside the system, which makes a finding inconclusive. */
export type Excuse =
  | 'blocked host'
  // Only in runs before 0.7.0.
  | 'scrape timeout'
  | 'left out'
  | 'monitoring gap'
  | 'unhealthy before'
  | 'bridge'
  | 'unattended'
  | 'busy machine'
  | 'cut short'
  | 'too few cores';

export interface Finding {
  readonly kind: FindingKind;
  /** `inconclusive`: evidence is missing, or there is an excuse. `not judged`: it does not count for the result. */
  readonly result: 'pass' | 'fail' | 'inconclusive' | 'not judged';
  /** What was seen or, if evidence is missing, the reason and the next step. */
  readonly text: string;
  /** The name of the alert, checker, k6 metric, objective, member or fault that it is about. */
  readonly subject?: string;
  /** The number of cases, such as lost writes or exits. */
  readonly count?: number;
  /** The alert whose criterion decided the result. */
  readonly alert?: string;
  readonly excuse?: Excuse;
  /** Set if the finding is too plain for the terminal, such as that a dead node answered nothing. */
  readonly isDetail?: true;
  /** Set if the finding passes and is still worth a look, such as a worker that was restarted. */
  readonly isRemark?: true;
}

/** The result of some findings, and so of a run: it fails if one fails, and passes if none is inconclusive. */
export function resultOf(findings: readonly Pick<Finding, 'result'>[]): 'pass' | 'fail' | 'inconclusive' {
  return (['fail', 'inconclusive'] as const).find((bad) => findings.some(({ result }) => result === bad)) ?? 'pass';
}
