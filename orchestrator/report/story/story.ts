/** Tells the result of a run as an engineer would: the gravest problem first, with its cause, and who would be paged. Pure. */

import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { type Difference, tellingDifferences } from '../../model/differences.ts';
import { isOwnRule } from '../../model/other_alerts.ts';
import { type Reason, withCausesOnce } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { worstFirst } from '../../model/timeline/worst.ts';
import type { CriterionResult } from '../../model/verdict.ts';
import { type Answer, type Optional, present, type Row } from '../../print/document.ts';
import { asSentence, outcomeOf, type ReportInput, reasonsOfRun, withCapital } from '../input.ts';
import { checkedText, metText } from '../tested.ts';
import { withCapacity } from './capacity.ts';
import { causeOf } from './cause.ts';
import { faultClause } from './fault_words.ts';
import { clientsOf, headlineOf } from './headline.ts';
import { lacksAlert, namesText, pagingOf } from './paging.ts';
import { type Problem, problemsOf, type Scene, sceneOfFault, sceneOfIncident } from './problems.ts';

/** More findings beside the first would push the verdict off the screen. */
const FINDINGS_MAX = 2;

export interface Story {
  readonly answer: Answer;
  /** The reasons that the answer does not have word for word. */
  readonly details: readonly Reason[];
  /** The difference that the answer names as the cause. */
  readonly cause?: Difference | undefined;
}

export function tellStory(input: ReportInput): Story {
  const story = usualStory(input);
  const capacity = input.record.verdict?.capacity;
  return capacity ? { ...story, answer: withCapacity(story.answer, capacity, input), cause: undefined } : story;
}

function usualStory(input: ReportInput): Story {
  const { record } = input;
  const outcome = outcomeOf(record);
  const reasons = withCausesOnce(reasonsOfRun(record));
  if (reasons.length === 0)
    return {
      answer: outcome === 'pass' ? passed(input) : { outcome, headline: 'The run has not been judged.' },
      details: [],
    };
  // What is inconclusive in a run that has failed is a detail.
  const [first, ...others] = problemsOf(
    reasons.filter(({ result }) => result === reasons[0]!.result),
    record,
  );
  const headline = headlineOf(first!, record);
  const cause = causeOf(first!, record);
  const story = outcome === 'none' ? [] : rowsOf(first!, headline, cause.sentences, input);
  const findings = others.slice(0, FINDINGS_MAX).map((problem) => findingOf(problem, input));
  const said = [headline, ...story.map(({ text }) => text), ...findings];
  const more = others.length - findings.length;
  if (more > 0) findings.push(`The details have ${counted(more, 'more finding')}.`);
  return {
    answer: { outcome, headline, story, findings },
    details: reasons.filter(({ text }) => !said.includes(text) && !said.includes(withCapital(text))),
    cause: cause.difference,
  };
}

/** Returns the answer as far as the record alone tells it. */
export function answerOf(record: RunRecord): Answer {
  return tellStory({ record, panels: null, load: null, runbooks: new Map() }).answer;
}

/** Returns one sentence that says why the run ended as it did. */
export function explainOutcome(record: RunRecord): string {
  return answerOf(record).headline;
}

function row(label: string, text: string | undefined): Optional<Row> {
  return text !== undefined && text !== '' && { label, text };
}

function pagingRow(scene: Scene, input: ReportInput): Row {
  const { text, isSilent } = pagingOf(scene, input);
  return { label: 'Paging', text, mark: isSilent ? 'warning' : undefined };
}

function rowsOf(problem: Problem, headline: string, causes: readonly string[], input: ReportInput): Row[] {
  const { record } = input;
  const { incident, fault, reasons } = problem;
  const { result, criterion } = reasons[0]!;
  const hasFailed = result === 'fail';
  const hasScene = (incident ?? fault) !== undefined;
  const isUnexplained = causes.length === 0 && incident?.isOpen && record.clues !== undefined;
  const sentences = isUnexplained ? ["Not found in the members' logs and metrics."] : causes;
  const alert = reasons.length === 1 && !incident?.isOpen ? criterion : undefined;
  return present([
    (hasFailed || Boolean(input.figures?.failed)) && clientsRow(problem, headline, input),
    ...(hasFailed ? sentences : []).map((text, place) => row(place === 0 ? 'Cause' : '', text)),
    (hasScene || (hasFailed && record.verdict!.criteria.some(isOwnRule))) && pagingRow(problem, input),
    alert && !headline.includes(alert.reason) && row('Alert', alertText(alert)),
    hasScene && alert === undefined && row('Seen by', witnessesText(reasons)),
  ]);
}

