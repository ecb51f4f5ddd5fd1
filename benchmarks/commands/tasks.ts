/** The commands that are timed. Each is started as a user starts it: by the `node` on the PATH, from the checkout's folder. */
import { type ExecFileException, execFile } from 'node:child_process';
import { mkdtempSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { promisify } from 'node:util';
import { GamedayError } from '../../orchestrator/model/error.ts';
import { EXIT } from '../../orchestrator/model/exit_code.ts';
import { RUN_FILES, type RunRecord } from '../../orchestrator/model/record.ts';

export interface Setting {
  readonly environment: NodeJS.ProcessEnv;
  /** A scratch directory. */
  readonly directory: string;
  readonly signal: AbortSignal;
  /** Receives what the reader of the figures should know. */
  readonly notes: string[];
}

export interface Task {
  readonly metric: string;
  /** The default of `--pairs`. */
  readonly pairs: number;
  /** Whether it is done once before it is timed, which fills Node's cache of compiled code. */
  readonly warmsUp: boolean;
  seconds(checkout: string, setting: Setting): Promise<number>;
}

const PROGRAM = 'bin/gameday.mjs';
const CHECK = [PROGRAM, 'check', 'kv/leader-kill'];
/** A run with these exit codes has been judged and reported, too. */
const OTHER_VERDICTS = [EXIT.fail, EXIT.inconclusive];

export const TASKS: readonly Task[] = [
  {
    metric: 'help_seconds',
    pairs: 7,
    warmsUp: true,
    seconds: (checkout, setting) => secondsOfNode([PROGRAM, '--help'], checkout, setting),
  },
  {
    metric: 'check_seconds',
    pairs: 7,
    warmsUp: true,
    seconds: (checkout, setting) => secondsOfNode(CHECK, checkout, setting),
  },
  { metric: 'run_overhead_seconds', pairs: 1, warmsUp: false, seconds: overheadOfRun },
];

/** Rejects unless the exit code is 0 or one of `allowed`: a command that ends early has not done the same work. */
export async function secondsOfNode(
  words: readonly string[],
  cwd: string,
  { environment, signal, notes }: Setting,
  allowed: readonly number[] = [],
): Promise<number> {
  const started = performance.now();
  await promisify(execFile)('node', words, { cwd, env: environment, signal }).catch((error: ExecFileException) => {
    if (!allowed.includes(Number(error.code))) throw new GamedayError('PROCESS_START', `in ${cwd}: ${error.message}`);
    notes.push(`in ${cwd}, "${words.join(' ')}" exited with code ${error.code}`);
  });
  return (performance.now() - started) / 1000;
}

/** The whole time of the command, less the load and the time to settle that the scenario asks for. */
async function overheadOfRun(checkout: string, setting: Setting): Promise<number> {
  const data = mkdtempSync(join(setting.directory, 'data-'));
  const environment = { ...setting.environment, GAMEDAY_DIRECTORY: data };
  const seconds = await secondsOfNode(
    [PROGRAM, 'run', 'RS-001', '--ci'],
    checkout,
    { ...setting, environment },
    OTHER_VERDICTS,
  );
  const run = readdirSync(join(data, 'runs'), { withFileTypes: true }).find((entry) => entry.isDirectory())!;
  const { scenario } = JSON.parse(readFileSync(join(data, 'runs', run.name, RUN_FILES.record), 'utf8')) as RunRecord;
  return seconds - (scenario.load.durationMs + scenario.settleMs) / 1000;
}
