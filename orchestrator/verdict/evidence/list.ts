/** The evidence that a run needs in order to pass. It is the same for every backend, and for `recheck`. */
import { EVIDENCE_TITLES, type Evidence, type EvidenceKind, type Finding } from '../../model/evidence.ts';
import { changeFindings } from './changes.ts';
import { faultFindings } from './faults.ts';
import { type EvidenceInput, missing, type RawFinding } from './inputs.ts';
import { judgedFindings } from './judged.ts';
import { loadFindings } from './load.ts';

const EVIDENCE: Readonly<Record<EvidenceKind, (input: EvidenceInput) => RawFinding[]>> = {
  load: loadFindings,
  faults: faultFindings,
  judged: judgedFindings,
  changes: changeFindings,
};

/** Collects the evidence of every kind. A kind without findings counts as missing. */
export function gatherEvidence(input: EvidenceInput): Evidence[] {
  return (Object.keys(EVIDENCE) as EvidenceKind[]).map((kind) => {
    const found = EVIDENCE[kind](input);
    const findings = found.length > 0 ? found : [missing(`there is no evidence for "${EVIDENCE_TITLES[kind]}"`)];
    const worst = (['fail', 'inconclusive'] as const).find((bad) => findings.some(({ result }) => result === bad));
    return { kind, result: worst ?? 'pass', findings: findings as Finding[] };
  });
}
