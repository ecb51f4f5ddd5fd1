/** Entry point of `gameday`. */
import { runCommandLine } from './command_line.ts';
import { createProgram } from './program.ts';

const exitCode = await runCommandLine(createProgram);
// Keep-alive connections would keep the process running, so exit explicitly, but flush stdout first.
process.stdout.write('', () => process.exit(exitCode));
