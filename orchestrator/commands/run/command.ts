/** `start` and `run`: conduct scenarios one after the other and show their verdicts. */

import { join } from 'node:path';
import { counted } from '../../../basics/counted.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { isCi } from '../../../tools/surroundings.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { traceShare } from '../../load/trace_share.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { RUN_FILES } from '../../model/record.ts';
import type { ResultDocument } from '../../print/document.ts';
import { isInNamespaces } from '../../programs/namespaces/own.ts';
import { findLeftovers } from '../../programs/process/leftovers.ts';
import { suiteResult, writtenResult } from '../../report/index.ts';
import { conductEach, hasFailed, RunObserver, type RunPlan, type StoredRun, scenarioOfChild } from '../../run/index.ts';
import { chooseBackend } from '../cli/backend_choice.ts';
import { type Context, note, printJson, programName } from '../cli/context.ts';
import { exitCodeOfRun, worstExitCode } from '../cli/exit_code.ts';
import { remoteWriteOf } from '../cli/remote_write.ts';
import { overviewSteps, printResult, reportStep } from '../cli/result.ts';
import { withScriptScenarios } from '../cli/script_scenarios.ts';
import { manifestHere } from '../cli/system_choice.ts';
import { viewerHost, withRun } from '../runs/stored_run.ts';
import { createEngine, type RunFlags } from './engine.ts';

interface EndedRun extends StoredRun {
  readonly result: ResultDocument;
}

/** Runs the default scenario of one system, or of every system. */
export async function startCommand(context: Context, system: string | undefined, flags: RunFlags): Promise<ExitCode> {
  if (system === 'all') {
    const defaults = (await context.systems.manifests()).map((manifest) => manifest.defaultScenario);
    return runCommand(context, defaults, flags);
  }
  const word = system ?? flags.system ?? manifestHere(context) ?? context.systems.names()[0]!;
  return runCommand(context, [], { ...flags, system: word });
}

/**
 * Chooses the backend, and finds the named scenarios, or else the default one of the chosen system.
 * @param advice the error if there is neither a scenario nor a system
 */
export async function findScenarios(called: Context, named: readonly string[], given: RunFlags, advice: string) {
  const { context: command, words, flags } = await withScriptScenarios(called, named, given);
  if (words.length === 0 && flags.system === undefined && manifestHere(command) === undefined)
    throw new GamedayError('USAGE', advice);
  const { context, choice } = await chooseBackend(command, flags, { scenarios: words });
  const wanted = words.length > 0 ? words : await chosenDefaultScenario(context, flags.system);
  return { context, choice, flags, entries: context.catalogue.find(wanted, context.workingDirectory) };
}

export async function runCommand(called: Context, named: readonly string[], given: RunFlags): Promise<ExitCode> {
  const advice = `name a scenario: \`${programName(called)} list\` shows them`;
  const { context, choice, flags, entries: found } = await findScenarios(called, named, given, advice);
  const remoteWrite = remoteWriteOf(flags);
  const entries = found.filter(({ file }) => file === (scenarioOfChild() ?? file));
  const isResized = flags.duration !== undefined || flags.rate !== undefined || flags.timeScale < 1;
  const engine = createEngine(context, choice, { capacity: isResized ? undefined : 'if stated', ...flags });
  // All are checked before the first is run: a mistake in the last one should not show after an hour.
  const scenarios: LoadedScenario[] = [];
  for (const { file } of entries) scenarios.push(await engine.load(file));
  const plans: RunPlan[] = [];
  for (const loaded of scenarios) plans.push(await engine.plan(loaded));
  warnOfLeftovers(context);
  await using observer =
    flags.observe && !isInNamespaces() ? await RunObserver.start(viewerHost(context), plans) : undefined;
  const runAndShow = async (plan: RunPlan) => {
    const share = flags.traces ?? traceShare(plan.loaded.scenario.load);
    const result = await engine.run(plan, { observer, remoteWrite, traceShare: share, hasOverview: found.length > 1 });
    return showResult(context, result, flags);
  };
  const isLast = (run: StoredRun) => flags.failFast === true && hasFailed(run);
  const results = await conductEach(engine, plans, { remoteWrite, observer }, runAndShow, isLast);
  const skipped = plans.length - results.length;
  if (skipped > 0) note(context, `\n${counted(skipped, 'scenario')} of ${plans.length} did not run`);
  if (found.length > 1 && results.length > 0) await showSuite(context, results, flags);
  const exitCode = conclude(context, results, flags);
  if (observer !== undefined) await keepObserving(context, observer, results, flags);
  return exitCode;
}

