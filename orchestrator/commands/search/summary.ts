/** Formats the result of a search for the terminal. */
import { dirname } from 'node:path';
import { counted, grouped } from '../../../basics/counted.ts';
import { printableLine } from '../../../basics/printable.ts';
import { durationLiteral } from '../../model/index.ts';
import type { FindingResult, Incident, SearchResult } from '../../search/index.ts';
import { labelledLines } from '../cli/terminal.ts';
import type { Page } from '../run/ending.ts';
import { SYMBOL } from '../run/verdict_table.ts';

const LABEL_WIDTH = 13;
const INCIDENTS_SHOWN = 5;

type Row = readonly [label: string, text: string | false | undefined];

export interface Words {
  /** Returns a path as the user can type it. */
  path(path: string): string;
  /** Returns the command that runs a scenario file. */
  run(file: string): string;
  /** Returns the command that bundles the run in a folder. */
  bundle(directory: string): string;
  /** The command that repeats the search. */
  readonly repeat: string;
}

export function summaryText(result: SearchResult, words: Words, page: Page): string {
  const { finding } = result;
  const blocks = [
    labelled([...searchRows(result), ...(finding === null ? coverageRows(result) : [])], page),
    labelled(
      [...incidentRows('node lost', result.casualties, words), ...incidentRows('not judged', result.unjudged, words)],
      page,
    ),
    [headline(result, page), ...labelled(finding === null ? [] : findingRows(finding, result), page)],
    // Users copy paths and commands, so they are not broken.
    labelled([...(finding === null ? [] : fileRows(finding, words)), ['repeat', words.repeat]], {
      ...page,
      width: Number.POSITIVE_INFINITY,
    }),
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function searchRows({ trials, seconds, seed, trialsPerMinute, faultsPerMinute, covered }: SearchResult): Row[] {
  const faults = Object.values(covered.faults).reduce((sum, count) => sum + count, 0);
  const counts = `${counted(trials, 'trial')}, ${counted(faults, 'fault')} and ${counted(covered.operations, 'operation')}`;
  return [
    ['searched', `${counts} in ${durationLiteral(seconds * 1000)}, with seed ${seed}`],
    ['a minute', `${trialsPerMinute.toFixed(1)} trials, ${faultsPerMinute.toFixed(1)} faults`],
  ];
}

function coverageRows({ covered, notCovered: { untried, leftOut, undecided } }: SearchResult): Row[] {
  const listed = (counts: Readonly<Record<string, number>>) =>
    Object.entries(counts)
      .map(([name, count]) => `${name} (${grouped(count)})`)
      .join(', ');
  return [
    ['faults', listed(covered.faults)],
    ['loads', listed(covered.loads)],
    ['operations', listed(covered.operationKinds)],
    ['nodes', listed(covered.nodes)],
    ['parameters', listed(covered.parameters)],
    ['checkers', listed(covered.checkers)],
    ...Object.entries(undecided).map(
      ([checker, { trials, reason }]): Row => ['undecided', `${checker} in ${counted(trials, 'trial')}: ${reason}`],
    ),
    ['not covered', untried.join(', ')],
    ...leftOut.map((text): Row => ['left out', text]),
  ];
}

function incidentRows(label: string, incidents: readonly Incident[], { path }: Words): Row[] {
  const more = incidents.length - INCIDENTS_SHOWN;
  return [
    ...incidents
      .slice(0, INCIDENTS_SHOWN)
      .map(({ trial, text, scenario }): Row => [label, `trial ${trial}: ${text} (${path(scenario)})`]),
    [label, more > 0 && `${counted(more, 'more trial')}, whose scenarios are in the same folder`],
  ];
}

function headline(result: SearchResult, { colors }: Page): string {
  const { system, finding, reason, interrupted, casualties, unjudged } = result;
  const cut = interrupted === undefined ? '' : colors.yellow(`interrupted by ${interrupted}\n`);
  if (finding !== null) {
    const text = printableLine(`${system}: ${finding.text} (${finding.alert})`);
    return `${cut}${colors.red(colors.bold(`${SYMBOL.fail} FINDING`))}  ${text}`;
  }
  if (reason !== undefined)
    return `${cut}${colors.yellow(colors.bold(`${SYMBOL.inconclusive} INCONCLUSIVE`))}  ${system}: ${printableLine(reason)}`;
  const lost = casualties.length === 0 ? '' : `; a node was lost in ${casualties.length}`;
  const open = unjudged.length === 0 ? '' : `; ${unjudged.length} could not be judged`;
  const text = `${system}: no violation found in ${counted(result.judgedTrials, 'trial')}${lost}${open}`;
  return `${cut}${colors.green(colors.bold(`${SYMBOL.pass} NO FINDING`))}  ${text}`;
}

function findingRows(finding: FindingResult, { interrupted }: SearchResult): Row[] {
  const { trial, secondsToFinding, hasRepeated, reproduces, steps, isSmallest, report } = finding;
  const often = `${reproduces.objected} of ${reproduces.trials}`;
  const found: Row = ['found', `after ${durationLiteral(secondsToFinding * 1000)}, in trial ${trial}`];
  if (hasRepeated === false)
    return [
      found,
      ['reproduces', `${often}: it did not repeat, so it was not shrunk. The trial's history shows that it happened`],
    ];
  const rest = isSmallest || hasRepeated === null ? '' : '; it may get smaller with more --shrink-minutes';
  return [
    found,
    ['shrunk', `${steps.length === 0 ? 'no' : steps.join('; ')}${rest}`],
    ['reproduces', reproduces.trials === 0 ? 'not measured' : often],
    [
      'report',
      hasRepeated === true && report === null && !interrupted && 'none: no ordinary run has shown the finding',
    ],
  ];
}

function fileRows({ scenario, report, directory }: FindingResult, { path, run, bundle }: Words): Row[] {
  return [
    ['scenario', path(scenario)],
    ['report', report !== null && path(report)],
    ['first trial', path(directory)],
    ['send it', bundle(report === null ? directory : dirname(report))],
    ['run it', run(scenario)],
  ];
}

/** Leaves out the rows without a text. */
function labelled(rows: readonly Row[], page: Page): string[] {
  const filled = rows.flatMap(([label, text]) => (text ? [[label, text] as const] : []));
  return labelledLines(filled, LABEL_WIDTH, page);
}
