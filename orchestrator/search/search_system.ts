/** Prepares the search of a system, and runs it. */

import { randomBytes, randomInt } from 'node:crypto';
import { join } from 'node:path';
import type { ParameterValues, SystemManifest } from '../../api/system.ts';
import { counted } from '../../basics/counted.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { runId } from '../context/directory.ts';
import { checkPromises } from '../inputs/manifest/claims.ts';
import { forWorkloads } from '../inputs/manifest/connected.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { GamedayError } from '../model/error.ts';
import { QuietExit } from '../model/exit_code.ts';
import type { FaultKind } from '../model/fault_kinds.ts';
import { describeValues, parameterValues } from '../model/parameters.ts';
import { whatRootLacks } from '../programs/capabilities.ts';
import { THIS_MACHINE } from '../programs/namespaces/availability.ts';
import { isInNamespaces } from '../programs/namespaces/own.ts';
import { runInNamespaces, whyNoCrashPoints } from '../run/index.ts';
import { Capabilities, type Restrictions } from './capabilities.ts';
import type { Shard, Strategy } from './context.ts';
import { SEARCHES, SearchFolder } from './folder.ts';
import { TrialPool } from './jobs/pool.ts';
import { serveTrials, workerPlace } from './jobs/worker.ts';
import { firstDesign, idOf } from './list/experiment.ts';
import { lastCoverage, type SavedCoverage } from './saved_coverage.ts';
import { scriptLoads } from './script_loads.ts';
import { type SearchResult, search } from './search.ts';
import type { Space } from './space.ts';
import { planTrials } from './trial_plan.ts';
import { LiveTrialRunner, type SearchHost } from './trial_runner.ts';

const WAITING_FOR_CALLS: readonly FaultKind[] = ['kill', 'power_failure', 'io_error'];

export interface SearchOptions extends Restrictions {
  /** No trial begins after this time. */
  readonly minutes: number;
  /** The further time in which a finding is repeated and shrunk. */
  readonly shrinkMinutes: number;
  readonly seed?: number;
  readonly keepGoing?: boolean;
  readonly failFast?: boolean;
  readonly jobs?: number;
  readonly strategy?: Strategy;
  readonly shard?: Shard;
  /** Whether it goes on where the last search ended. */
  readonly continue?: boolean;
}

/**
 * Runs trials until a safety checker objects, and shrinks the finding.
 * @throws USAGE if the system allows no trial
 */
export async function searchSystem(host: SearchHost, system: string, options: SearchOptions): Promise<SearchResult> {
  const { systems, directories, progress } = host;
  const place = workerPlace();
  if (place !== undefined) throw new QuietExit(await serveTrials(host, system, place));
  const manifest = forWorkloads(await systems.manifest(system));
  await checkPromises(manifest, parameterValues(manifest, options.set));
  const scripts = scriptLoads(host.catalogue, systems.home, system);
  const capabilities = new Capabilities(manifest, options, scripts, host.scenarioOptions.placeOf?.({ manifest }));
  const seed = options.seed ?? randomInt(2 ** 32);
  directories.data.make();
  const id = runId(system, new Date(), randomBytes(2).toString('hex'));
  const folder = new SearchFolder(join(directories.base, SEARCHES, id));
  const runner = new LiveTrialRunner(host, folder, system);
  const plain = await runner.load(firstDesign(capabilities.space())).finally(() => folder.close());
  if ('refused' in plain) throw new GamedayError('USAGE', plain.refused);

  // Nothing can be downloaded during the trials, which may have a network of their own.
  if (!isInNamespaces())
    for (const parameters of parametersByPrograms(manifest, capabilities.space()))
      await host.obtainPrograms(manifest, parameters);
  const recordsCalls = await prepareCrashPoints(host, plain, capabilities, options);
  // The filter that delays packets is built like the watcher of calls.
  if (recordsCalls) capabilities.allowFilters();
  const { plan, unavailable } = await planTrials(host, plain, capabilities.kindsOfFaults());
  capabilities.exclude(unavailable);

  const {
    minutes,
    shrinkMinutes,
    keepGoing: keepsGoing,
    strategy,
    shard,
    set = {},
    nodes,
    faults,
    workloads,
  } = options;
  // Nothing says how large a Compose project is, and its containers are not measured.
  const jobs = options.jobs ?? (manifest.start === undefined ? 1 : undefined);
  const subject = idOf([
    system,
    Object.entries(set).sort(),
    nodes,
    faults?.toSorted(),
    workloads?.toSorted(),
    strategy,
    shard,
  ]);
  return runInNamespaces(host, plan, async () => {
    progress.started(openingText(system, capabilities, { ...options, jobs }, seed));
    const earlier = options.continue ? earlierSearch(host, subject) : undefined;
    const budgets = { searchMs: minutes * 60_000, shrinkMs: options.failFast ? 0 : shrinkMinutes * 60_000, keepsGoing };
    const pool = jobs === 1 ? undefined : new TrialPool(jobs, runner, host, folder.path);
    const chosen = { system, seed, strategy, shard, subject, earlier, recordsCalls };
    const context = { ...chosen, capabilities, runner: pool ?? runner, folder, progress };
    try {
      return mask(await search(context, budgets, host.signals.signal));
    } finally {
      await pool?.close();
      folder.close();
    }
  });
}

