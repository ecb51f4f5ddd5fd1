/** The work of one call of a system's own command, in a folder of its own: `.gameday/<command>/<id>/`. */
import { randomBytes } from 'node:crypto';
import { join } from 'node:path';
import { programCommand } from '../../../basics/program_command.ts';
import { datedFoldersIn, runId } from '../../context/directory.ts';
import type { Tools } from '../../context/options.ts';
import { claimRun, pruneRuns } from '../../context/retention.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { tidyAway } from '../../files/housekeeping.ts';
import { RUN_FILES } from '../../model/record.ts';
import { type K6RunOptions, runK6 } from '../../programs/k6/run.ts';
import type { LoadSummary } from '../../programs/k6/summary.ts';
import type * as Run from '../../run/index.ts';
import type { Context } from '../cli/context.ts';
import { obtainTools } from '../cli/obtain_tools.ts';

export interface JobOptions {
  /** The name of the command, and of its folder in `.gameday`. */
  readonly command: string;
  /** A word for the job's id. */
  readonly name: string;
  /** The programs that the job will start. They are obtained before it begins. */
  readonly tools: readonly ('k6' | 'prometheus')[];
  /** How many of the command's folders stay at least; all when absent. */
  readonly kept?: number;
}

type LoadOptions = Pick<K6RunOptions, 'script' | 'environment' | 'historyFile' | 'onRunning' | 'onProgress'>;

export interface Job {
  readonly id: string;
  readonly directory: string;
  /** Runs a k6 script to its end, and leaves its log and summary in the job's folder. */
  runLoad(options: LoadOptions): Promise<LoadSummary>;
  /** Lets Prometheus evaluate a command's alert rules on the series, and returns the alerts that fire. */
  evaluateRules(
    rules: Parameters<typeof Run.firingRules>[0],
    series: Parameters<typeof Run.firingRules>[1],
  ): Promise<Run.Firing[]>;
}

export async function startJob(context: Context, options: JobOptions): Promise<Job> {
  const { firingRules, runRegistry } = await import('../../run/index.ts');
  const { root, directories, signals } = context;
  const tools: Tools = await obtainTools(context, options.tools);
  const id = runId(options.name, new Date(), randomBytes(2).toString('hex'));
  const parent = join(directories.base, options.command);
  const directory = join(parent, id);
  directories.data.make();
  makeFolder(directory);
  claimRun(directory);
  if (options.kept !== undefined) pruneRuns(datedFoldersIn(parent), options.kept);
  signals.watch(directory);
  const place = { root, tools, signal: signals.signal, registry: runRegistry({ id, path: directory }) };
  return {
    id,
    directory,
    async runLoad(load) {
      const files = { summaryFile: join(directory, RUN_FILES.k6Summary), logFile: join(directory, 'k6.log') };
      const binary = tools.get('k6')!.path;
      return (await runK6({ ...load, ...files, ...place, binary, workingDirectory: root })).summary;
    },
    evaluateRules(rules, series) {
      const scratch = join(directory, 'scratch');
      makeFolder(scratch);
      return firingRules(rules, series, { ...place, scratch }).finally(() => tidyAway(scratch));
    },
  };
}

/** Returns the command that starts `gameday` as a child process. */
export function gamedayCommand() {
  return programCommand(join(import.meta.dirname, '../main.ts'), {});
}
