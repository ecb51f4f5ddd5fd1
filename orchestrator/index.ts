/** The entry for the commands of a system, and for `simulate`. The files that declare their flags import `flags.ts` instead. */

export type { Context } from './commands/cli/context.ts';
export { note, pathWord, print, printJson, withProgramNames } from './commands/cli/context.ts';
export { exitCodeOfError } from './commands/cli/exit_code.ts';
export { type Colors, columns, resultPaints, shorten, type Terminal, widthOf } from './commands/cli/terminal.ts';
export { openCluster } from './commands/operations/cluster.ts';
export { readYamlFile, scenarioReader } from './commands/operations/input_files.ts';
export { gamedayCommand, startJob } from './commands/operations/job.ts';
export type { Block, Cell, Headline, Picture, Section } from './commands/operations/summary_report.ts';
export { writeSummaryReport } from './commands/operations/summary_report.ts';
export { printVerification, verdictLine } from './commands/verify/output.ts';
export { keepWatching } from './commands/watch/loop.ts';
export { makeFolder } from './files/index.ts';
export type { LoadPlan, Resource, Result, Scenario, SimulationFigures } from './model/index.ts';
export {
  describeNodes,
  durationLiteral,
  EXIT,
  type ExitCode,
  formatDuration,
  formatSeconds,
  formatValue,
  GamedayError,
  hostingMistake,
  injectionName,
  interruptedBy,
  mean,
  parseRate,
  processesOf,
  RUN_FILES,
  type RunRecord,
  sampledText,
  shareOf,
} from './model/index.ts';
export type { LoadInput, LoadSummary, WrittenSeries } from './programs/index.ts';
export { samplesOf, sumOf } from './programs/index.ts';
export type { Firing } from './run/index.ts';
export type { StandingNodes } from './standing/index.ts';
export { compareStates, recordState, StateAgreement, type Verification } from './standing/index.ts';
