import { join } from 'node:path';
import { recallRun } from '../../bundle/index.ts';
import type { RunDirectory } from '../../context/directory.ts';
import { COMPARISON_FILE, makeFolder } from '../../files/data_directory.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { comparisonFile, RUN_FILES } from '../../model/record.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import { type ComparedRun, compareRuns, summariseWithSeries, writeComparison } from '../../report/index.ts';
import { readConfinedRecord, ServerFolder } from '../../run/index.ts';
import { type Context, note, printJson, programName } from '../cli/context.ts';
import { obtainTools } from '../cli/obtain_tools.ts';
import { printResult, reportStep } from '../cli/result.ts';
import { findPruned, noteChoice, refuseRunning } from './stored_run.ts';

/** A run's folder, or what is left of a pruned run. */
type Found = RunDirectory | (ComparedRun & { readonly id: string; readonly path?: undefined });

export async function compareCommand(
  context: Context,
  word: string | undefined,
  against: string,
  json: boolean,
): Promise<ExitCode> {
  const [a, b] = [find(context, word), find(context, against)];
  if (a.path === b.path && a.id === b.id)
    throw new GamedayError('USAGE', `both are the run ${a.id}: name another one, see \`gameday list --runs\``);
  // The registry in the folder of a run belongs to the command that has locked it.
  const servers = new ServerFolder(context.directories.data, 'compare');
  try {
    context.signals.watch(servers.path);
    if (a.path !== undefined || b.path !== undefined) note(context, 'comparing the stored series');
    const comparison = compareRuns(await read(context, a, servers.registry), await read(context, b, servers.registry));
    const page =
      a.path === undefined ? join(context.directories.base, COMPARISON_FILE) : join(a.path, comparisonFile(b.id));
    const result = await writeComparison(page, comparison, [a.path, b.path]);
    const { setup, criteria, main, tiles, recoveries, routes, members } = comparison;
    const figures = [...main, ...tiles, ...recoveries];
    if (json)
      printJson(context, {
        a: a.id,
        b: b.id,
        headline: result.headline,
        setup,
        criteria,
        figures,
        routes,
        members,
        page,
      });
    else printResult(context, { ...result, steps: [reportStep(context, page)] });
    return EXIT.pass;
  } finally {
    await servers.remove();
  }
}

function find(context: Context, word: string | undefined): Found {
  try {
    const directory = context.directories.find(word, context.workingDirectory);
    noteChoice(context, directory);
    return directory;
  } catch (error) {
    const entry = findPruned(context, word, error);
    return { id: entry.id, entry };
  }
}

async function read(context: Context, found: Found, registry: ProcessRegistry): Promise<ComparedRun> {
  if (found.path === undefined) return found;
  const run = { root: context.root, record: await readConfinedRecord(found), directory: found };
  recallRun(run);
  refuseRunning(found.path);
  // An archive keeps no empty folders.
  makeFolder(join(found.path, RUN_FILES.logs));
  const tools = await obtainTools(context, ['prometheus']);
  return summariseWithSeries({
    ...run,
    tools,
    registry,
    signal: context.signals.signal,
    program: programName(context),
  });
}
