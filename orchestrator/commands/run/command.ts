/** `start` and `run`: conduct scenarios one after the other and show their verdicts. */

import { randomInt } from 'node:crypto';
import { statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { existingSystem } from '../../backends/prometheus/existing.ts';
import { type PrometheusFlags, prometheusOptions, refuseFaultsOnly } from '../../backends/prometheus/flags.ts';
import { withoutPassword } from '../../home/manifest/targets.ts';
import { scenarioLoader } from '../../home/project.ts';
import type { CatalogueEntry } from '../../home/scenario/catalogue.ts';
import type { LoadedScenario } from '../../home/scenario/load.ts';
import type { SimulatorOptions } from '../../home/scenario/virtual_time.ts';
import { errorText, GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { placeOf } from '../../model/place.ts';
import { formatProblem } from '../../model/problems.ts';
import { RUN_FILES } from '../../model/record.ts';
import { pathFrom, shellWord } from '../../model/shell_word.ts';
import { findLeftovers } from '../../programs/process/leftovers.ts';
import { conduct, type RunResult } from '../../run/conductor.ts';
import type { RunEvent } from '../../run/events.ts';
import { traceShare } from '../../run/load/trace_share.ts';
import type { ConductOptions, SeriesSource } from '../../run/options.ts';
import { judgeStage, reportStage } from '../../run/stages.ts';
import { type Context, note, print, printJson, programName, withProgramNames } from '../cli/context.ts';
import { exitCodeOfRun, worstExitCode } from '../cli/exit_code.ts';
import { contextOf, manifestHere, type SystemFlags } from '../cli/system_choice.ts';
import { widthOf } from '../cli/terminal.ts';
import { type KubernetesFlags, kubernetesWords } from '../kubernetes/flags.ts';
import { RunProgress } from './progress.ts';
import { suiteTable } from './suite_table.ts';
import { verdictTable } from './verdict_table.ts';

export interface RunFlags extends SystemFlags, PrometheusFlags, KubernetesFlags, SimulatorOptions {
  readonly ci: boolean;
  readonly nodes?: number;
  readonly hostNodes?: number;
  readonly seed?: number;
  readonly timeScale: number;
  /** Share of the operations that are traced. */
  readonly traces?: number;
  readonly json: boolean;
  readonly keep: boolean;
  readonly inconclusive: 'fail' | 'warn';
}

/** The default scenario of one system, or of every system. */
export async function startCommand(context: Context, system: string | undefined, flags: RunFlags): Promise<ExitCode> {
  if (system === 'all') return runCommand(context, await defaultScenarios(context), flags);
  const word = system ?? flags.system ?? manifestHere(context) ?? context.systems.names()[0]!;
  return runCommand(context, [], { ...flags, system: word });
}

async function defaultScenarios({ systems }: Context): Promise<string[]> {
  return (await systems.manifests()).map((manifest) => manifest.defaultScenario);
}

/** Without words the default scenario of the system that was chosen. */
export async function runCommand(command: Context, words: readonly string[], flags: RunFlags): Promise<ExitCode> {
  if (words.length === 0 && flags.system === undefined && manifestHere(command) === undefined)
    throw new GamedayError('USAGE', `name a scenario: \`${programName(command)} list\` shows them`);
  const { existing, remoteWrite } = prometheusOptions(flags, process.env, Date.now());
  refuseMixed(flags);
  const context = await contextOf(command, flags, { scenarios: words });
  const wanted = words.length > 0 ? words : await defaultScenarioOf(context, flags.system);
  const entries = context.catalogue.find(wanted, context.workingDirectory);
  // All are checked before the first is run: a mistake in the last one should not show after an hour.
  const scenarios = await loadAll(context, entries, flags);
  const simulation = await simulationOf(context, scenarios, flags);
  const inPods =
    flags.backend === 'kubernetes'
      ? await (await import('../../backends/kubernetes/sources.ts')).kubernetesSources(context, scenarios, flags)
      : undefined;
  warnOfLeftovers(context);
  const results: RunResult[] = [];
  for (const loaded of scenarios) {
    if (context.signals.signal.aborted) break;
    const source =
      inPods?.get(loaded) ??
      (loaded.scenario.simulator === undefined ? existing && existingSystem(existing) : simulation);
    const result = await runOne(context, loaded, flags, {
      source,
      remoteWrite,
      traceShare: flags.traces ?? traceShare(loaded.scenario.load),
    });
    const isRepeatable = result.record.verdict?.result !== 'pass' && flags.prometheus === undefined;
    if (!flags.json) showResult(context, result);
    if (!flags.json && isRepeatable)
      print(context, `repeat  ${programName(context)} ${repetition(context, result, flags)}`);
    results.push(result);
  }
  return conclude(context, results, flags);
}

/** A flag that would be ignored may mean that the run is not where it was meant to be. */
function refuseMixed(flags: RunFlags): void {
  const { backend, prometheus, traces, network, mode, sample } = flags;
  const [[ofKubernetes] = []] = kubernetesWords(flags);
  if (backend !== 'kubernetes' && ofKubernetes !== undefined)
    throw new GamedayError('USAGE', `${ofKubernetes} needs --backend kubernetes`);
  for (const [flag, value] of Object.entries({ prometheus, traces, network, mode, sample }))
    if (backend === 'kubernetes' && value) throw new GamedayError('USAGE', `a run on Kubernetes has no --${flag}`);
}

/** Prints what all runs have come to. */
export function conclude(
  context: Context,
  results: readonly RunResult[],
  flags: Pick<RunFlags, 'json' | 'inconclusive'>,
): ExitCode {
  const codes = results.map(({ record }) => exitCodeOfRun(record, flags.inconclusive === 'warn'));
  const exitCode = worstExitCode(codes);
  if (flags.json)
    printJson(context, { exitCode, runs: results.map((result, index) => summary(result, codes[index]!)) });
  else if (results.length > 1) print(context, `\n${suiteTable(results)}`);
  return exitCode;
}

/** By the name of one of several systems of a home; a manifest of its own is the only one there. */
async function defaultScenarioOf({ systems }: Context, word: string | undefined): Promise<string[]> {
  const name = systems.names().find((known) => known === word) ?? systems.names()[0]!;
  return [(await systems.manifest(name)).defaultScenario];
}

async function loadAll(
  context: Context,
  entries: readonly CatalogueEntry[],
  flags: RunFlags,
): Promise<LoadedScenario[]> {
  const loader = scenarioLoader(context.root, context.systems);
  const { ci, timeScale, nodes, hostNodes } = flags;
  const size = {
    nodes,
    hostNodes,
    simulator: simulatorOptions(context, flags),
    inPods: flags.backend === 'kubernetes',
  };
  const scenarios: LoadedScenario[] = [];
  for (const entry of entries) {
    const withoutLoad = flags.prometheus !== undefined;
    const loaded = await loader.load(entry.file, { ci, timeScale, ...size, withoutLoad });
    if (flags.prometheus === undefined) {
      for (const warning of loaded.warnings) note(context, formatProblem(warning));
      refuseNowhere(loaded);
      // What is warned of is the scenario's own time; here another one is judged.
    } else refuseFaultsOnly(loaded);
    scenarios.push(loaded);
  }
  return scenarios;
}

/** The simulator's own flags choose it, too. */
function simulatorOptions({ workingDirectory }: Context, flags: RunFlags): SimulatorOptions | undefined {
  const { backend, network, mode, sample } = flags;
  if (backend !== 'simulator' && (network ?? mode ?? sample) === undefined) return undefined;
  const file = network === undefined ? undefined : resolve(workingDirectory, network);
  const isFile = file !== undefined && statSync(file, { throwIfNoEntry: false })?.isFile();
  return { network: isFile ? file : network, mode, sample };
}

/** Undefined when no scenario runs in virtual time. */
async function simulationOf(
  { systems }: Context,
  scenarios: readonly LoadedScenario[],
  flags: RunFlags,
): Promise<SeriesSource | undefined> {
  const simulated = scenarios.filter(({ scenario }) => scenario.simulator !== undefined);
  if (simulated.length === 0) return undefined;
  const others = {
    '--prometheus': flags.prometheus,
    '--remote-write': flags.remoteWrite,
    '--traces': flags.traces,
    '--targets': flags.targets,
    '--backend compose': flags.backend === 'compose',
  };
  for (const [flag, value] of Object.entries(others))
    if (value)
      throw new GamedayError('USAGE', `${simulated[0]!.scenario.id} runs in the simulator, which has no ${flag}`);
  const { whyNotSimulated } = await import('../../backends/simulator/limits.ts');
  for (const loaded of simulated) {
    const reason = systems.manifestFile === undefined ? whyNotSimulated(loaded) : "it runs Gameday's own systems only";
    if (reason !== undefined)
      throw new GamedayError('USAGE', `the simulator cannot run ${loaded.scenario.id}: ${reason}`);
  }
  return (await import('../../backends/simulator/run.ts')).simulation;
}

function refuseNowhere({ manifest }: LoadedScenario): void {
  if (!placeOf(manifest).hasNodes)
    throw new GamedayError(
      'USAGE',
      `the manifest of ${manifest.name} has no \`start\`: give the addresses of running nodes, such as --targets http://10.0.0.1:2379, or set \`elsewhere\` in the manifest`,
    );
}

/** Conducts one run and shows its progress. */
export async function runOne(
  context: Context,
  loaded: LoadedScenario,
  flags: Pick<RunFlags, 'seed' | 'keep'>,
  elsewhere: Pick<ConductOptions, 'source' | 'remoteWrite' | 'routes' | 'traceShare' | 'orphan'> = {},
): Promise<RunResult> {
  const progress = new RunProgress(context.terminal);
  const emit = (event: RunEvent) => {
    if (event.type === 'created') context.signals.watch(event.directory);
    progress.show(event);
  };
  const result = await conduct({
    root: context.root,
    directories: context.directories,
    systems: context.systems,
    loaded,
    seed: flags.seed ?? randomInt(2 ** 32),
    keep: flags.keep,
    ...elsewhere,
    signal: context.signals.signal,
    emit,
    judge: judgeStage,
    report: (input) => reportStage({ ...input, program: programName(context) }),
  });
  progress.end();
  return result;
}

/** What makes the same choices again, typed here. */
function repetition(context: Context, { record }: RunResult, flags: RunFlags): string {
  const { ci, nodes, hostNodes, timeScale, system, targets, backend = 'processes', network, mode, sample } = flags;
  const { catalogue, systems } = context;
  const { scenarioPath } = record;
  const words = [
    shellWord(
      catalogue.nameOf(scenarioPath) ?? pathFrom(context.workingDirectory, resolve(systems.home, scenarioPath)),
    ),
    ...(system === undefined || system === manifestHere(context) ? [] : [`--system ${shellWord(system)}`]),
    ...(targets === undefined ? [] : [`--targets ${shellWord(targets.map(withoutPassword).join(','))}`]),
    ...(backend === 'processes' ? [] : [`--backend ${backend}`]),
    ...kubernetesWords(flags).map(([flag, value]) => `${flag} ${shellWord(value)}`),
    `--seed ${record.seed}`,
    ...Object.entries({ network, mode, sample }).flatMap(([flag, value]) =>
      value === undefined ? [] : `--${flag} ${shellWord(String(value))}`,
    ),
    ...(ci ? ['--ci'] : []),
    ...(nodes === undefined ? [] : [`--nodes ${nodes}`]),
    ...(hostNodes === undefined ? [] : [`--host-nodes ${hostNodes}`]),
    ...(timeScale === 1 ? [] : [`--time-scale ${timeScale}`]),
  ];
  return `run ${words.join(' ')}`;
}

export function showResult(context: Context, result: RunResult): void {
  const { record, directory } = result;
  const { outColors, stdout } = context.terminal;
  print(context, '');
  if (record.verdict) print(context, verdictTable(record, widthOf(stdout), outColors));
  if (record.interrupted) print(context, outColors.yellow(`interrupted by ${record.interrupted.signal}: no verdict`));
  if (record.error)
    print(context, outColors.red(`could not run: ${withProgramNames(context, errorText(record.error))}`));
  const report = relative(context.workingDirectory, join(directory.path, RUN_FILES.reportHtml));
  print(context, `\nreport  ${report}\nopen    ${programName(context)} open ${record.id}`);
}

function summary({ record, directory }: RunResult, exitCode: ExitCode) {
  return { exitCode, directory: directory.path, report: join(directory.path, RUN_FILES.reportHtml), record };
}

function warnOfLeftovers(context: Context): void {
  const { leftovers } = findLeftovers(context.directories.base);
  const orphans = leftovers.filter((leftover) => !leftover.runId.startsWith('up-'));
  if (orphans.length === 0) return;
  note(
    context,
    `warning: ${orphans.length} processes of a killed run are still running and may disturb this one: stop them with \`${programName(context)} down --all\`, or continue that run with \`${programName(context)} resume ${orphans[0]!.runId}\``,
  );
}