/** Keeps showing one of the runs until Ctrl-C. Returns at once if no person is there to press it. */
async function keepObserving(
  context: Context,
  observer: RunObserver,
  results: readonly StoredRun[],
  { json }: RunFlags,
): Promise<void> {
  const shown = observer.runToShow(results);
  if (shown === undefined || context.signals.signal.aborted) return;
  if (json || !context.terminal.stdout.isTTY || isCi(process.env)) {
    note(context, `to see the finished run in Grafana: \`gameday open ${shown.record.id}\``);
    return;
  }
  note(context, `\nshowing ${shown.record.id}`);
  try {
    await withRun(context, shown.directory.path, (input) => observer.serve(input).then(() => EXIT.pass));
  } catch (error) {
    // The exit code is the verdict's, whatever happens after it.
    if (!context.signals.signal.aborted) note(context, `could not show the run: ${messageOf(error)}`);
  }
}

async function showSuite(context: Context, runs: readonly EndedRun[], flags: RunFlags): Promise<void> {
  const suite = suiteResult(runs.map(({ result }) => result));
  const steps = await overviewSteps(context, suite);
  if (runs.length > 1) printResult(context, { ...suite, steps }, flags);
}

/** Prints the document of `--json`, and returns the worst exit code. */
export function conclude(
  context: Context,
  results: readonly StoredRun[],
  flags: Pick<RunFlags, 'json' | 'inconclusive'>,
): ExitCode {
  const codes = results.map(({ record }) => exitCodeOfRun(record, flags.inconclusive === 'warn'));
  const exitCode = worstExitCode(codes, context.signals.signal);
  const runs = results.map((result, index) => summary(result, codes[index]!));
  const capacity = results.length === 1 ? results[0]!.record.verdict?.capacity : undefined;
  if (flags.json) printJson(context, { exitCode, runs, capacity });
  return exitCode;
}

/** `word` selects one of Gameday's own systems. With a user's manifest there is only one system. */
async function chosenDefaultScenario({ systems }: Context, word: string | undefined): Promise<string[]> {
  const name = systems.names().find((known) => known === word) ?? systems.names()[0]!;
  return [(await systems.manifest(name)).defaultScenario];
}

/** Prints the end of a run, and returns the run with its result. */
export async function showResult(context: Context, run: StoredRun, flags: Pick<RunFlags, 'json'>): Promise<EndedRun> {
  const result = await resultOf(context, run);
  const steps = [reportStep(context, join(run.directory.path, RUN_FILES.reportHtml)), ...(result.steps ?? [])];
  printResult(context, { ...result, steps }, flags);
  return { ...run, result };
}

export function resultOf(context: Context, run: StoredRun): Promise<ResultDocument> {
  return writtenResult({ ...run, root: context.root, program: programName(context) });
}

export function summary({ record, directory }: StoredRun, exitCode: ExitCode) {
  return { exitCode, directory: directory.path, report: join(directory.path, RUN_FILES.reportHtml), record };
}

export function warnOfLeftovers(context: Context): void {
  if (isInNamespaces()) return;
  const { leftovers } = findLeftovers(context.directories.base);
  const orphans = leftovers.filter((leftover) => !leftover.runId.startsWith('up-'));
  if (orphans.length === 0) return;
  // The others were left by `open`, `watch` or the Grafana of `--observe`.
  const run = orphans.find(({ runId }) => context.directories.list().includes(runId));
  const resumption = run ? `, or continue that run with \`${programName(context)} resume ${run.runId}\`` : '';
  note(
    context,
    `warning: ${orphans.length} processes of a killed run are still running and may disturb this one: stop them with \`${programName(context)} down --all\`${resumption}`,
  );
}
