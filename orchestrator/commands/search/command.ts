/** `search`: short experiments until a safety checker fails or a node breaks down. */

import { GamedayError } from '../../model/error.ts';
import type { ExitCode } from '../../model/exit_code.ts';
import { setWords } from '../../model/parameters.ts';
import { flagWords } from '../../model/repetition.ts';
import { shellWord } from '../../model/shell_word.ts';
import { type SearchHost, type SearchOptions, type SearchResult, searchSystem } from '../../search/index.ts';
import { chooseBackend } from '../cli/backend_choice.ts';
import { type Context, commandFor, pathWord, printJson, programName } from '../cli/context.ts';
import { screenOf } from '../cli/result.ts';
import { manifestHere, type SystemFlags } from '../cli/system_choice.ts';
import { createEngine } from '../run/engine.ts';
import { SearchProgress } from './progress.ts';
import { summaryText } from './summary.ts';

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
  const result = await searchSystem(host, system, flags).finally(() => progress.clear());
  show(context, result, flags);
  return result.exitCode;
}

function show(context: Context, result: SearchResult, flags: SearchFlags): void {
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
  const words = {
    path: (path: string) => pathWord(context, path),
    run: (file: string) => `${runCommand} ${pathWord(context, file)}`,
    bundle: (directory: string) =>
      `${programName(context)} report ${pathWord(context, directory)} --bundle finding.zip`,
    repeat: flags.continue ? undefined : [again, ...given.map(shellWord)].join(' '),
  };
  const stream = flags.json ? context.terminal.stderr : context.terminal.stdout;
  const page = screenOf(context, flags);
  stream.write(`\n${summaryText(result, words, page)}\n`);
  if (flags.json) printJson(context, result);
}
