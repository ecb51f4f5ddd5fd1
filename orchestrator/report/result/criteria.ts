/** The criteria of a run: what was asked of each alert, what it did, its chart and its runbook. */

import { counted } from '../../../basics/counted.ts';
import { formatRuleValue, isMeasure, objectiveText, placesOfLabels } from '../../inputs/rules/text.ts';
import { formatSeconds } from '../../model/format.ts';
import { memberLabels, nodeLabel } from '../../model/members.ts';
import { OTHERS } from '../../model/other_alerts.ts';
import { sentenceOf } from '../../model/reasons.ts';
import type { RunRecord } from '../../model/record.ts';
import { durationLiteral } from '../../model/units.ts';
import { blindSpotsOf, type CriterionResult, type Interval } from '../../model/verdict.ts';
import {
  type Block,
  badge,
  type Cell,
  MARKDOWN,
  OUTCOMES,
  PAGE,
  present,
  REPORTS,
  type Row,
  type Section,
  TERMINAL,
} from '../../print/document.ts';
import { expectationText, objectivesText } from '../expectations.ts';
import {
  expandDescription,
  expandSummary,
  firedWithoutCriterion,
  loadStart,
  outcomeOf,
  sortedCriteria,
  spanText,
} from '../input.ts';
import { blindSpots } from '../tested.ts';
import { criterionCharts } from './criterion_charts.ts';
import { deadEndBlocks } from './dead_ends.ts';
import type { PageInput } from './input.ts';

/** A flapping alert with a hundred label sets must not bury the rest of the table. */
const INTERVALS_SHOWN = 6;
/** The number of cards that are not folded away. Each takes half a screen. */
const CARDS_OPEN = 2;

export function criteriaSections(input: PageInput): Section[] {
  const { verdict, scenario } = input.record;
  const objectives = objectivesText(scenario);
  const unasked = firedWithoutCriterion(input);
  const { title, alerts } = blindSpots(input.record);
  const asked = scenario.criteria.map((criterion) => `${criterion.alert}: ${expectationText(criterion)}`);
  const blocks = present<Block>([
    ...(verdict === undefined
      ? [fold(`${counted(asked.length, 'criterion', 'criteria')}, not judged`, [{ kind: 'list', items: asked }])]
      : judged(input)),
    alerts.length > 0 && fold(title, [{ kind: 'list', items: alerts.map(sentenceOf) }]),
    unasked.length > 0 && {
      kind: 'text',
      text: `These alerts also fired, but do not affect the verdict: ${unasked.join(', ')}.`,
    },
    objectives !== '' && { kind: 'text', look: 'note', text: `Objectives: ${objectives}`, formats: PAGE },
  ]);
  return [
    { id: 'criteria', title: '', formats: TERMINAL, blocks: brief(input.record) },
    { id: 'criteria', title: 'Criteria', link: 'Criteria', isOpen: true, formats: REPORTS, blocks },
  ];
}

function fold(title: string, blocks: readonly Block[]): Block {
  return { kind: 'group', look: 'fold', title, blocks };
}

/** One line for each criterion. Silent alerts that the scenario does not name share a line, and so do those that were not judged. */
function brief({ verdict }: RunRecord): Block[] {
  const { criteria = [] } = verdict ?? {};
  const met = criteria.filter(({ byDefault, result }) => byDefault && result === 'pass');
  const rows = criteria
    .filter((criterion) => !met.includes(criterion))
    .map((each) => [each.alert, briefExpectation(each), badge(each.result), briefReason(each)]);
  if (met[0] !== undefined) {
    const stretched = met.filter(({ stretch }) => stretch !== undefined).length;
    const name = counted(met.length, rows.length === 0 ? 'alert' : 'other alert');
    const why = stretched === 0 ? '' : `${stretched} in stretched time`;
    rows.push([name, briefExpectation({ ...met[0], stretch: undefined }), badge('pass'), why]);
  }
  const names = blindSpotsOf(verdict).map(({ alert }) => (alert === OTHERS ? 'all other alerts' : alert));
  return present<Block>([
    { kind: 'table', look: 'criteria', columns: ['criterion', 'expected', 'result', 'why'], rows },
    names.length > 0 && { kind: 'names', before: '– not judged: ', names, after: ' (the report says why)' },
  ]);
}

