/** `scale`: the catalogue of QR-Avalanche in virtual time, and one report. */

import { writeFileSync } from 'node:fs';
import { availableParallelism, totalmem } from 'node:os';
import { join } from 'node:path';
import { counted } from '../../../../basics/counted.ts';
import { suggestion } from '../../../../basics/suggestion.ts';
import { wrap } from '../../../../basics/wrap.ts';
import {
  type Context,
  EXIT,
  type ExitCode,
  exitCodeOfError,
  type Firing,
  formatSeconds,
  GamedayError,
  note,
  pathWord,
  print,
  printJson,
  RUN_FILES,
  resultPaints,
  startJob,
  widthOf,
} from '../../../../orchestrator/index.ts';
import { CATALOGUE, type ScaleRunPlan } from './catalogue.ts';
import { fitAll, toSeries } from './findings.ts';
import { type Headline, writeSummaryReport } from './report.ts';
import { runAll, type ScaleRun } from './runs.ts';
import { buildSections, describeFiring } from './sections.ts';

export interface ScaleFlags {
  readonly ci: boolean;
  readonly only?: string;
  readonly workers?: number;
  readonly seed: number;
  readonly json: boolean;
}

const ABOUT = {
  title: 'QR-Avalanche at scale',
  remark:
    'All figures are simulated, with a machine for each process. Memory is an estimate, so these runs cannot show a leak. docs/reference/simulation.md describes the model and its error.',
};
/** The memory of the largest run, including its Prometheus. */
const WORKER_BYTES = 3 * 2 ** 30;

export async function scaleCommand(context: Context, flags: ScaleFlags): Promise<ExitCode> {
  const { root, signals } = context;
  const { signal } = signals;
  const plan = selectRuns(flags);
  const workers = flags.workers ?? Math.max(1, Math.min(availableParallelism(), Math.floor(totalmem() / WORKER_BYTES)));
  const job = await startJob(context, { command: 'scale', name: 'scale', tools: ['prometheus'] });
  const { directory } = job;
  note(context, `${plan.length} runs in virtual time, ${Math.min(workers, plan.length)} at once, the largest first`);
  let ended = 0;
  const runs = await runAll(plan, {
    root,
    directory,
    workers,
    signal,
    flags: ['--seed', String(flags.seed), ...(flags.ci ? ['--ci'] : [])],
    onRun: ({ name, result, wallSeconds, isComparison }) =>
      note(
        context,
        `${`${++ended}/${plan.length}`.padStart(5)}  ${result.padEnd(12)}  ${name.padEnd(26)}  ${formatSeconds(wallSeconds, 0)}${isComparison ? '  (only for comparison)' : ''}`,
      ),
  });
  const fits = fitAll(runs);
  const firing = signal.aborted ? [] : await job.evaluateRules('scale', (now) => toSeries(runs, fits, now));
  const headline = conclude(runs, firing, signal.aborted, describeSelection(flags));
  const couldNotRun = headline.result !== 'fail' && runs.some(({ result }) => result === 'error');
  const exitCode = signal.aborted
    ? exitCodeOfError(signal.reason)
    : couldNotRun
      ? EXIT.couldNotRun
      : EXIT[headline.result];
  const document = { version: 1, exitCode, directory, ...headline, fits, firing, runs: runs.map(summarize) };
  await writeSummaryReport(directory, { ...headline, ...ABOUT, sections: buildSections(runs, fits, directory) });
  writeFileSync(join(directory, 'scale.json'), `${JSON.stringify(document, null, 2)}\n`);
  if (flags.json) printJson(context, document);
  else show(context, headline, directory);
  return exitCode;
}

function selectRuns({ ci, only }: ScaleFlags): ScaleRunPlan[] {
  const all = CATALOGUE.filter(({ isQuick }) => isQuick || !ci);
  const groups = [...new Set(all.map(({ group }) => group))];
  const wanted = only?.split(',').map((word) => word.trim()) ?? groups;
  const unknown = wanted.find((group) => !groups.includes(group));
  if (unknown === undefined) return all.filter(({ group }) => wanted.includes(group));
  throw new GamedayError('USAGE', `--only ${unknown}: expected ${groups.join(', ')}${suggestion(unknown, groups)}`);
}

function describeSelection({ ci, only }: ScaleFlags): string {
  const words = [ci && '--ci', only && `--only ${only}`].filter(Boolean).join(' ');
  return words && ` With ${words} this is only a part of the catalogue.`;
}

function describeComparisons(runs: readonly ScaleRun[]): string {
  const compared = runs.filter(({ isComparison, result }) => isComparison && result !== 'error');
  if (compared.length === 0) return '';
  const failed = compared.filter(({ result }) => result === 'fail').length;
  return ` Of ${counted(compared.length, 'further run')} on other networks or with cost factor 2.3, which are only for comparison, ${failed} failed.`;
}

function conclude(
  runs: readonly ScaleRun[],
  firing: readonly Firing[],
  isInterrupted: boolean,
  part: string,
): Headline {
  const judged = runs.filter(({ isComparison, result }) => !isComparison || result === 'error');
  const open = judged.filter(({ result }) => result !== 'pass');
  const hasFailed = firing.length > 0 || open.some(({ result }) => result === 'fail');
  return {
    result: hasFailed && !isInterrupted ? 'fail' : open.length > 0 || isInterrupted ? 'inconclusive' : 'pass',
    sentence: `${judged.length - open.length} of ${judged.length} runs passed${isInterrupted ? ' before it was interrupted' : ''}.${describeComparisons(runs)}${part}`,
    reasons: [
      ...open.flatMap(({ name, reasons: [reason] }) => (reason === 'interrupted' ? [] : [`${name}: ${reason}`])),
      ...firing.map(describeFiring),
    ],
  };
}

function summarize({ name, result, reasons, isComparison, wallSeconds, made }: ScaleRun) {
  const figures = made && { ...made.figures, timeline: undefined };
  return {
    name,
    result,
    reasons,
    isComparison,
    wallSeconds,
    directory: made?.directory,
    traceHash: made?.record.traceHash,
    figures,
  };
}

function show(context: Context, { result, sentence, reasons }: Headline, directory: string): void {
  const { outColors, stdout } = context.terminal;
  print(context, `\n${resultPaints(outColors)[result](outColors.bold(result.toUpperCase()))}  ${sentence}`);
  for (const reason of reasons) print(context, `  ${wrap(reason, widthOf(stdout) - 2, 4)}`);
  print(context, `\nreport  ${pathWord(context, join(directory, RUN_FILES.reportHtml))}`);
}
