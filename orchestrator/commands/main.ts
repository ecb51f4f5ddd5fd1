/** Entry point of `gameday`. */
import { runCommandLine } from './command_line.ts';
import { createProgram } from './program.ts';

const exitCode = await runCommandLine(createProgram);
// `exit` does not wait for a pipe, but without it connections that are kept alive would keep the process.
process.stdout.write('', () => process.exit(exitCode));