/** Returns a text such as `silent outside faults` or `firing during leader-dies within 10s`. */
function briefExpectation({ expect, during, outside, withinMs, stretch, stretched }: CriterionResult): string {
  return present([
    expect,
    during !== undefined && `during ${during}`,
    withinMs !== undefined && `within ${durationLiteral(withinMs)}`,
    outside !== undefined && `outside ${outside}`,
    stretch !== undefined && (stretched === undefined ? `time × ${stretch}` : 'if it lasted'),
  ]).join(' ');
}

/** Returns the first clause of the reason for a pass. Other reasons follow the table in full. */
function briefReason({ result, reason }: CriterionResult): string {
  if (result !== 'pass') return 'see below';
  return reason.replace(/^if .*? lasted, it /, '').split(/[,;] | \(\+.* of the run /)[0]!;
}

/** The gravest of the criteria that were not met are open, or else those that say more than that their alert was silent. */
function judged(input: PageInput): Block[] {
  const criteria = sortedCriteria(input.record);
  if (criteria.length === 0) return [{ kind: 'text', look: 'lead', text: 'No alert contributed to the verdict.' }];
  const notMet = criteria.filter(({ result }) => result !== 'pass');
  const open = notMet.slice(0, CARDS_OPEN).filter(({ result }) => result === notMet[0]!.result);
  const further = notMet.slice(open.length);
  const isNotable = ({ expect, caveat }: CriterionResult) => expect === 'firing' || caveat !== undefined;
  const notable = outcomeOf(input.record) === 'pass' ? criteria.filter(isNotable) : [];
  const met = criteria.filter((criterion) => criterion.result === 'pass' && !notable.includes(criterion));
  const names = further.map(({ alert, result }) => `${OUTCOMES[result].symbol} ${alert}`).join(' · ');
  const noun = notable.length === 0 ? '' : 'more ';
  const cards = (some: readonly CriterionResult[]) => some.map((criterion) => card(criterion, input));
  const since = input.record.observed === undefined ? 'load' : 'judged time';
  const lead = `Each criterion says whether an alert must fire or stay silent. Times are relative to the start of the ${since}.`;
  return present<Block>([
    { kind: 'text', look: 'lead', text: lead, formats: PAGE },
    { ...table(notMet, input), formats: MARKDOWN },
    ...cards(open),
    further.length > 0 && fold(`${further.length} more not met: ${names}`, cards(further)),
    table(notable, input),
    met.length > 0 && fold(`${counted(met.length, `${noun}criterion`, `${noun}criteria`)} met`, [table(met, input)]),
  ]);
}

function table(criteria: readonly CriterionResult[], input: PageInput): Block {
  const rows = criteria.map((criterion): Cell[] => [
    badge(criterion.result),
    { cell: criterion.alert, more: [summaryOf(criterion)] },
    expectationText(criterion),
    { cell: reasonOf(criterion, input.record), more: whatHappened(criterion, input) },
  ]);
  return { kind: 'table', look: 'criteria', columns: ['Result', 'Alert', 'Expected', 'What happened'], rows };
}

/** A criterion that leaves the faults out must not read as if its alert would miss them. */
function reasonOf({ alert, reason, outside, result }: CriterionResult, { verdict }: RunRecord): string {
  const isListed = verdict!.ifFaultsLasted?.some(({ alerts }) => alerts.some((each) => each.alert === alert));
  return isListed && outside !== undefined && result === 'pass' ? `without a fault: ${reason}` : reason;
}

function card(criterion: CriterionResult, input: PageInput): Block {
  const { result, alert, reason } = criterion;
  const about: Block = {
    kind: 'group',
    look: 'plain',
    title: [badge(result), ` ${alert} `, { text: `expected: ${expectationText(criterion)}`, look: 'muted' }],
    blocks: [summaryOf(criterion), { kind: 'text', text: reason }, ...whatHappened(criterion, input)],
  };
  const charts = criterionCharts(input, criterion);
  const blocks = present<Block>([about, charts.length > 0 && { kind: 'group', look: 'plain', blocks: charts }]);
  return { kind: 'group', look: 'card', mark: result, formats: PAGE, blocks };
}

/** A summary states a problem, so that of a silent alert must not read as a finding. */
function summaryOf(criterion: CriterionResult): Block {
  const summary = expandSummary(criterion);
  return {
    kind: 'text',
    look: 'note',
    text: summary === '' || criterion.firing.length > 0 ? summary : `Fires if: ${summary}`,
  };
}

function whatHappened(criterion: CriterionResult, { record, runbooks }: PageInput): Block[] {
  const description = expandDescription(criterion);
  const says = description === null ? [] : [{ label: 'the alert says', text: description }];
  const markdown = runbooks.get(criterion.alert);
  return present<Block>([
    ...(criterion.deadEnd === undefined ? [] : deadEndBlocks(criterion.deadEnd)),
    { kind: 'rows', rows: [...times(criterion, record), ...says] },
    { kind: 'group', look: 'aside', title: 'Rule', blocks: rule(criterion, record) },
    markdown !== undefined && { kind: 'runbook', markdown },
  ]);
}

/** A checker's alert fires only after the load, so the times of the violating operations are shown instead. */
function times(criterion: CriterionResult, record: RunRecord): Row[] {
  const { provenBy, firing, pending, ifLasted, expr, annotations } = criterion;
  const when = (span: Interval | { from: number; to: number }) =>
    ({ text: spanText(span, loadStart(record)), look: 'strong' }) as const;
  if (provenBy !== undefined) {
    // The reason and the timeline name the starts of these operations.
    const { moments = [provenBy], nodes } = provenBy;
    const span = { from: (moments[0] ?? provenBy).from, to: (moments.at(-1) ?? provenBy).to };
    const names = nodes.map((node) => nodeLabel(node, memberLabels(record))).join(', ');
    return [{ label: 'when', text: [when(span), ' ', { text: names, look: 'muted' }] }];
  }
  const rows = (label: string, all: readonly Interval[]): Row[] => [
    ...all.slice(0, INTERVALS_SHOWN).map((interval, place): Row => {
      const { from, to, peak, labels } = interval;
      const worst =
        peak !== null && isMeasure(expr, annotations) ? `, at worst ${formatRuleValue(peak, annotations, expr)}` : '';
      const length = ` (${formatSeconds((to - from) / 1000)}${worst}) `;
      return {
        label: place === 0 ? label : '',
        text: [when(interval), length, { text: placesOfLabels([labels], memberLabels(record)), look: 'muted' }],
      };
    }),
    ...(all.length > INTERVALS_SHOWN ? [{ label: '', text: `and ${all.length - INTERVALS_SHOWN} more` }] : []),
  ];
  return [...rows(ifLasted ? 'would fire if this lasted' : 'firing', firing), ...rows('pending', pending)];
}

function rule({ expr, labels, stretched = [], ...criterion }: CriterionResult, { scenario }: RunRecord): Block[] {
  const objective = objectiveText(expr, scenario.objectives);
  const facts = present([
    `for ${formatSeconds(criterion.for / 1000)}`,
    labels.severity !== undefined && `severity ${labels.severity}`,
    objective !== null && `objective ${objective}`,
  ]);
  // Older versions shortened the rule.
  const shortened = stretched
    .filter(({ isWritten }) => !isWritten)
    .flatMap((each): Block[] => [
      { kind: 'text', text: `With time × ${each.factor}, for ${formatSeconds(each.for / 1000)}:` },
      { kind: 'code', text: each.expr },
    ]);
  return [{ kind: 'code', text: expr }, { kind: 'text', text: facts.join(', ') }, ...shortened];
}
