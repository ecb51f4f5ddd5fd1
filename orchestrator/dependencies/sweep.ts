/** Pauses, kills, slows and moves each service that the tested one depends on, each time in a run of its own. */

import { join, resolve } from 'node:path';
import { listText } from '../../basics/list_text.ts';
import { messageOf } from '../../basics/message_of.ts';
import { suggestion } from '../../basics/suggestion.ts';
import { SharedBuilds } from '../context/shared_builds.ts';
import type { SharedStack } from '../context/shared_stack.ts';
import { makeFolder } from '../files/data_directory.ts';
import { replaceFile } from '../files/replace_file.ts';
import type { ScenarioSource } from '../inputs/scenario/document.ts';
import { missingFor } from '../inputs/scenario/fault_support.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { ALL_ALIASES, parseYamlText, readYamlText } from '../inputs/scenario/yaml_text.ts';
import { whyNotInjected } from '../model/capabilities.ts';
import type { WithContainers } from '../model/containers.ts';
import { type Dependencies, findDependencies } from '../model/dependencies.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import type { Endpoint } from '../programs/prometheus/endpoint.ts';
import {
  type Engine,
  hasFailed,
  inTurn,
  type PlannedRun,
  runInNamespaces,
  type StoredRun,
  scenarioOfChild,
} from '../run/index.ts';
import { FAULT_LENGTHS_MS } from './fault_length.ts';
import { isUnusable, RowRuns, type RowRunsOptions, type Variant } from './row_runs.ts';
import { type DependencyRow, readRow, unrunRow } from './rows.ts';
import { type Attempt, BREAKS, ROW_MS, rowName, rowScenario } from './scenarios.ts';

export interface SweepOptions extends Pick<RowRunsOptions, 'failFast' | 'faultFor'> {
  /** The scenario that has the load. */
  readonly base: LoadedScenario;
  readonly only?: readonly string[];
  readonly ci: boolean;
  readonly remoteWrite?: Endpoint | undefined;
  /** Called with each row when it is known. */
  onRow?(row: DependencyRow): void;
}

interface Sweep extends Engine, SweepOptions {
  readonly found: Dependencies;
  readonly builds: SharedBuilds;
}

/** Tells a process in namespaces which row it runs, such as `2 of 4`. */
const ROW_VARIABLE = 'GAMEDAY_ROW';

/** A row that was not run has no `run`. */
export interface RowResult {
  readonly row: DependencyRow;
  readonly run?: StoredRun;
}

/** Returns a result for every row, also after an interruption. Throws USAGE if there is no dependency. */
export async function sweepDependencies(engine: Engine, options: SweepOptions): Promise<RowResult[]> {
  const { base, only } = options;
  const found = findDependencies(base.manifest);
  const services = chosenServices(found, only);
  const sweep = { ...options, ...engine, found, builds: new SharedBuilds() };
  // A process in namespaces makes the run of one row, and ends there.
  const ownRow = scenarioOfChild();
  if (ownRow !== undefined)
    await conduct(sweep, await planRow(sweep, resolve(base.home, ownRow)), process.env[ROW_VARIABLE]);
  const unmoved = await whyNoFailovers(sweep, services);
  const attempts = services
    .flatMap((service) => BREAKS.map((fault) => ({ service, fault })))
    .filter(({ service, fault }) => fault !== 'failover' || !unmoved.has(service));
  const minutes = Math.ceil((attempts.length * (ROW_MS + (options.faultFor ?? FAULT_LENGTHS_MS[0]))) / 60_000);
  engine.note(`breaking ${listText(services)}: ${attempts.length} runs, about ${minutes} min`);
  for (const { name, reason } of only === undefined ? found.others : []) engine.note(`  skipping ${name}: ${reason}`);
  for (const [reason, same] of Map.groupBy(unmoved, ([, why]) => why))
    engine.note(`  no failover for ${listText(same.map(([service]) => service))}: ${reason}`);
  const results = await runRows(sweep, attempts);
  return attempts.map((attempt, index) => results[index] ?? { row: unrunRow(attempt) });
}

function chosenServices({ tested, names, others, targetOf }: Dependencies, only?: readonly string[]): string[] {
  const all = [...names, ...others.map(({ name }) => name)].filter(targetOf);
  const none = `there is no service that ${listText(tested)} depends on`;
  if (all.length === 0)
    throw usage(
      `${none}: give its manifest a group with \`takesLoad: false\`, or let \`gameday search\` try faults on its nodes`,
    );
  const unknown = only?.find((service) => !all.includes(service));
  if (unknown !== undefined)
    throw usage(`--only ${unknown}: faults can target ${listText(all)}${suggestion(unknown, all)}`);
  const services = [...new Set(only ?? names.filter(targetOf))];
  if (services.length > 0) return services;
  const reasons = others.map(({ name, reason }) => `\n  skipping ${name}: ${reason}`).join('');
  throw usage(`${none}: name one with --only${reasons}`);
}

