/** Runs `gameday search` as a child process, with a data directory of its own. */
import { cpSync, existsSync, mkdtempSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import { globSync } from 'tinyglobby';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import { LAUNCHER_VARIABLE } from '../../orchestrator/commands/cli/signals.ts';
import { tidyAway } from '../../orchestrator/files/housekeeping.ts';
import type { BenchContext } from '../../orchestrator/model/benchmark.ts';
import { setWords } from '../../orchestrator/model/parameters.ts';
import { Child } from '../../orchestrator/programs/process/child.ts';
import type { ProcessRegistry } from '../../orchestrator/programs/process/registry.ts';
import type { Searcher } from './attempt.ts';
import { readOutput } from './output.ts';
import type { Task } from './plan.ts';
import type { Sighting } from './results.ts';

const POLL_MS = 250;
/** A search ends within seven seconds of a signal. */
const STOP_MS = 10_000;
/** A search that has not ended so long after its time hangs. */
const OVERTIME_MINUTES = 10;

export interface Setting extends Pick<BenchContext, 'root' | 'directory' | 'signal'> {
  readonly registry: ProcessRegistry;
  /** The root of the Gameday that searches. */
  readonly checkout: string;
  readonly environment: Readonly<Record<string, string>>;
  /** An existing folder for what is kept. */
  readonly folder: string;
}

export function searcherFor(task: Task, setting: Setting): Searcher {
  const { directory, checkout, environment, folder, registry, signal } = setting;
  return async ({ seed, isWanted }) => {
    const data = mkdtempSync(join(directory, 's'));
    const logFile = join(folder, 'search.log');
    const child = await Child.start(
      {
        name: `the search of ${task.subject.id}`,
        command: process.execPath,
        arguments: [join(checkout, 'bin/gameday.mjs'), ...searchWords(task, setting, seed)],
        // With the launcher, the search ends in order even if this process is killed.
        environment: {
          ...environment,
          GAMEDAY_DIRECTORY: data,
          [LAUNCHER_VARIABLE]: String(process.pid),
          NO_COLOR: '1',
        },
        workingDirectory: checkout,
        logFile,
      },
      registry,
    );
    try {
      const giveUpAt = performance.now() + (task.minutes + OVERTIME_MINUTES) * 60_000;
      while (child.status === undefined && !findingsSoFar(data).some(isWanted)) {
        if (performance.now() > giveUpAt)
          return { problem: `it was still running ${OVERTIME_MINUTES} minutes after its deadline` };
        await delay(POLL_MS, undefined, { signal });
      }
      await child.stop(STOP_MS);
      const searched = readOutput(readFileSync(logFile, 'utf8'));
      const hasOtherFinding = 'findings' in searched && !searched.findings.every(isWanted);
      if (hasOtherFinding) cpSync(join(data, 'searches'), folder, { recursive: true, filter: isCopyable });
      return searched;
    } finally {
      await child.stop(STOP_MS);
      tidyAway(data);
    }
  };
}

function searchWords({ subject, contender, minutes }: Task, { root, checkout }: Setting, seed: number): string[] {
  const { manifest, parameters, nodes } = subject;
  const system = join(existsSync(join(checkout, manifest)) ? checkout : root, manifest);
  return [
    ...['search', '--system', system, ...setWords(parameters)],
    ...(nodes === undefined ? [] : ['--nodes', String(nodes)]),
    ...['--seed', String(seed), '--minutes', String(minutes), '--shrink-minutes', '0', '--keep-going', '--json'],
    ...(contender === 'random' ? ['--strategy', 'random'] : []),
  ];
}

/** A search with `--keep-going` replaces this file at each new kind of finding. */
function findingsSoFar(data: string): Sighting[] {
  const files = globSync('searches/*/findings.json', { cwd: data, absolute: true });
  return files.flatMap((file) => jsonOrUndefined<Sighting[]>(file) ?? []);
}

/** The data of a node may hold sockets. */
function isCopyable(path: string): boolean {
  const stats = statSync(path, { throwIfNoEntry: false });
  return stats !== undefined && (stats.isFile() || stats.isDirectory());
}
