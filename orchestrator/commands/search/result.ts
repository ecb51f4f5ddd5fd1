/** Makes the result of a search for people. Pure. */
import { basename, dirname, relative } from 'node:path';
import { counted, grouped } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { formatInstant } from '../../model/format.ts';
import { describeValues } from '../../model/parameters.ts';
import { durationLiteral } from '../../model/units.ts';
import {
  type Answer,
  type Block,
  badge,
  present,
  REPORTS,
  type ResultDocument,
  type Row,
  TERMINAL,
  type TestSuite,
} from '../../print/document.ts';
import type { FindingResult, Incident, SearchResult } from '../../search/index.ts';

const INCIDENTS_SHOWN = 5;
const POINTS_SHOWN = 6;
const MISSES_SHOWN = 3;

/** A line without a text is left out. */
type Line = readonly [label: string, text: string | false | undefined];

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

export function searchDocument(
  result: SearchResult,
  words: Words,
  time: Pick<TestSuite, 'startedAt' | 'seconds' | 'host'>,
): ResultDocument {
  const { system, seed, findings, casualties: nodeLosses, unjudged, trials, interrupted, directory } = result;
  const only = findings.length === 1 ? findings[0] : undefined;
  const hasEndedEarly = only?.count === 1 && only.trial > trials - result.jobs;
  const lost = nodeLosses.filter(({ trial }) => !findings.some((finding) => finding.trial === trial));
  const section = (id: string, title: string, lines: readonly Line[]) => {
    const rows = rowsOf(lines);
    return rows.length > 0 && { id, title, isOpen: true, blocks: [{ kind: 'rows', rows } as const] };
  };
  const answer = answerOf(result);
  const commands = (lines: readonly Line[]) => rowsOf(lines).map(({ label, text }) => ({ label, command: text }));
  const cases = findings.map((finding, place) => ({
    name: `finding ${place + 1}: ${finding.alert || finding.checker}`,
    result: 'fail' as const,
    message: findingText(finding),
    details: words.run(finding.scenario),
  }));
  const ofNone = {
    name: 'no finding',
    result: result.reason ? 'inconclusive' : 'pass',
    message: answer.headline,
  } as const;
  return {
    ...answer,
    id: basename(directory),
    title: `Search of ${system}`,
    facts: [`seed ${seed}`, formatInstant(time.startedAt)],
    story: rowsOf([
      ...(only ? findingRows(only, result) : []),
      ['ended', interrupted && `interrupted by ${interrupted}`],
    ]),
    top: only
      ? [{ ...filesBlock(only, result, words), formats: REPORTS }]
      : findings.map((_, place) => findingBox(result, place, words)),
    sections: present([
      section('coverage', 'What was searched', [
        ...searchRows(result),
        ...experimentRows(result),
        ...(hasEndedEarly ? [] : coverageRows(result)),
      ]),
      section('trials', 'Trials with problems', [
        ...incidentRows('node lost', lost, words),
        ...incidentRows('not judged', unjudged, words),
      ]),
    ]),
    steps: [
      ...commands(only ? fileRows(only, words) : []).map((step) => ({ ...step, formats: TERMINAL })),
      ...commands([['repeat', words.repeat]]),
    ],
    tests: {
      ...time,
      name: `gameday.search.${system}`,
      properties: { seed: String(seed) },
      cases: cases.length > 0 ? cases : [ofNone],
    },
  };
}

function answerOf({ system, reason, findings, casualties: nodeLosses, unjudged, judgedTrials }: SearchResult): Answer {
  const [first, ...others] = findings.map(findingText);
  if (first !== undefined)
    return { outcome: 'fail', word: 'FINDING', headline: `${system}: ${first}`, findings: others };
  if (reason !== undefined) return { outcome: 'inconclusive', headline: `${system}: ${reason}` };
  const lost = nodeLosses.length === 0 ? '' : `; a node was lost in ${nodeLosses.length}`;
  const open = unjudged.length === 0 ? '' : `; ${unjudged.length} could not be judged`;
  const headline = `${system}: no violation found in ${counted(judgedTrials, 'trial')}${lost}${open}`;
  return { outcome: 'pass', word: 'NO FINDING', headline };
}

