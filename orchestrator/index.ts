/**
 * All that the commands of a system, and `simulate`, take from the orchestrator. Their flags import this file, so it has to stay cheap
 * to load: it re-exports single small files, never a room's entry, and each operation loads its code when it is called.
 */
import { join } from 'node:path';
import { programCommand } from '../basics/program_command.ts';
import type { Context } from './commands/cli/context.ts';
import type { OwnCluster } from './commands/operations/cluster.ts';
import type { JobOptions } from './commands/operations/job.ts';
import type { SummaryReport } from './commands/operations/summary_report.ts';

// Flags, help and output.
export { duration, integerFrom } from './backends/flag_values.ts';
export type { Cli } from './commands/cli/cli.ts';
export { type Context, note, pathWord, print, printJson, withProgramNames } from './commands/cli/context.ts';
export { millisecondsFrom, secondsFrom } from './commands/cli/duration_flags.ts';
export { exitCodeOfError } from './commands/cli/exit_code.ts';
export { JSON_ONLY } from './commands/cli/flags.ts';
export { COMPLETION_SUMMARY, EXIT_CODES, examples, pointToOwnHelp, section, withHelp } from './commands/cli/help.ts';
export { type Colors, columns, resultPaints, shorten, type Terminal, widthOf } from './commands/cli/terminal.ts';
export { runCommandLine } from './commands/command_line.ts';
export { declareCompletion } from './commands/completion.ts';
// The parts of a summary report.
export type { Block, Cell, Headline, Picture, Section } from './commands/operations/summary_report.ts';
// Watching nodes, and comparing their states.
export { printVerification, verdictLine } from './commands/verify/output.ts';
export { intervalOption } from './commands/watch/flags.ts';
export { keepWatching } from './commands/watch/loop.ts';
export { makeFolder } from './files/data_directory.ts';
// Errors, units and the records of runs.
export { formatDuration } from './model/duration.ts';
export { variablesHelp } from './model/environment.ts';
export { GamedayError } from './model/error.ts';
export { EXIT, type ExitCode } from './model/exit_code.ts';
export { formatSeconds, formatValue } from './model/format.ts';
export { describeNodes, hostingMistake, processesOf } from './model/hosting.ts';
export { interruptedBy } from './model/interruption.ts';
export { suggestion } from './model/problems.ts';
export { shareOf } from './model/process_share.ts';
export { injectionName, RUN_FILES, type RunRecord, sampledText } from './model/record.ts';
export type { LoadPlan, Scenario } from './model/scenario.ts';
export type { Resource, SimulationFigures } from './model/simulation.ts';
export { mean } from './model/statistics.ts';
export { durationLiteral, parseRate } from './model/units.ts';
export type { Result } from './model/verdict.ts';
export type { LoadInput } from './programs/k6/environment.ts';
export type { LoadSummary } from './programs/k6/summary.ts';
export type { WrittenSeries } from './programs/prometheus/remote_write.ts';
export { samplesOf, sumOf } from './programs/prometheus/text_format.ts';
export type { Firing } from './run/prometheus/command_rules.ts';
export { StateAgreement } from './standing/agreement.ts';
export type { StandingNodes } from './standing/nodes.ts';
export { compareStates, recordState, type Verification } from './standing/verification.ts';

/** Takes control of a standing cluster. */
export async function openCluster(context: Context, cluster: OwnCluster) {
  return (await import('./commands/operations/cluster.ts')).openCluster(context, cluster);
}

/** Makes a folder for the command's work, in which it can run k6 and evaluate alert rules. */
export async function startJob(context: Context, options: JobOptions) {
  return (await import('./commands/operations/job.ts')).startJob(context, options);
}

export async function writeSummaryReport(directory: string, report: SummaryReport): Promise<void> {
  return (await import('./commands/operations/summary_report.ts')).writeSummaryReport(directory, report);
}

/** Loads the readers of scenarios, and of YAML files with a schema. */
export function loadInputReaders() {
  return import('./commands/operations/input_files.ts');
}

/** Returns the command that starts `gameday` as a child process. */
export function gamedayCommand() {
  return programCommand(join(import.meta.dirname, 'commands/main.ts'), {});
}
