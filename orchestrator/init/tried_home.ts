/** Writes an adopted home whose script or metrics page is not known yet. It starts the system once to learn them. */

import { existsSync, rmdirSync } from 'node:fs';
import { dirname, join, relative } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { orUndefined } from '../../basics/or_undefined.ts';
import { tidyAway } from '../files/housekeeping.ts';
import { replaceFile } from '../files/replace_file.ts';
import { hasCode } from '../model/error.ts';
import { adoptedFiles } from './adopted_files.ts';
import { type Adoption, type AdoptionRequest, adopt } from './adoption.ts';
import type { HomeFile } from './home.ts';
import { applicationOf, draftText, healthPaths, wishesOf } from './new_script.ts';
import { type Destination, type InitOptions, pathWord } from './options.ts';
import type { Repository } from './repository.ts';
import type { Site } from './script/client.ts';
import { type Draft, draftScript, rootScript, type Wishes } from './script/draft.ts';
import { METRICS_PAGE } from './script/hazards.ts';
import { findMetrics } from './script/served.ts';
import { summarize } from './summary.ts';
import { type Summary, type WrittenFiles, writeFiles } from './writing.ts';

/** The system while it runs. */
export interface Running {
  /** Where the script's load goes. */
  entry(): Site;
  readonly nodes: readonly Site[];
}

/** Starts the system of a manifest, calls `work`, and removes all that it has started. */
export type WhileRunning = <Result>(
  manifestFile: string,
  work: (running: Running) => Promise<Result>,
) => Promise<Result>;

export interface Adopted {
  readonly name: string;
  readonly request: AdoptionRequest;
  readonly adoption: Adoption;
  readonly repository: Repository;
  /** What to do about files that are in the way. */
  readonly remedy: string;
}

interface Task extends Adopted {
  /** It is absent if the team has a script. */
  readonly wishes: Wishes | undefined;
  readonly mayWrite: boolean;
}

interface Findings {
  readonly draft: Draft | undefined;
  readonly metricsPath: string | undefined;
  readonly problem?: string;
}

/** Whether a team with a script has a metrics page that neither its rules nor its `prometheus.yml` lead to. */
export function mayHaveMetrics({ metrics, compose }: Adoption, repository: Repository): boolean {
  return metrics === undefined && compose?.prometheus === undefined && repository.mayServeMetrics();
}

/** The engine needs a manifest, so the files are written before the trial, and completed after it. */
export async function writeTriedHome(
  destination: Destination,
  flags: InitOptions,
  adopted: Adopted,
  whileRunning: WhileRunning | undefined,
): Promise<WrittenFiles & { readonly summary: Summary }> {
  const { name, request, adoption, repository, remedy } = adopted;
  const { directory: home } = destination;
  const filesOf = (each: Adoption, script: string): HomeFile[] => [
    ...adoptedFiles(name, home, each, flags.writes),
    ...(each.isScriptNew ? [{ path: relative(home, each.script), text: script }] : []),
  ];
  const wishes = adoption.isScriptNew ? wishesOf(destination, flags, adoption, repository) : undefined;
  const task = {
    ...adopted,
    wishes,
    mayWrite: adoption.compose !== undefined || adoption.isChartAlone || flags.writes === true,
  };
  // This finds a mistake in a file that the user has named before anything is written or started.
  const guesses = await guess(task);
  const first = filesOf(adoption, rootScript(applicationOf(adoption).baseUrl));
  const folders = first.flatMap(({ path }) => foldersAbove(join(home, path))).filter((each) => !existsSync(each));
  const written = writeFiles(destination, name, first, remedy);
  const paths = written.paths.map((path) => join(home, path));
  try {
    const tried = await whileRunning?.(paths[0]!, (running) => learn(task, running)).catch((error: unknown) => {
      if (hasCode(error, 'INTERRUPTED') || (wishes?.served !== undefined && hasCode(error, 'USAGE'))) throw error;
      return { ...guesses, problem: messageOf(error) };
    });
    const findings: Findings = tried ?? guesses;
    const { draft, metricsPath } = findings;
    const final = metricsPath === undefined ? adoption : await adopt({ ...request, metricsPath }, repository);
    for (const { path, text } of filesOf(final, draft?.text ?? '')) replaceFile(join(home, path), text);
    const words = paths.map((path) => pathWord(destination, path));
    return { ...written, summary: withFindings(summarize(destination, name, final), findings, words) };
  } catch (error) {
    tidyAway(...paths);
    for (const folder of new Set(folders.toSorted((a, b) => b.length - a.length))) orUndefined(() => rmdirSync(folder));
    throw error;
  }
}

async function guess({ wishes, mayWrite, adoption, repository }: Task): Promise<Findings> {
  const { canServe, usualPath } = repository.metricsLibraries();
  return {
    draft: wishes && (await draftScript(wishes, { site: undefined, mayWrite, environment: process.env })),
    metricsPath: canServe && mayHaveMetrics(adoption, repository) ? usualPath : undefined,
  };
}

/** The script comes first, since a metrics page may be empty before the first request. */
async function learn({ wishes, mayWrite, adoption }: Task, { entry, nodes }: Running): Promise<Findings> {
  const draft = wishes && (await draftScript(wishes, { site: entry(), mayWrite, environment: process.env }));
  const { steps = [], leftOut = [] } = draft?.tried ?? {};
  const known = [...healthPaths(adoption), ...steps.slice(0, 1).map(({ route }) => route)];
  const declared = leftOut.flatMap(({ name, reason }) => (reason === METRICS_PAGE ? name.split(' ')[1]! : []));
  const likely = [adoption.metrics?.path ?? [], declared].flat();
  const asked = adoption.compose?.prometheus === undefined ? nodes : [];
  const pages = await Array.fromAsync(asked, (node) => findMetrics(node, known, likely));
  // The manifest's `metrics` is about all nodes.
  return { draft, metricsPath: new Set(pages).size === 1 ? pages[0] : undefined };
}

/** @param files those that were written, as the user would type them */
function withFindings({ rows, notes }: Summary, { draft, problem }: Findings, files: readonly string[]): Summary {
  const guessed = draft === undefined ? 'where the metrics are' : 'which requests work';
  const ofTrial = [
    `No trial was possible: ${problem}`,
    `So Gameday has guessed ${guessed}. Fix that, and start again.`,
  ];
  const again = `To start again, run \`rm ${files.join(' ')}\` and repeat this command.`;
  return {
    rows: rows.flatMap((row) => (row[0] === 'load' && draft ? [row, ['script', draftText(draft)] as const] : [row])),
    notes: [
      ...notes,
      ...(draft?.notes ?? []),
      ...(problem ? ofTrial : []),
      ...(problem || draft?.couldBeBetter ? [again] : []),
    ],
  };
}

function foldersAbove(path: string): string[] {
  return dirname(path) === path ? [] : [dirname(path), ...foldersAbove(dirname(path))];
}
