/** The code that all node programs share: help, version, usage errors, logging, signals and clean shutdown. */

import module from 'node:module';
import type { ParsedConfig } from './configuration.ts';
import { Lifecycle } from './lifecycle.ts';
import { createLogger, type Logger, type LogLevel } from './logger.ts';
import { startFailure } from './start_failure.ts';

const EXIT_USAGE = 2;
/** Gameday's usual exit code for a port, a directory or a file that could not be used. */
const EXIT_COULD_NOT_RUN = 4;

export interface ProgramConfig {
  /** The id and the port identify the process in its title and its log. */
  readonly nodeId?: number | string;
  readonly port: number;
  readonly logLevel: LogLevel;
  readonly shutdownSeconds: number;
}

/** The services that a program receives when it opens its parts. */
export interface Running {
  readonly system: string;
  readonly version: string;
  readonly logger: Logger;
  /** Closes what was opened, the last part first. */
  readonly lifecycle: Lifecycle;
  /** Call when a part cannot continue: reports the error and shuts down cleanly. */
  readonly onFailure: (error: Error) => void;
}

export interface NodeProgram<Config> {
  readonly command: string;
  /** Every line of the log names the system. */
  readonly system: string;
  readonly version: string;
  readonly parsed: ParsedConfig<Config>;
  /** Resolves once the node listens; rejects if it cannot start. */
  readonly open: (config: Config, running: Running) => Promise<void>;
  /** Advice for a port that is in use: the flag that sets it (`--port` by default), and anything else to change. */
  readonly portAdvice?: (port: number, config: Config) => { readonly flag: string; readonly also?: string };
}

export async function runProgram<Config extends ProgramConfig>(program: NodeProgram<Config>): Promise<void> {
  const { command, version, parsed } = program;
  switch (parsed.kind) {
    case 'help':
      process.stdout.write(parsed.text);
      break;
    case 'version':
      process.stdout.write(`${command} ${version}\n`);
      break;
    case 'invalid':
      printError(command, parsed.message);
      process.exitCode = EXIT_USAGE;
      break;
    case 'config':
      nameProcess(command, parsed.config);
      await run(program, parsed.config);
  }
}

async function run<Config extends ProgramConfig>(
  { command, system, version, open, portAdvice = () => ({ flag: '--port' }) }: NodeProgram<Config>,
  config: Config,
): Promise<void> {
  const { nodeId, logLevel: level, shutdownSeconds } = config;
  const logger = createLogger({ level, bindings: { system, ...(nodeId === undefined ? {} : { node: nodeId }) } });
  const lifecycle = new Lifecycle({ logger, timeoutMs: shutdownSeconds * 1000 });
  const giveUp = async (error: Error) => {
    const advise = (port = 0) => portAdvice(port, config);
    const message = startFailure(error, (port) => advise(port).flag, advise().also);
    printError(command, message);
    logger.fatal({ err: error }, 'cannot continue');
    await lifecycle.stop(message, EXIT_COULD_NOT_RUN);
  };
  try {
    await open(config, { system, version, logger, lifecycle, onFailure: (error) => void giveUp(error) });
    // Node writes the compile cache at exit, which a killed node never reaches.
    module.flushCompileCache();
  } catch (error) {
    await giveUp(error as Error);
  }
}

function printError(command: string, message: string): void {
  process.stderr.write(`${command}: ${message}\n`);
}

/**
 * Sets the process title, so that `ps` shows it and `pkill -f "stress_node.*--port 8082"` finds it, however the program
 * was started. The title contains no token.
 */
function nameProcess(command: string, { nodeId, port }: ProgramConfig): void {
  const title = `${command}${nodeId === undefined ? '' : ` --node-id ${nodeId}`} --port ${port}`;
  process.title = title;
  // The system truncates the title to the length of the command line, and a truncated port would name another node.
  if (process.title !== title) process.title = command;
}
