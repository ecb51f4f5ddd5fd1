/** `run --dependencies`: breaks each service that the tested one depends on, each time in a run of its own. */

import { type DependencyRow, dependenciesResult, rowLine, sweepDependencies } from '../../../dependencies/index.ts';
import { GamedayError } from '../../../model/error.ts';
import { EXIT, type ExitCode } from '../../../model/exit_code.ts';
import { shellWord } from '../../../model/shell_word.ts';
import type { Step } from '../../../print/document.ts';
import { printBlock } from '../../../print/terminal.ts';
import { type Context, commandFor, note, pathWord, printJson, programName } from '../../cli/context.ts';
import { exitCodeOfRun, worstExitCode } from '../../cli/exit_code.ts';
import { remoteWriteOf } from '../../cli/remote_write.ts';
import { overviewSteps, printResult, screenOf } from '../../cli/result.ts';
import { findScenarios, resultOf, summary, warnOfLeftovers } from '../command.ts';
import { createEngine, type RunFlags } from '../engine.ts';

export async function dependenciesCommand(
  called: Context,
  named: readonly string[],
  given: RunFlags,
): Promise<ExitCode> {
  const advice = 'name a k6 script, as in `gameday run k6/load.js --dependencies`, or run `gameday init` first';
  const { context: chosen, choice, flags, entries } = await findScenarios(called, named, given, advice);
  if (entries.length > 1)
    throw new GamedayError('USAGE', `--dependencies takes the load of one scenario, not of ${entries.length}`);
  // The rows are files of their own, so the command that repeats one has to name a manifest that was generated.
  const context = { ...chosen, scripts: undefined };
  const engine = createEngine(context, choice, flags);
  const base = await engine.load(entries[0]!.file);
  warnOfLeftovers(context);
  const onRow = (row: DependencyRow) => note(context, printBlock(rowLine(row), screenOf(context, { json: true })));
  const results = await sweepDependencies(engine, { ...flags, base, remoteWrite: remoteWriteOf(flags), onRow });
  const rows = results.map(({ row }) => row);
  const runs = results.flatMap(({ run }) => run ?? []);
  const isLenient = flags.inconclusive === 'warn';
  const codes = runs.map(({ record }) => exitCodeOfRun(record, isLenient));
  const ofUnrun = runs.length < rows.length && !isLenient ? [EXIT.inconclusive] : [];
  const exitCode = worstExitCode([...codes, ...ofUnrun], context.signals.signal);
  const result = dependenciesResult(rows, await Promise.all(runs.map((run) => resultOf(context, run))));
  const steps = [...(await overviewSteps(context, result)), ...stepsOf(context, rows, runs[0]?.record.arguments)];
  printResult(context, { ...result, steps }, flags);
  const counted = runs.map((run, index) => summary(run, codes[index]!));
  // A row may have been run several times, and its findings may name an earlier run.
  const directories = context.directories.ofCommand();
  if (flags.json) printJson(context, { exitCode, runs: counted, dependencies: rows, directories });
  return exitCode;
}

/** Shows, by the row that matters most, how to open and to repeat each. */
function stepsOf(context: Context, rows: readonly DependencyRow[], words: readonly string[] = []): Step[] {
  const ran = rows.filter(({ run }) => run !== undefined);
  const row = ran.find(({ result }) => result === 'fail') ?? ran.find(({ findings }) => findings.length > 0) ?? ran[0];
  if (row === undefined) return [];
  const file = pathWord(context, row.scenario!);
  const run = commandFor(context, 'run', '');
  return [
    { label: 'open', command: `${programName(context)} open ${row.run}` },
    { label: 'repeat', command: [run, file, ...words.map(shellWord)].join(' ') },
  ];
}
