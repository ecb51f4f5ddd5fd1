/** The entry for the commands of a system, and for `simulate`. The files that declare their flags import `flags.ts` instead. */

import type { ResultDocument } from './print/document.ts';

export { type Context, note, pathWord, print, printJson, withProgramNames } from './commands/cli/context.ts';
export { exitCodeOfError } from './commands/cli/exit_code.ts';
export { type Colors, type Terminal, widthOf } from './commands/cli/terminal.ts';
export { openCluster } from './commands/operations/cluster.ts';
export { readYamlFile, scenarioReader } from './commands/operations/input_files.ts';
export { gamedayCommand, startJob } from './commands/operations/job.ts';
export { printVerification, verdictLine } from './commands/verify/output.ts';
export { keepWatching } from './commands/watch/loop.ts';
export { makeFolder } from './files/data_directory.ts';
export { formatDuration } from './model/duration.ts';
export { GamedayError, interruptedBy } from './model/error.ts';
export { EXIT, type ExitCode } from './model/exit_code.ts';
export { formatSeconds, formatValue } from './model/format.ts';
export { describeNodes, hostingMistake, processesOf } from './model/hosting.ts';
export { shareOf } from './model/process_share.ts';
export { injectionName, RUN_FILES, type RunRecord, sampledText } from './model/record.ts';
export type { LoadPlan, Scenario } from './model/scenario.ts';
export { mean } from './model/statistics.ts';
export { durationLiteral } from './model/units.ts';
export type { Result } from './model/verdict.ts';
export { columns, resultPaints, shorten } from './print/columns.ts';
export type { Block } from './print/document.ts';
export type { LoadInput } from './programs/k6/environment.ts';
export type { LoadSummary } from './programs/k6/summary.ts';
export type { WrittenSeries } from './programs/prometheus/remote_write.ts';
export { samplesOf, sumOf } from './programs/prometheus/text_format.ts';
export type { Firing } from './run/index.ts';
export { compareStates, recordState, type StandingNodes, StateAgreement, type Verification } from './standing/index.ts';

/** Writes a result in every format. The reports are loaded only now, since most of these commands write none. */
export async function writeResult(directory: string, result: ResultDocument): Promise<string> {
  return (await import('./report/index.ts')).writeResult(directory, result);
}