function findingText({ text, alert }: FindingResult): string {
  return `${text}${alert && ` (${alert})`}`;
}

function findingBox(result: SearchResult, place: number, words: Words): Block {
  const finding = result.findings[place]!;
  const blocks: Block[] = [
    { kind: 'text', text: findingText(finding) },
    { kind: 'rows', rows: rowsOf(findingRows(finding, result)) },
    filesBlock(finding, result, words),
  ];
  return {
    kind: 'group',
    look: 'box',
    title: badge('fail', `FINDING ${place + 1} of ${result.findings.length}`),
    blocks,
  };
}

function filesBlock(finding: FindingResult, { directory }: SearchResult, words: Words): Block {
  const rows = rowsOf(fileRows(finding, words)).map(({ label, text }): Row => {
    const href = label === 'report' ? relative(directory, finding.report!) : undefined;
    return { label, text: { text, look: 'code', href } };
  });
  return { kind: 'rows', rows, isUnbroken: true };
}

function searchRows(result: SearchResult): Line[] {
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
    ['fault on an event', stages.events, 'faults on events'],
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

function experimentRows(result: SearchResult): Line[] {
  const { secondsLeft, missed } = result.experiments;
  const givenUp = missed.filter(({ isGivenUp }) => isGivenUp);
  const more = givenUp.length - MISSES_SHOWN;
  return [
    ['covered', coveredText(result)],
    ['the rest', !!secondsLeft && restText(secondsLeft)],
    ...givenUp.slice(0, MISSES_SHOWN).map(({ experiment, reason }): Line => ['gave up', `${experiment}: ${reason}`]),
    ['gave up', more > 0 && `${counted(more, 'more experiment')}, which --json lists`],
  ];
}

function coverageRows({
  covered,
  crashPoints,
  notCovered: { untried, leftOut, undecided, missed },
}: SearchResult): Line[] {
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
      ([checker, { trials, reason }]): Line => ['undecided', `${checker} in ${counted(trials, 'trial')}: ${reason}`],
    ),
    ['missed', listed(Object.fromEntries(Object.entries(missed).map(([kind, each]) => [kind, each.injections])))],
    ...Object.entries(missed).map(
      ([kind, { reason }]): Line => ['never injected', !covered.faults[kind] && `${kind}: ${reason}`],
    ),
    ['points left', points.join(', ')],
    ['not covered', untried.join(', ')],
    ...leftOut.map((text): Line => ['left out', text]),
  ];
}

function incidentRows(label: string, incidents: readonly Incident[], { path }: Words): Line[] {
  const more = incidents.length - INCIDENTS_SHOWN;
  return [
    ...incidents
      .slice(0, INCIDENTS_SHOWN)
      .map(({ trial, text, scenario }): Line => [label, `trial ${trial}: ${text} (${path(scenario)})`]),
    [label, more > 0 && `${counted(more, 'more trial')}, whose scenarios are in the same folder`],
  ];
}

function findingRows(finding: FindingResult, { interrupted }: SearchResult): Line[] {
  const { trial, secondsToFinding, hasRepeated, reproduces, steps, isSmallest, report, count, faults } = finding;
  const often = `${reproduces.objected} of ${reproduces.trials}`;
  const again =
    count === 1 ? '' : ` and ${count - 1} more${faults.length === 0 ? '' : `, each time near ${faults[0]}`}`;
  const found: Line = ['found', `after ${durationLiteral(secondsToFinding * 1000)}, in trial ${trial}${again}`];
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
): Line[] {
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

function rowsOf(lines: readonly Line[]): { label: string; text: string }[] {
  return lines.flatMap(([label, text]) => (text ? { label, text } : []));
}
