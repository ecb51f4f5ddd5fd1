/** Formats the result of a search for the terminal. */
import { dirname } from 'node:path';
import { counted, grouped } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { printableLine } from '../../../basics/printable.ts';
import { describeValues } from '../../model/parameters.ts';
import { durationLiteral } from '../../model/units.ts';
import { labelledLines } from '../../print/columns.ts';
import { OUTCOMES } from '../../print/document.ts';
import type { Screen as Page } from '../../print/terminal.ts';
import type { FindingResult, Incident, SearchResult } from '../../search/index.ts';

const LABEL_WIDTH = 13;
const INCIDENTS_SHOWN = 5;
const POINTS_SHOWN = 6;
const MISSES_SHOWN = 3;

type Row = readonly [label: string, text: string | false | undefined];

export interface Words {
  /** Returns a path as the user can type it. */
  path(path: string): string;
  /** Returns the command that runs a scenario file. */
  run(file: string): string;
  /** Returns the command that bundles the run in a folder. */
  bundle(directory: string): string;
  /** The command that repeats the search. There is none for a search that went on from an earlier one. */
  readonly repeat: string | undefined;
}

export function summaryText(result: SearchResult, words: Words, page: Page): string {
  const { findings, casualties, unjudged, trials } = result;
  // Users copy paths and commands, so they are not broken.
  const unbroken = { ...page, width: Number.POSITIVE_INFINITY };
  const hasEndedEarly = findings.length === 1 && findings[0]!.count === 1 && findings[0]!.trial > trials - result.jobs;
  const lost = casualties.filter(({ trial }) => !findings.some((finding) => finding.trial === trial));
  const files = findings.map((finding) => labelled(fileRows(finding, words), unbroken));
  const repeat = labelled([['repeat', words.repeat]], unbroken);
  const blocks = [
    labelled([...searchRows(result), ...experimentRows(result), ...(hasEndedEarly ? [] : coverageRows(result))], page),
    labelled([...incidentRows('node lost', lost, words), ...incidentRows('not judged', unjudged, words)], page),
    findings.length === 0 ? [headline(result, page)] : [],
    ...findings.flatMap((finding, place) => [
      [findingHeadline(result, place, page), ...labelled(findingRows(finding, result), page)],
      findings.length === 1 ? [...files[place]!, ...repeat] : files[place]!,
    ]),
    findings.length === 1 ? [] : repeat,
  ];
  return blocks
    .filter((lines) => lines.length > 0)
    .map((lines) => lines.join('\n'))
    .join('\n\n');
}

function searchRows(result: SearchResult): Row[] {
  const { trials, seconds, seed, verdictsPerMinute, jobs, covered } = result;
  const faults = Object.values(covered.faults).reduce((sum, count) => sum + count, 0);
  const counts = `${counted(trials, 'trial')}, ${counted(faults, 'fault')} and ${counted(covered.operations, 'operation')}`;
  return [
    ['searched', `${counts} in ${durationLiteral(seconds * 1000)}, with seed ${seed}`],
    ['pace', `${verdictsPerMinute.toFixed(1)} verdicts a minute${jobs > 1 ? `, up to ${jobs} trials at a time` : ''}`],
  ];
}

/** Returns a text such as `all 46 single faults, 120 of 410 pairs, 31 of 36 crash points`. */
function coveredText({ experiments: { stages }, crashPoints }: SearchResult): string {
  const tallies = [
    ['single fault', stages.singles],
    ['single fault under another load or setting', stages.variations, 'single faults under other loads and settings'],
    ['pair', stages.pairs],
    ['triple', stages.triples],
    ['crash point', { covered: crashPoints.struck, total: crashPoints.known }],
    ['crash point variant', stages.replays, 'crash point variants'],
  ] as const;
  return tallies
    .filter(([, { total }]) => total > 0)
    .map(([name, { covered, total }, plural = `${name}s`]) => {
      const share = covered === total && total > 1 ? 'all' : `${grouped(covered)} of`;
      return `${share} ${grouped(total)} ${total === 1 ? name : plural}`;
    })
    .join(', ');
}

function restText(seconds: number): string {
  const [minutes, hours] = [Math.ceil(seconds / 60), Math.round(seconds / 3600)];
  return `needs about ${hours < 2 ? `${minutes} min` : `${hours} h`}: resume with --continue`;
}

function experimentRows(result: SearchResult): Row[] {
  const { secondsLeft, missed } = result.experiments;
  const givenUp = missed.filter(({ isGivenUp }) => isGivenUp);
  const more = givenUp.length - MISSES_SHOWN;
  return [
    ['covered', coveredText(result)],
    ['the rest', !!secondsLeft && restText(secondsLeft)],
    ...givenUp.slice(0, MISSES_SHOWN).map(({ experiment, reason }): Row => ['gave up', `${experiment}: ${reason}`]),
    ['gave up', more > 0 && `${counted(more, 'more experiment')}, which --json lists`],
  ];
}

