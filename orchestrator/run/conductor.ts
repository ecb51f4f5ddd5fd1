/**
 * Conducts one run: tools, then cluster, load, faults and Prometheus (`observe`), then judgement and report. Whatever happens on
 * the way, every child is ended, every fault healed, and `run.json` says how far the run came.
 */

import { readFile } from 'node:fs/promises';
import { join } from 'node:path';
import { obtain } from '../../tools/obtain.ts';
import { systemTools } from '../home/manifest/systems.ts';
import { limitsOfSystem, projectVersion, rulesOf } from '../home/project.ts';
import { errorRecord } from '../model/error.ts';
import { interruptedBy } from '../model/interruption.ts';
import { RUN_FILES, type RunRecord } from '../model/record.ts';
import { ProcessRegistry, type RegisteredProcess } from '../programs/process/registry.ts';
import { LivePage } from '../report/live_page.ts';
import { lockDirectory, type RunDirectory } from './directory.ts';
import { faultTools } from './faults/run_faults.ts';
import { Journal, newRecord } from './journal.ts';
import { observe } from './live_run.ts';
import type { ConductOptions, SeriesSource, StageInput, Tools } from './options.ts';
import { liveStage } from './stages.ts';
import { pageStretched } from './stretched_pages.ts';

export interface RunResult {
  readonly record: RunRecord;
  readonly directory: RunDirectory;
}

const REAL_NODES: SeriesSource = {
  isLive: true,
  tools: ({ loaded, routes }) => [
    'k6',
    'prometheus',
    ...faultTools(loaded),
    ...systemTools(loaded.manifest),
    ...(routes ? ['alertmanager' as const] : []),
  ],
  gather: observe,
};

const sourceOf = ({ source = REAL_NODES }: ConductOptions) => source;

/** What is left of the seven seconds that an interrupted run has, once the children are gone. */
const PARTIAL_REPORT_MS = 2500;

/** Never rejects for what goes wrong inside the run: the record then has the error or the interruption. */
export async function conduct(options: ConductOptions): Promise<RunResult> {
  const startedAt = new Date();
  const { directories, loaded, seed, orphan, root, signal } = options;
  const directory = orphan
    ? { id: orphan.record.id, path: orphan.path }
    : directories.create(loaded.scenario.id, startedAt, options.keep);
  const unlock = lockDirectory(directory.path);
  let page: LivePage | undefined;
  try {
    const gamedayVersion = projectVersion(root);
    const { manifestFile } = options.systems;
    const record = orphan?.record ?? newRecord({ directory, loaded, manifestFile, seed, gamedayVersion, startedAt });
    const journal = new Journal(directory, record);
    options.emit({ type: 'created', record: journal.record, directory: directory.path });
    if (sourceOf(options).isLive) {
      page = new LivePage((version) => liveStage({ root, directory, record: journal.record }, version));
      options.emit({ type: 'live', url: await page.start() });
    }
    await perform(options, journal, runRegistry(directory, orphan?.processes));
    return { record: journal.record, directory };
  } finally {
    const report = () => readFile(join(directory.path, RUN_FILES.reportHtml), 'utf8').catch(() => undefined);
    await page?.stop(signal.aborted ? undefined : report);
    unlock();
    directories.prune();
  }
}

async function perform(options: ConductOptions, journal: Journal, registry: ProcessRegistry): Promise<void> {
  let tools: Tools = new Map();
  try {
    const source = sourceOf(options);
    if (source.isLive) await sayLimits(options, journal);
    await options.orphan?.lastSeen();
    tools = await obtain(source.tools(options), {
      signal: options.signal,
      onProgress: (progress) => options.emit({ type: 'tool', progress }),
    });
    journal.update({ tools: Object.fromEntries([...tools.values()].map(({ name, version }) => [name, version])) });
    await source.gather(options, journal, registry, tools);
    await judgeRun(options, journal, registry, tools);
    await pageStretched(options, journal, registry, tools);
  } catch (error) {
    // Nothing was taken over yet, so the run can still be resumed.
    if (options.orphan !== undefined && tools.size === 0) throw error;
    noteFailure(journal, options.signal, error);
  }
  await writeReport(options, journal, registry, tools);
  journal.enter('done');
}

/** First of all, so that nobody waits for a result that cannot come. */
export async function sayLimits({ root, loaded, emit }: ConductOptions, journal: Journal): Promise<void> {
  const limits = limitsOfSystem(loaded.manifest, await rulesOf(root, loaded.home, loaded.manifest));
  if (limits.length > 0) journal.update({ limits });
  for (const text of limits) emit({ type: 'limit', text });
}

async function judgeRun(
  options: ConductOptions,
  journal: Journal,
  registry: ProcessRegistry,
  tools: Tools,
): Promise<void> {
  // The phases of other runs lie in the past.
  if (sourceOf(options).isLive) journal.enter('judging');
  options.emit({ type: 'phase', phase: 'judging', expectedMs: 0 });
  journal.update({ verdict: await options.judge(stageInput(options, journal, registry, tools, options.signal)) });
}

async function writeReport(
  options: ConductOptions,
  journal: Journal,
  registry: ProcessRegistry,
  tools: Tools,
): Promise<void> {
  // A run that was interrupted has little time left, and its own signal is spent.
  const signal = options.signal.aborted ? AbortSignal.timeout(PARTIAL_REPORT_MS) : options.signal;
  try {
    await options.report(stageInput(options, journal, registry, tools, signal));
  } catch (error) {
    options.emit({ type: 'warning', message: `could not write the report: ${errorRecord(error).message}` });
  }
}

function stageInput(
  options: ConductOptions,
  journal: Journal,
  registry: ProcessRegistry,
  tools: Tools,
  signal: AbortSignal,
): StageInput {
  const onProgress = (what: string) => options.emit({ type: 'judging', what });
  return {
    root: options.root,
    record: journal.record,
    directory: journal.directory,
    registry,
    tools,
    signal,
    onProgress,
  };
}

/** Which processes work on this run directory; one for each command that does. */
export function runRegistry({ id, path }: RunDirectory, inherited?: readonly RegisteredProcess[]): ProcessRegistry {
  return new ProcessRegistry({ file: join(path, RUN_FILES.processes), runId: id, runDirectory: path, inherited });
}

function noteFailure(journal: Journal, signal: AbortSignal, error: unknown): void {
  const by = interruptedBy(signal);
  journal.update(by === undefined ? { error: errorRecord(error) } : { interrupted: { signal: by, at: Date.now() } });
}
