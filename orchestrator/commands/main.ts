/** Entry point of `gameday`. */
import type { ExitCode } from '../model/exit_code.ts';

async function main([command, subcommand, ...words]: readonly string[]): Promise<ExitCode> {
  if (command === 'history' && subcommand === 'check') {
    const code = await (await import('./history/alone.ts')).checkAlone(words);
    if (code !== undefined) return code;
  }
  const [{ runCommandLine }, { createProgram }] = await Promise.all([
    import('./command_line.ts'),
    import('./program.ts'),
  ]);
  return runCommandLine(createProgram);
}

const exitCode = await main(process.argv.slice(2));
// Keep-alive connections would keep the process running, so exit explicitly, but flush stdout first.
process.stdout.write('', () => process.exit(exitCode));
