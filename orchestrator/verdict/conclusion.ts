/** Makes the one list of findings of a run, and derives the verdict from it. Pure. */

import { analysisOf, isInSeconds } from '../inputs/rules/analysis.ts';
import { blockedText, likeliest } from '../model/blocked.ts';
import { EVIDENCE_KINDS, EVIDENCE_TITLES, type Evidence, type EvidenceKind, isPlaceholder } from '../model/evidence.ts';
import { type Finding, type FindingKind, resultOf } from '../model/findings.ts';
import { isReason } from '../model/reasons.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult, Verdict } from '../model/verdict.ts';
import { capacityFindings } from './capacity/findings.ts';
import { listedDifferences, workFindings } from './differences/findings.ts';
import { limitFindings } from './differences/limits.ts';
import { alertFindings, alertsLeftOut, checkerFindings } from './evidence/alerts.ts';
import { changeFindings } from './evidence/changes.ts';
import { damageFindings, exitFindings } from './evidence/exits.ts';
import { faultFindings, unhealedFindings } from './evidence/faults.ts';
import { incidentFindings } from './evidence/incidents.ts';
import { type EvidenceInput, missing, type RawFinding } from './evidence/inputs.ts';
import { judgedFindings, monitorFindings, runFindings } from './evidence/judged.ts';
import { scriptFindings, thresholdFindings } from './evidence/k6.ts';
import { loadFindings } from './evidence/load.ts';
import { blockedCauses, excused, excusedCriterion } from './excuses.ts';
import { metricRemarks } from './metrics/check.ts';
import { isTwin } from './thresholds.ts';

type Ranked = Finding & { readonly criterion?: CriterionResult };

const RESULTS: readonly Finding['result'][] = ['fail', 'inconclusive', 'pass', 'not judged'];

type Found = RawFinding & Finding;
type Producer = readonly [kind: FindingKind, produce: (input: EvidenceInput) => readonly RawFinding[]];

const PRODUCERS: readonly Producer[] = [
  ['run', runFindings],
  ['monitor', monitorFindings],
  ['alert', alertFindings],
  ['threshold', thresholdFindings],
  ['script', scriptFindings],
  ['load', loadFindings],
  ['incident', incidentFindings],
  ['exit', exitFindings],
  ['fault', faultFindings],
  ['recovery', workFindings],
  ['breakdown', damageFindings],
  ['coverage', judgedFindings],
  ['coverage', metricRemarks],
  ['objective', limitFindings],
  ['objective', capacityFindings],
  ['limit', ({ nearLimits = [] }) => nearLimits],
  ['change', changeFindings],
  ['history', ({ history = [] }) => history],
];

/** The producers that need only the record. In a run, the first is a part of `alertFindings`, and the last of `faultFindings`. */
const PRODUCERS_OF_RECORD: readonly Producer[] = [
  ['checker', ({ record }) => checkerFindings(record)],
  ['exit', exitFindings],
  ['breakdown', damageFindings],
  ['fault', ({ record }) => unhealedFindings(record.faults)],
];

export function concludeRun(given: EvidenceInput): Verdict {
  // The alerts pass the excuses first, since other producers ask which of them were judged.
  const input = { ...given, results: given.results.map((criterion) => excusedCriterion(criterion, given)) };
  const found = withBlockedHosts(find(PRODUCERS, input), input);
  const kinds = Object.keys(EVIDENCE_TITLES) as EvidenceKind[];
  for (const kind of kinds.filter((each) => evidenceOf(each, found).findings.length === 0)) {
    const lacking = PRODUCERS.find(([each]) => EVIDENCE_KINDS[each] === kind)![0];
    found.push({ ...missing(`there is no evidence for "${EVIDENCE_TITLES[kind]}"`), kind: lacking });
  }
  return {
    result: resultOf(found),
    ...listed(found),
    criteria: found.flatMap(({ criterion }) => criterion ?? []),
    notJudged: alertsLeftOut(found),
    evidence: kinds.map((kind) => evidenceOf(kind, found)),
    differences: listedDifferences(input.differences, resultOf(found)),
    judgedAt: Date.now(),
  };
}

/** Returns what the record shows without any rule, for a trial or a run that is under way. */
export function findingsSoFar(record: RunRecord): Finding[] {
  const input = { record, results: [], alerts: [], load: null };
  return withBlockedHosts(find(PRODUCERS_OF_RECORD, input), input);
}

