/** The page of a command that has made several runs. It lies in the folder of the first, and so stays as long as they do. */
import { basename } from 'node:path';
import { counted } from '../../basics/counted.ts';
import { formatInstant } from '../model/format.ts';
import { RUN_FILES } from '../model/record.ts';
import {
  type Block,
  badge,
  type Cell,
  type Mark,
  OUTCOMES,
  present,
  type ResultDocument,
  type Row,
  shownIn,
  TERMINAL,
  type TestCase,
} from '../print/document.ts';
import { OVERVIEW_FILES, writeResult } from './result_files.ts';

const GRAVEST_FIRST: readonly Mark[] = ['fail', 'none', 'inconclusive', 'warning', 'pass'];
const SUITE_FIGURES = ['Throughput', 'p50', 'p95', 'Availability'];

/** The link from the folder of one run to a file of another. */
export function hrefOfRun(id: string, file: string = RUN_FILES.reportHtml): string {
  return `../${encodeURIComponent(id)}/${file}`;
}

/** @param firstRun the folder of the command's first run */
export function overviewHref(firstRun: string): string {
  return hrefOfRun(basename(firstRun), OVERVIEW_FILES.page);
}

/**
 * Returns the path of the page; undefined if the command has made no run.
 * @param runs the folders of the command's runs, the oldest first
 */
export async function writeOverview([first]: readonly string[], result: ResultDocument): Promise<string | undefined> {
  return first && writeResult(first, result, OVERVIEW_FILES);
}

export function gravest(marks: readonly Mark[]): Mark {
  return GRAVEST_FIRST.find((mark) => marks.includes(mark)) ?? 'none';
}

/** Returns a text such as `2 pass, 1 fail`. */
export function countsText(marks: readonly Mark[]): string {
  const words = marks.map((mark) => (mark === 'none' ? 'without a verdict' : OUTCOMES[mark].word.toLowerCase()));
  const counts = ['pass', 'fail', 'inconclusive', 'without a verdict'].map((wanted) => {
    const { length } = words.filter((word) => word === wanted);
    return length > 0 && `${length} ${wanted}`;
  });
  return present(counts).join(', ');
}

/** Returns what every overview has: a name, its time, and a test case for each run. */
export function overviewOf(
  kind: string,
  runs: readonly ResultDocument[],
): Pick<ResultDocument, 'id' | 'facts' | 'tests'> {
  const first = runs[0]?.tests;
  if (first === undefined) return { id: kind };
  const cases = runs.map(({ tests, outcome, headline }): TestCase => {
    const result = outcome === 'fail' ? outcome : outcome === 'pass' || outcome === 'warning' ? 'pass' : 'inconclusive';
    return { name: tests!.name, result, message: headline, seconds: tests!.seconds };
  });
  const seconds = runs.reduce((sum, { tests }) => sum + tests!.seconds, 0);
  return {
    id: `${kind} of ${runs[0]!.id}`,
    facts: [counted(runs.length, 'run'), formatInstant(first.startedAt)],
    tests: { ...first, name: `gameday.${kind}`, seconds, properties: {}, cases },
  };
}

/** Sums up several runs: a line for each, and then the answers of those that did not pass. */
export function suiteResult(runs: readonly ResultDocument[]): ResultDocument {
  const marks = runs.map(({ outcome }) => outcome!);
  const nameOf = ({ id, facts }: ResultDocument) => ({ text: facts![0]!, href: hrefOfRun(id) });
  const rows = runs.map((run): Cell[] => [
    badge(run.outcome!),
    nameOf(run),
    ...SUITE_FIGURES.map((wanted) => run.figures?.find(({ name }) => name === wanted)?.value ?? '–'),
  ]);
  // Failures come last, where a log ends.
  const troubled = GRAVEST_FIRST.slice(0, -1)
    .toReversed()
    .flatMap((mark) => runs.filter(({ outcome }) => outcome === mark));
  const answers = troubled.map((run): Block => {
    const { outcome, headline, story = [], steps } = run;
    const commands = shownIn('markdown', steps).map(({ label, command }): Row => ({ label, text: command }));
    const blocks: Block[] = [
      { kind: 'text', text: headline },
      { kind: 'rows', rows: story },
      { kind: 'rows', rows: commands, isUnbroken: true, formats: TERMINAL },
    ];
    return { kind: 'group', look: 'box', title: [badge(outcome!, OUTCOMES[outcome!].word), '  ', nameOf(run)], blocks };
  });
  const columns = ['result', 'scenario', 'served', 'p50', 'p95', 'availability'];
  return {
    ...overviewOf('suite', runs),
    title: 'Scenarios',
    outcome: gravest(marks),
    headline: `${counted(runs.length, 'run')}: ${countsText(marks)}`,
    top: [{ kind: 'table', columns, rows }, ...answers],
    sections: [],
  };
}
