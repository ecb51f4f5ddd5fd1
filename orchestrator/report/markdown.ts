/** Renders `report.md`, the verdict for a comment on a pull request. */

import { counted, grouped } from '../../basics/counted.ts';
import { asCode, asCodeBlock, asTable, asWritten } from '../../basics/markdown_text.ts';
import { EVIDENCE_TITLES } from '../model/evidence.ts';
import { existingText } from '../model/existing_text.ts';
import { formatInstant, formatOffset, formatSeconds } from '../model/format.ts';
import { describeNodes } from '../model/hosting.ts';
import { sentenceOf } from '../model/reasons.ts';
import { describeFaultRecord } from '../model/record.ts';
import { recoveryText } from '../model/recovery.ts';
import { repeatCommand } from '../model/repetition.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { describeExample } from './anomaly.ts';
import { errorsText, nodesText } from './attempts.ts';
import { baselineCells, compareWithPublished } from './baseline.ts';
import { checkerExamples, checkerRows, lateWritesNote } from './checkers.ts';
import { CRITERIA_COLUMNS } from './criteria_table.ts';
import { deadEndsMarkdown } from './dead_end.ts';
import { DIFFERENCES_TITLE, foldedDifferences, unsaidDifferences } from './differences.ts';
import {
  alertHeadline,
  explainOutcome,
  furtherReasons,
  loadStart,
  OUTCOMES,
  outcomeOf,
  pausesText,
  type ReportInput,
  reportWindow,
  runEnd,
  sortedCriteria,
  spanText,
  startedFromText,
} from './input.ts';
import { listedFaults } from './listed_faults.ts';
import { CLUES_TITLE, clueLines } from './logs/clue_text.ts';
import { tileName, tileText, topTiles } from './page/tiles.ts';
import { PERFORMANCE_COLUMNS, performanceRow } from './performance.ts';
import { formatLoad, setupWords } from './setup_facts.ts';
import { byReason, DEAD_TITLE, MOVED_TITLE, movedSentence, onlyEmptyTitle } from './team/text.ts';
import { blindSpots, whatWasTested } from './tested.ts';
import { describeSlowTraces } from './waterfall.ts';

/** Returns the lines of a table, with an empty one before it. There are none for a table without rows. */
function table(columns: readonly string[], rows: readonly (readonly string[])[]): string[] {
  return rows.length === 0 ? [] : ['', ...asTable([columns, ...rows])];
}

/** Returns the lines of a list, with an empty one before it. There are none for an empty list. */
function bullets(texts: readonly string[]): string[] {
  return texts.length === 0 ? [] : ['', ...texts.map((text) => `- ${asWritten(text)}`)];
}

function folded(title: string, lines: readonly string[]): string[] {
  return lines.length === 0 ? [] : ['', `<details><summary>${title}</summary>`, ...lines, '', '</details>'];
}

function differences({ record }: ReportInput): string[] {
  const telling = bullets(unsaidDifferences(record));
  return telling.length === 0 ? [] : ['', `**${DIFFERENCES_TITLE}**`, ...telling];
}

function lesserDifferences({ record }: ReportInput): string[] {
  const texts = foldedDifferences(record).map(({ text }) => text);
  return folded(counted(texts.length, 'minor change'), bullets(texts));
}

function criteriaTable(criteria: readonly CriterionResult[]): string[] {
  const titles = CRITERIA_COLUMNS.map(({ title }) => title);
  const rows = criteria.map((criterion) => CRITERIA_COLUMNS.map(({ text }) => text(criterion)));
  return table(titles, rows);
}

function requestTables({ requests }: ReportInput): string[] {
  return (requests?.tables ?? []).flatMap(({ title, columns, rows, notes }) => [
    '',
    `**${title}**`,
    ...table(columns, rows),
    ...(notes.length === 0 ? [] : ['', asWritten(notes.join(' '))]),
  ]);
}

function notMet({ record }: ReportInput): string[] {
  return criteriaTable(sortedCriteria(record).filter(({ result }) => result !== 'pass'));
}

/** Lists the criteria that were met or not judged, folded away so that failures stand out. */
function others({ record }: ReportInput): string[] {
  const criteria = sortedCriteria(record).filter(({ result }) => result === 'pass');
  const { title, alerts } = blindSpots(record);
  return [
    ...folded(`${counted(criteria.length, 'criterion', 'criteria')} met`, criteriaTable(criteria)),
    ...folded(title, bullets(alerts.map(sentenceOf))),
  ];
}