function earlierSearch({ directories, progress }: SearchHost, subject: string): SavedCoverage | undefined {
  const searches = join(directories.base, SEARCHES);
  const last = lastCoverage(searches, subject);
  if (last === undefined)
    progress.note(`${searches} has no earlier search with these flags, so this search starts from the beginning`);
  else if (last.isComplete)
    progress.note('the last search covered all experiments, so this search starts from the beginning');
  else progress.note(`continuing from ${last.file}, with ${counted(last.covered.length, 'experiment')} covered`);
  return last?.isComplete ? undefined : last;
}

/** Obtains what watches the nodes' calls, and returns whether trials should record them. */
async function prepareCrashPoints(
  { withProgress, plan, progress }: SearchHost,
  plain: LoadedScenario,
  capabilities: Capabilities,
  { strategy }: SearchOptions,
): Promise<boolean> {
  const isWanted = capabilities.kindsOfFaults().some((kind) => WAITING_FOR_CALLS.includes(kind));
  if (!isWanted || strategy === 'random') return false;
  const { backend } = await plan(plain);
  const reason = await withProgress((options) => whyNoCrashPoints(backend, options));
  if (reason !== undefined) capabilities.excludeCrashPoints(reason);
  const lack = reason === undefined && THIS_MACHINE.isRoot && whatRootLacks(['SYS_PTRACE']);
  if (lack) progress.note(`only nodes that run as root get crash points, since ${lack}`);
  return reason === undefined;
}

/** Returns one set of parameters for each list of programs that the trials may need. */
function parametersByPrograms({ programs }: SystemManifest, space: Space): ParameterValues[] {
  if (programs === undefined) return [];
  let all = [space.parameters];
  for (const [name, values] of Object.entries(space.varied)) {
    const changed = all.flatMap((parameters) => values.map((value) => ({ ...parameters, [name]: value })));
    all = [...new Map([...all, ...changed].map((parameters) => [String(programs(parameters)), parameters])).values()];
  }
  return all;
}

function openingText(
  system: string,
  capabilities: Capabilities,
  { set, minutes, shrinkMinutes, failFast, jobs, shard }: SearchOptions,
  seed: number,
): string {
  const given = describeValues(set);
  const loadOnly = capabilities.hasFaults() ? '' : '; no fault can be tried, so only the load varies';
  const parts = [
    `${system}${given && ` with ${given}`} for ${minutes} min`,
    !failFast && shrinkMinutes > 0 && `and up to ${shrinkMinutes} min more to shrink a finding`,
    `seed ${seed}`,
    shard && `shard ${shard.index}/${shard.count}`,
    jobs !== undefined && jobs > 1 && `${jobs} trials at a time`,
  ];
  return parts.filter(Boolean).join(', ') + loadOnly;
}
