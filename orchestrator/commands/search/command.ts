/** `search`: short experiments until a safety checker fails or a node breaks down. */

import { hostname } from 'node:os';
import { messageOf } from '../../../basics/message_of.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { setWords } from '../../model/parameters.ts';
import { flagWords } from '../../model/repetition.ts';
import { shellWord } from '../../model/shell_word.ts';
import { writeResult } from '../../report/index.ts';
import { type SearchHost, type SearchOptions, type SearchResult, searchSystem } from '../../search/index.ts';
import { chooseBackend } from '../cli/backend_choice.ts';
import { type Context, commandFor, note, pathWord, printJson, programName } from '../cli/context.ts';
import { printResult } from '../cli/result.ts';
import { manifestHere, type SystemFlags } from '../cli/system_choice.ts';
import { createEngine } from '../run/engine.ts';
import { SearchProgress } from './progress.ts';
import { searchDocument, type Words } from './result.ts';

export interface SearchFlags extends SystemFlags, SearchOptions {
  readonly json: boolean;
}

export async function searchCommand(called: Context, flags: SearchFlags): Promise<ExitCode> {
  if (flags.system === undefined && manifestHere(called) === undefined)
    throw new GamedayError(
      'USAGE',
      `name a system with --system: ${called.systems.names().join(', ')}, or the path of a manifest`,
    );
  const { context, choice } = await chooseBackend(called, flags, {});
  const { systems } = context;
  const system = systems.names().find((name) => name === flags.system) ?? systems.names()[0]!;
  const progress = new SearchProgress(context);
  const host: SearchHost = {
    ...createEngine(context, choice, {}),
    progress,
    refusal: async (loaded) => (await choice.refusal(loaded)) ?? choice.backendFor(loaded).obstacle?.(loaded),
  };
  const startedAt = Date.now();
  const result = await searchSystem(host, system, flags).finally(() => progress.clear());
  const time = { startedAt, seconds: (Date.now() - startedAt) / 1000, host: hostname() };
  const document = searchDocument(result, wordsOf(context, result, flags), time);
  const steps = [...document.steps!];
  try {
    makeFolder(result.directory);
    steps.unshift({ label: 'summary', command: pathWord(context, await writeResult(result.directory, document)) });
  } catch (error) {
    note(context, `the reports were not written: ${messageOf(error)}`);
  }
  printResult(context, { ...document, steps }, flags);
  if (flags.json) printJson(context, result);
  return result.exitCode;
}

function wordsOf(context: Context, result: SearchResult, flags: SearchFlags): Words {
  const runCommand = commandFor(context, 'run', '');
  const again = commandFor(context, 'search', `--system ${result.system}`);
  const { nodes, minutes, faults, workloads, jobs, strategy, keepGoing, shard } = flags;
  const narrowed = {
    nodes,
    faults: faults && (faults.join() || 'none'),
    workloads: workloads?.join(),
    shard: shard && `${shard.index}/${shard.count}`,
  };
  const chosen = { minutes, jobs, strategy: strategy === 'random' ? strategy : undefined, seed: result.seed };
  const given = [
    ...setWords(flags.set),
    ...flagWords({ ...narrowed, ...chosen }),
    ...(keepGoing ? ['--keep-going'] : []),
  ];
  return {
    path: (path: string) => pathWord(context, path),
    run: (file: string) => `${runCommand} ${pathWord(context, file)}`,
    bundle: (directory: string) =>
      `${programName(context)} report ${pathWord(context, directory)} --bundle finding.zip`,
    repeat: flags.continue ? undefined : [again, ...given.map(shellWord)].join(' '),
  };
}
