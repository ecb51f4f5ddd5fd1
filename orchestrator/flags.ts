/** The entry for the files in which a system's commands declare their flags and help. It loads no room but `model/`. */

export { millisecondsFrom, secondsFrom } from './commands/cli/duration_flags.ts';
export { type Cli, JSON_ONLY } from './commands/cli/flags.ts';
export { COMPLETION_SUMMARY, EXIT_CODES, examples, pointToOwnHelp, section, withHelp } from './commands/cli/help.ts';
export { runCommandLine } from './commands/command_line.ts';
export { declareCompletion } from './commands/completion.ts';
export { intervalOption } from './commands/watch/flags.ts';
export { variablesHelp } from './model/environment.ts';
export { GamedayError } from './model/error.ts';
export { duration, integerFrom } from './model/flag_values.ts';
export { parseRate } from './model/units.ts';