/** Lists the evidence that was found. Missing evidence is among the reasons above it. */
function evidence({ record }: ReportInput): string[] {
  const lines = whatWasTested(record).flatMap(({ kind, result, findings }) => {
    const texts = findings.filter((finding) => finding.result === 'pass').map(({ text }) => asWritten(text));
    const all = result === 'pass' ? texts : [...texts, 'see above'];
    return [`- ${OUTCOMES[result].emoji} ${EVIDENCE_TITLES[kind]}`, ...all.map((text) => `  - ${text}`)];
  });
  return lines.length === 0 ? [] : ['', '**What was tested**', '', ...lines];
}

function faults({ record }: ReportInput): string[] {
  const origin = loadStart(record);
  const lines = listedFaults(record.faults).map(({ name: listedName, fault }) => {
    const what = describeFaultRecord({ ...fault, isPermanent: undefined });
    const name = asWritten(listedName);
    if (fault.injectedAt === undefined)
      return `- ${name}: ${asWritten(what)} was not injected${fault.error === undefined ? '' : `: ${asWritten(fault.error)}`}`;
    const when = `${formatOffset(fault.injectedAt - origin)}${fault.isPermanent ? ', never healed' : ''}`;
    return `- ${name}: ${asWritten(what)} at ${when}; ${asWritten(recoveryText(fault, record.faults))}`;
  });
  return lines.length === 0 ? [] : ['', '**Faults**', '', ...lines];
}

/** The most entries of one list about dashboards that a comment has room for. */
const ENTRIES_MAX = 50;
const PANEL_NAMES_MAX = 10;

/** Returns the first lines of a list, and one that counts the others. */
function limited(lines: readonly string[], most = ENTRIES_MAX): string[] {
  const more = lines.length > most ? [`- and ${grouped(lines.length - most)} more in report.html`] : [];
  return [...lines.slice(0, most), ...more];
}