function coverageRows({
  covered,
  crashPoints,
  notCovered: { untried, leftOut, undecided, missed },
}: SearchResult): Row[] {
  const more = crashPoints.neverStruck.length - POINTS_SHOWN;
  const points = [...crashPoints.neverStruck.slice(0, POINTS_SHOWN), ...(more > 0 ? [`${more} more`] : [])];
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
    ['missed', listed(Object.fromEntries(Object.entries(missed).map(([kind, each]) => [kind, each.injections])))],
    ...Object.entries(missed).map(
      ([kind, { reason }]): Row => ['never injected', !covered.faults[kind] && `${kind}: ${reason}`],
    ),
    ['points left', points.join(', ')],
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

function findingHeadline({ system, findings, interrupted }: SearchResult, place: number, { colors }: Page): string {
  const { text, alert } = findings[place]!;
  const cut = interrupted === undefined || place > 0 ? '' : colors.yellow(`interrupted by ${interrupted}\n`);
  const title = `${OUTCOMES.fail.symbol} FINDING${findings.length === 1 ? '' : ` ${place + 1} of ${findings.length}`}`;
  return `${cut}${colors.red(colors.bold(title))}  ${printableLine(`${system}: ${text}${alert && ` (${alert})`}`)}`;
}

function headline(result: SearchResult, { colors }: Page): string {
  const { system, reason, interrupted, casualties, unjudged } = result;
  const cut = interrupted === undefined ? '' : colors.yellow(`interrupted by ${interrupted}\n`);
  if (reason !== undefined)
    return `${cut}${colors.yellow(colors.bold(`${OUTCOMES.inconclusive.symbol} INCONCLUSIVE`))}  ${system}: ${printableLine(reason)}`;
  const lost = casualties.length === 0 ? '' : `; a node was lost in ${casualties.length}`;
  const open = unjudged.length === 0 ? '' : `; ${unjudged.length} could not be judged`;
  const text = `${system}: no violation found in ${counted(result.judgedTrials, 'trial')}${lost}${open}`;
  return `${cut}${colors.green(colors.bold(`${OUTCOMES.pass.symbol} NO FINDING`))}  ${text}`;
}

function findingRows(finding: FindingResult, { interrupted }: SearchResult): Row[] {
  const { trial, secondsToFinding, hasRepeated, reproduces, steps, isSmallest, report, count, faults } = finding;
  const often = `${reproduces.objected} of ${reproduces.trials}`;
  const again =
    count === 1 ? '' : ` and ${count - 1} more${faults.length === 0 ? '' : `, each time near ${faults[0]}`}`;
  const found: Row = ['found', `after ${durationLiteral(secondsToFinding * 1000)}, in trial ${trial}${again}`];
  if (hasRepeated === false)
    return [
      found,
      ['reproduces', `${often}: it did not repeat, so it was not shrunk. The trial's files show that it happened`],
    ];
  const rest = isSmallest || hasRepeated === null ? '' : '; it may get smaller with more --shrink-minutes';
  return [
    found,
    ['shrunk', `${steps.length === 0 ? 'no' : steps.join('; ')}${rest}`],
    ['reproduces', reproduces.trials === 0 ? 'not measured' : often],
    [
      'report',
      hasRepeated === true && report === null && !interrupted && 'none: no ordinary run reproduced the finding',
    ],
  ];
}

function fileRows(
  { parameters, scenario, report, directory, data }: FindingResult,
  { path, run, bundle }: Words,
): Row[] {
  return [
    ['starts with', Object.keys(parameters).length > 0 && describeValues(parameters)],
    ['scenario', path(scenario)],
    ['report', report !== null && path(report)],
    ['first trial', path(directory)],
    ['node data', data !== null && `${path(data.directory)} (${dataText(data)})`],
    ['send it', bundle(report === null ? directory : dirname(report))],
    ['run it', run(scenario)],
  ];
}

function dataText({ bytes, bytesMax, leftOut }: NonNullable<FindingResult['data']>): string {
  const size = (count: number) => `${grouped(Math.ceil(count / 2 ** 20))} MiB`;
  return leftOut.length === 0 ? size(bytes) : `without ${listText(leftOut)}, as at most ${size(bytesMax)} are kept`;
}

/** Leaves out the rows without a text. */
function labelled(rows: readonly Row[], page: Page): string[] {
  const filled = rows.flatMap(([label, text]) => (text ? [[label, text] as const] : []));
  return labelledLines(filled, LABEL_WIDTH, page);
}