/** Returns the reason for each of the services that cannot fail over here. */
async function whyNoFailovers({ base, plan }: Sweep, services: readonly string[]): Promise<Map<string, string>> {
  const manifest: WithContainers = base.manifest;
  const { backend } = await plan({ ...base, scenario: { ...base.scenario, faults: [] } });
  const missing = missingFor('failover', manifest, backend);
  const ofAll = whyNotInjected(backend, 'failover', manifest) ?? (missing && `the manifest has no ${missing}`);
  return new Map(
    services.flatMap((service) => {
      const reason = ofAll ?? manifest.containers?.immovable?.get(service);
      return reason === undefined ? [] : [[service, reason]];
    }),
  );
}

function usage(message: string): GamedayError {
  return new GamedayError('USAGE', message);
}

async function runRows(sweep: Sweep, attempts: readonly Attempt[]): Promise<RowResult[]> {
  const { signal } = sweep.signals;
  let place = '';
  const runs = new RowRuns({
    ...sweep,
    signal,
    conduct: async (variant, stack) =>
      conduct(sweep, await planRow(sweep, writeScenario(sweep, variant)), place, stack),
    read: readRow,
  });
  const perform = async (attempt: Attempt, earlier: readonly RowResult[]) => {
    place = `${earlier.length + 1} of ${attempts.length}`;
    const result = await runRow(sweep, runs, attempt, earlier);
    if (!signal.aborted) sweep.onRow?.(result.row);
    return result;
  };
  const isLast = ({ run }: RowResult, { length }: readonly RowResult[]) => {
    // A system that does not start, or does not serve its load, would do the same in every row.
    return (length === 1 && isUnusable(run!.record)) || (sweep.failFast && run && hasFailed(run));
  };
  try {
    return await inTurn(attempts, signal, perform, isLast);
  } finally {
    await runs.close();
    await sweep.builds.remove().catch((error: unknown) => sweep.note(`warning: ${messageOf(error)}`));
  }
}

async function runRow(
  sweep: Sweep,
  runs: RowRuns,
  attempt: Attempt,
  earlier: readonly RowResult[],
): Promise<RowResult> {
  const ofService = earlier.filter(({ row }) => row.service === attempt.service);
  const isUsed = ofService.some(({ row }) => row.clients?.isNoticed);
  const startMs = ofService[0]?.run?.record.faults[0]?.firstStartMs;
  try {
    const { run, row, variant } = await runs.decide({ attempt, isUsed, startMs, faultMs: runs.firstFaultMs });
    // The file has to repeat the run that counts, which need not be the last.
    return { run, row: { ...row, scenario: writeScenario(sweep, variant) } };
  } catch (error) {
    // A fault that one service cannot take must not cost the results of the others.
    if (earlier.length === 0 || !hasCode(error, 'SCENARIO_INVALID', 'USAGE', 'FAULT_UNAVAILABLE')) throw error;
    return { row: unrunRow(attempt, [`${attempt.service} ${attempt.fault}: ${error.message}`]) };
  }
}

async function conduct(sweep: Sweep, plan: PlannedRun, row = '', stack?: SharedStack): Promise<StoredRun> {
  const { builds, remoteWrite, signals } = sweep;
  // A kept stack may be the one that has built the images. Their removal would take it away from under the run.
  using _ = stack?.isKept ? undefined : builds.removeOnAbort(signals.signal);
  const request = { builds, stack, remoteWrite, row, hasOverview: true };
  const childEnvironment = { ...sweep.childEnvironment, [ROW_VARIABLE]: row };
  return await runInNamespaces({ ...sweep, childEnvironment }, plan, () => sweep.run(plan, request), request);
}

function planRow({ catalogue, workingDirectory, load, plan }: Sweep, file: string): Promise<PlannedRun> {
  return load(catalogue.find([file], workingDirectory)[0]!.file).then(plan);
}

function writeScenario(sweep: Sweep, { attempt, ...options }: Variant): string {
  const { base, ci, found } = sweep;
  const { data } = sweep.directories;
  const { document } = parseYamlText(readYamlText(resolve(base.home, base.file)));
  const target = found.targetOf(attempt.service)!;
  const text = rowScenario(document!.toJS(ALL_ALIASES) as ScenarioSource, attempt, { ...options, target, ci });
  const folder = join(data.base, 'dependencies');
  const file = join(folder, `${rowName(attempt)}.yaml`);
  data.make();
  makeFolder(folder);
  replaceFile(file, text);
  return file;
}