/** Escapes a sentence, but keeps plain PromQL in backquotes as code, so that it can be copied from the file. */
function withCode(sentence: string): string {
  const isCode = (part: string) => /^`[\w $:.,=~!"*/+()[\]{}|\\^%-]+`$/.test(part);
  const escaped = (part: string) => part.replace(/\S(.*\S)?/s, asWritten).replaceAll(/\s/g, ' ');
  return sentence.replace(/`[^`]+`|[^`]+|`/g, (part) => (isCode(part) ? part : escaped(part)));
}

function teamDashboards({ review }: ReportInput): string[] {
  if (review === undefined) return [];
  const { faults: views, dead, empty, variables, problems } = review;
  const moved = views.map((view, place) => {
    const lines = view.moved.map(({ dashboard, panel, text }) => `- ${asWritten(`${dashboard}: "${panel}": ${text}`)}`);
    const sentence = [`${view.fault}:`, movedSentence(view), ...view.notes].join(' ');
    return [`- ${asWritten(sentence)}`, ...limited(lines, place < PANEL_NAMES_MAX ? PANEL_NAMES_MAX : 1)].join('\n  ');
  });
  const [deadLines, emptyLines] = [dead, empty].map((panels) =>
    byReason(panels, PANEL_NAMES_MAX).map(({ names, reason }) => `- ${asWritten(names)}: ${withCode(reason)}`),
  );
  const list = (lines: readonly string[] = []) => (lines.length === 0 ? [] : ['', ...limited(lines)]);
  return [
    ...(views.length === 0 ? [] : ['', `**${MOVED_TITLE}**`, ...list(moved)]),
    ...(dead.length === 0 ? [] : ['', `**${DEAD_TITLE}.** They do not affect the verdict.`, ...list(deadLines)]),
    ...folded(onlyEmptyTitle(review), list(emptyLines)),
    ...folded(
      'The variables of your dashboards',
      bullets(variables.map(({ dashboard, text }) => `${dashboard}: ${text}`)),
    ),
    ...(problems.length === 0 ? [] : ['', '**Problems with your dashboards**', ...bullets(problems)]),
  ];
}

/** The most violations that a comment has room for. */
const VIOLATIONS_MAX = 3;

function checkers({ record, figures }: ReportInput): string[] {
  if (record.checkers === undefined) return [];
  const rows = checkerRows(record.checkers).map(
    ({ name, result, text }) => `- ${OUTCOMES[result].emoji} ${asWritten(name)}: ${asWritten(text)}`,
  );
  const examples = checkerExamples(record.checkers).flatMap(({ title, items }) => {
    const drawn = items.filter((item) => typeof item !== 'string').slice(0, VIOLATIONS_MAX);
    const blocks = drawn.flatMap((example) => ['', ...asCodeBlock(describeExample(example))]);
    return blocks.length === 0 ? [] : ['', `${asWritten(title)}:`, ...blocks];
  });
  const note = lateWritesNote(record, figures);
  return ['', '**Correctness**', '', ...rows, ...(note === undefined ? [] : ['', note]), ...examples];
}

function numbers({ record, panels }: ReportInput): string[] {
  const tiles = topTiles(panels, record).map((tile) => {
    const caveat = tile.caveat === undefined ? '' : `, ${asWritten(tile.caveat)}`;
    return `${asWritten(tileName(tile, record))} **${asWritten(tileText(tile, record))}**${caveat}`;
  });
  return tiles.length === 0 ? [] : ['', tiles.join(' · ')];
}

function repetition({ record, program }: ReportInput): string[] {
  const command = repeatCommand(record, program);
  return command === undefined ? [] : ['', 'Repeat the run:', '', ...asCodeBlock(command)];
}

function logClues({ record }: ReportInput): string[] {
  const lines = clueLines(record);
  return lines.length === 0 ? [] : ['', `**${CLUES_TITLE}**`, '', ...asCodeBlock(lines.join('\n'))];
}

function failedRequests({ record, attempts = [] }: ReportInput): string[] {
  const origin = loadStart(record);
  const failed = attempts.flatMap((each) => [
    `- ${asWritten(each.outcome)}: ${grouped(each.count)}, ${spanText(each, origin)}, ${asWritten(nodesText(each.nodes))}`,
    ...errorsText(each).map((text) => `  - ${asWritten(text)}`),
  ]);
  return failed.length === 0 ? [] : ['', '**Failed requests**, retries included', '', ...failed];
}

/** The number of columns of a code block that a comment shows without scrolling. */
const CODE_WIDTH = 100;

function traces({ record }: ReportInput): string[] {
  return describeSlowTraces(record, CODE_WIDTH).flatMap(({ title, faults: active, waterfalls }) => [
    '',
    `**${asWritten(title)}.** ${asWritten(active)}`,
    ...waterfalls.flatMap(({ heading, lines }) => ['', ...[heading, ...lines].flatMap(asCodeBlock)]),
  ]);
}

function throughput({ performance }: ReportInput): string[] {
  if (!performance) return [];
  const rows = performance.periods.map(performanceRow);
  return ['', `**Throughput and latency.** ${performance.sentence}`, ...table(PERFORMANCE_COLUMNS, rows)];
}

function baseline(input: ReportInput): string[] {
  const found = compareWithPublished(input);
  if (found === null) return [];
  const { title, lead, columns, rows } = found;
  return ['', `**${title}.** ${asWritten(lead)}`, ...table(columns, rows.map(baselineCells))];
}

export function renderMarkdown(input: ReportInput): string {
  const { record, program = 'gameday' } = input;
  const { scenario } = record;
  const { word, emoji } = OUTCOMES[outcomeOf(record)];
  // Reasons that belong to a criterion are in the table.
  const further = furtherReasons(record).filter(({ criterion }) => criterion === undefined);
  const headline = alertHeadline(record);
  const from = startedFromText(record);
  const setup = setupWords(record).map((word) => `, ${asWritten(word)}`);
  const load = `${describeNodes(scenario)}${from === false ? '' : ` ${asWritten(from)}`}${setup.join('')}, ${record.observed === undefined ? formatLoad(scenario.load) : 'an existing system'}`;
  return [
    `### ${emoji} ${word}: ${asWritten(scenario.title)}`,
    '',
    ...(headline === null ? [] : [`**${asWritten(headline)}**`]),
    asWritten(explainOutcome(record)),
    ...bullets(further.map(({ text }) => text)),
    ...(record.observed
      ? ['', ...existingText(record.observed, reportWindow(record)).map((text) => `- ${asWritten(text)}`)]
      : []),
    ...(record.simulated ? ['', asWritten(record.simulated)] : []),
    ...(record.pauses ? ['', pausesText(record)!] : []),
    ...(input.requests?.worst ?? []).flatMap(([label, text]) => ['', `**${label}:** ${asWritten(text)}.`]),
    ...differences(input),
    ...logClues(input),
    ...numbers(input),
    ...repetition(input),
    ...notMet(input),
    ...deadEndsMarkdown(record),
    ...requestTables(input),
    ...evidence(input),
    ...faults(input),
    ...teamDashboards(input),
    ...throughput(input),
    ...failedRequests(input),
    ...traces(input),
    ...baseline(input),
    ...checkers(input),
    ...lesserDifferences(input),
    ...others(input),
    '',
    `<sub>${asWritten(scenario.id)} · ${asWritten(record.system)}, ${load} · ${formatInstant(record.startedAt)}, took ${formatSeconds((runEnd(record) - record.startedAt) / 1000, 0)} · seed ${asCode(String(record.seed))} · run ${asCode(record.id)} · ${asCode(`${program} open ${record.id}`)}</sub>`,
    '',
  ].join('\n');
}