/** Begins with the fault, unless the headline names it. */
function clientsRow(scene: Scene, headline: string, input: ReportInput): Optional<Row> {
  const seen = clientsOf(scene, input);
  const clause = scene.fault && faultClause(scene.fault, input.record);
  // The name of a member keeps its case.
  const isNamed = headline.includes(' after ') || scene.fault?.rollout?.supervised !== undefined;
  const start = clause === undefined || isNamed ? '' : `${withCapital(clause)}. `;
  return row('Clients', seen && start + seen);
}

/** Of a firing it gives the value and the limit, which follow its times in the reason. */
function alertText({ alert, reason, result, expect }: CriterionResult): string {
  return `${alert}: ${result === 'fail' && expect === 'silent' ? reason.replace(/^.*?; /, '') : reason}`;
}

/** Names the alerts, objectives and thresholds that have failed. It is empty if there are none. */
function witnessesText(reasons: readonly Reason[]): string {
  const subjects = (wanted: Reason['kind']) =>
    reasons.flatMap(({ kind, subject }) => (kind === wanted ? (subject ?? []) : []));
  const criteria = reasons.flatMap(({ criterion }) => criterion ?? []);
  const alerts = (isOwn: boolean) => criteria.filter((each) => isOwnRule(each) === isOwn).map(({ alert }) => alert);
  const named = (noun: string, all: readonly string[]) => {
    const names = [...new Set(all)];
    return names.length > 0 && `${noun.replace('(s)', names.length > 1 ? 's' : '')} ${namesText(names)}`;
  };
  const witnesses = present([
    named('the alert(s)', alerts(true)),
    named("Gameday's own rule(s)", alerts(false)),
    named('the objective(s)', subjects('objective')),
    named('the threshold(s) on', subjects('threshold')),
  ]);
  return asSentence(withCapital(listText(witnesses)));
}

function findingOf(problem: Problem, input: ReportInput): string {
  if (problem.incident === undefined) return withCapital(problem.reasons[0]!.text);
  return `${headlineOf(problem, input.record)} ${clientsOf(problem, input)}`;
}

function passed(input: ReportInput): Answer {
  const { record } = input;
  const { clients, faults, verdict } = record;
  const scene = clients ? sceneOfFault(faults[0], record) : sceneOfIncident(worstFirst(record.incidents)[0], record);
  const { fault, incident } = scene;
  const isNoticed = clients?.isNoticed ?? incident !== undefined;
  const paging = isNoticed && pagingRow(scene, input);
  if (clients === undefined) {
    const headline = metText(record);
    const story = [incident && clientsRow(scene, headline, input), paging && { ...paging, mark: undefined }];
    return { outcome: 'pass', headline, story: present([...story, row('Checked', checkedText(record))]) };
  }
  // A run with `judge: recovery` asks whether the service copes with its fault, and whether anybody would be paged.
  const isUnpaged = paging && paging.mark === 'warning';
  const isSure = lacksAlert(record);
  const hasRemarks = tellingDifferences(verdict!.differences).length > 0 || verdict!.findings.some((it) => it.isRemark);
  const what = isNoticed ? 'The service recovered after' : 'The clients noticed nothing when';
  return {
    outcome: isUnpaged || hasRemarks ? 'warning' : 'pass',
    headline: `${what} ${faultClause(fault!, record)}${isUnpaged ? `, but no alert ${isSure ? 'would' : 'is sure to'} fire` : ''}.`,
    story: present([isNoticed && row('Clients', clientsOf(scene, input)), paging]),
  };
}