function find(producers: readonly Producer[], input: EvidenceInput): Found[] {
  const { ignores = [] } = input.record.scenario;
  return producers
    .flatMap(([kind, produce]) => produce(input).map((finding): Found => ({ kind, ...finding })))
    .map((finding) => {
      if (ignores.includes(finding.kind)) return { ...finding, result: 'not judged' };
      return finding.criterion === undefined ? excused(finding, input) : finding;
    });
}

/** If blocked hosts may be why the run does not pass, that is said first. */
function withBlockedHosts(found: Found[], input: EvidenceInput): Found[] {
  const unclear = found.filter(
    ({ excuse, criterion, result }) => excuse === 'blocked host' || (result === 'inconclusive' && !criterion),
  );
  const causes = likeliest([...new Set(unclear.flatMap((finding) => blockedCauses(finding, input)))]);
  return causes.length === 0
    ? found
    : [{ ...missing(blockedText(causes, input.record.allow)), kind: 'run', excuse: 'blocked host' }, ...found];
}

export function listed(found: readonly Found[]): Pick<Verdict, 'findings' | 'reasons' | 'failures'> {
  const findings = inOrder(found.filter((each) => !isPlaceholder(each)));
  return {
    findings: findings.map(({ criterion, measure, ...finding }) => finding),
    reasons: findings.filter(isReason).map(({ text }) => text),
    failures: findings.filter(({ result }) => result === 'fail').length,
  };
}

/** An alert counts as evidence only where it is missing, that is, inconclusive. */
function evidenceOf(kind: EvidenceKind, found: readonly Finding[]): Evidence {
  const findings = found.flatMap(({ result, text, isDetail, ...finding }) => {
    const own = finding.alert !== undefined && result === 'inconclusive' ? 'judged' : EVIDENCE_KINDS[finding.kind];
    return own === kind && result !== 'not judged' ? [{ result, text, isDetail }] : [];
  });
  return { kind, result: resultOf(findings), findings };
}

// Orders findings: failures, then what is inconclusive, then the rest. Of the failures, lost or wrong data come first, then
// unavailability, then latency. Findings of equal severity are ordered by time. Pure.

/** Sorts the findings, and says each thing once: it drops equal reasons, and a threshold whose twin alert reports the same. */
function inOrder<Given extends Ranked>(findings: readonly Given[]): Given[] {
  const sorted = findings.toSorted(compareFindings);
  const firstByText = new Map(sorted.toReversed().map((finding) => [finding.text, finding]));
  const hasTwin = ({ kind, subject = '', result }: Finding) =>
    kind === 'threshold' && findings.some((other) => other.result === result && isTwin(subject, other.alert ?? ''));
  return sorted.filter((each) => !isReason(each) || (firstByText.get(each.text) === each && !hasTwin(each)));
}

export function compareFindings(a: Ranked, b: Ranked): number {
  if (a.result !== b.result || !isReason(a)) return RESULTS.indexOf(a.result) - RESULTS.indexOf(b.result);
  return rankOf(a) - rankOf(b) || startOf(a) - startOf(b);
}

/** The time at which the alert's problem began. A finding without such a time sorts last. */
function startOf({ criterion }: Ranked): number {
  return criterion?.provenBy?.from ?? criterion?.firing[0]?.from ?? Number.MAX_SAFE_INTEGER;
}

/** The lowest rank is the most severe. What is inconclusive about the run comes first, since it explains the criteria. */
function rankOf({ kind, result, text, subject = '', criterion }: Ranked): number {
  if (result === 'inconclusive') return criterion === undefined ? Number(kind === 'threshold') : 2;
  if (criterion !== undefined) return rankOfAlert(criterion);
  if (kind === 'history') return -2;
  // A crash is the cause of the failed requests that come with it.
  if (kind === 'exit') return 0.5;
  // Alerts and thresholds see only the effects of an incident.
  if (kind === 'incident') return 0.75;
  if (kind !== 'threshold') return 3;
  if (text.includes('`count==0`')) return 0;
  if (subject.startsWith('operations')) return 1;
  return subject.startsWith('operation_duration') ? 2 : 3;
}

/** The rank of an alert, from its rule. A critical one reports permanent damage, or else unavailability. */
function rankOfAlert(criterion: CriterionResult): number {
  const { labels, annotations, firing } = criterion;
  if (firing.length === 0) return 3;
  const { kind, checkers, objectives } = analysisOf(criterion);
  // A lost write is the cause of the stale reads and the violations that come with it.
  if (checkers.includes('durability')) return -1;
  if (labels.severity === 'critical') return kind === 'data' && annotations.stays !== undefined ? 0 : 1;
  return objectives.some(isInSeconds) ? 2 : 3;
}
