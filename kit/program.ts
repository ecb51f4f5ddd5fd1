/** What the program of every node does around its own work: help, version, mistakes on the command line, its log, signals, and an end in order. */
import module from 'node:module';
import { Lifecycle } from './lifecycle.ts';
import { createLogger, type Logger, type LogLevel } from './logger.ts';
import { startFailure } from './start_failure.ts';

const EXIT_USAGE = 2;
/** As everywhere in Gameday: a port, a directory or a file stood in the way. */
const EXIT_COULD_NOT_RUN = 4;

export interface ProgramConfig {
  /** Tells one process of a program from another, as the port does. */
  readonly nodeId?: number | string;
  readonly port: number;
  readonly logLevel: LogLevel;
  readonly shutdownSeconds: number;
}

/** What a program is given to open its parts with. */
export interface Running {
  readonly version: string;
  readonly logger: Logger;
  /** Closes what was opened, the last part first. */
  readonly lifecycle: Lifecycle;
  /** For a part that cannot go on: says why, and ends in order. */
  readonly onFailure: (error: Error) => void;
}

export interface NodeProgram<Config> {
  readonly command: string;
  /** On every line of the log. */
  readonly system: string;
  readonly version: string;
  readonly parsed:
    | { readonly kind: 'help'; readonly text: string }
    | { readonly kind: 'version' }
    | { readonly kind: 'invalid'; readonly message: string }
    | { readonly kind: 'config'; readonly config: Config };
  /** Resolves once it listens; rejects when something stands in the way. */
  readonly open: (config: Config, running: Running) => Promise<void>;
  /** What to change when a port is taken: the flag of this port, and what else; `--port` unless given. */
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
      complain(command, parsed.message);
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
    const adviceOf = (port = 0) => portAdvice(port, config);
    const message = startFailure(error, (port) => adviceOf(port).flag, adviceOf().also);
    complain(command, message);
    logger.fatal({ err: error }, 'cannot go on');
    await lifecycle.stop(message, EXIT_COULD_NOT_RUN);
  };
  try {
    await open(config, { version, logger, lifecycle, onFailure: (error) => void giveUp(error) });
    // A node may be killed at any time; the next start is to find the compiled programs all the same.
    module.flushCompileCache?.();
  } catch (error) {
    await giveUp(error as Error);
  }
}

/** For a person, on standard error. */
function complain(command: string, message: string): void {
  process.stderr.write(`${command}: ${message}\n`);
}

/** What `ps` shows and `pkill -f "stress_node.*--port 8082"` finds, however the program was started; no token stands in it. */
function nameProcess(command: string, { nodeId, port }: ProgramConfig): void {
  const title = `${command}${nodeId === undefined ? '' : ` --node-id ${nodeId}`} --port ${port}`;
  process.title = title;
  // The system keeps no more than the command line had room for, and a port cut short would name another node.
  if (process.title !== title) process.title = command;
}
