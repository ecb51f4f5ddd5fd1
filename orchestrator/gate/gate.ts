/** The steps of a gate: plan it, build both versions, compare each system, and store the result. */

import { randomBytes } from 'node:crypto';
import { realpathSync, writeFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { messageOf } from '../../basics/message_of.ts';
import { mask } from '../../basics/secrets/mask.ts';
import { obtain } from '../../tools/obtain.ts';
import { lockDirectory, type RunDirectory, runId, withDiskFullError } from '../context/directory.ts';
import { makeGateFolders } from '../context/gate_folders.ts';
import { makeFolder } from '../files/data_directory.ts';
import { tidy } from '../files/housekeeping.ts';
import { keepSecretDigests } from '../files/secret_digests.ts';
import { systemTools } from '../inputs/manifest/systems.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { describingFiles } from '../inputs/versions/loans.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import { RUN_FILES } from '../model/record.ts';
import type { ResultDocument } from '../print/document.ts';
import { filesOf } from '../programs/k6/imports.ts';
import { sendSeries } from '../programs/prometheus/send.ts';
import { writeResult } from '../report/index.ts';
import { inTurn, learnProjectFiles, runRegistry } from '../run/index.ts';
import { compare, interrupted, unmeasured } from './compare.ts';
import type { Comparison, GateContext, GateHost } from './context.ts';
import { takeOver } from './handover.ts';
import { machineText } from './measure/machine.ts';
import type { GateOptions } from './options.ts';
import { announcePlan, type GatePlan, type PlanOfVersions, planValues, planVersions } from './plan.ts';
import { GATE_FILE, type GateRecord, isExpected, type Side, type SystemResult } from './record.ts';
import { addToHistory, type HistoryEntry, readHistory } from './regression/history.ts';
import { isUndisturbed } from './regression/outcome.ts';
import { toSeries } from './regression/series.ts';
import { gateResult } from './report/result.ts';
import { findScenarios, isLocal, loadScenario } from './scenarios.ts';
import { GATES } from './stored.ts';
import { build, treeOf } from './versions/build.ts';
import { contains } from './versions/difference.ts';

export interface GateResult {
  readonly record: GateRecord;
  /** This directory holds `gate.json`, the reports and the logs. */
  readonly directory: RunDirectory;
  readonly result: ResultDocument;
}

/** Throws USAGE if the gate cannot be planned. A version that cannot be built or measured gives the result `error`. */
export async function runGate(options: GateOptions, host: GateHost): Promise<GateResult> {
  const handedOver = await takeOver(options, host);
  // A child in namespaces sends its result to its parent, and ends within this call.
  if (handedOver !== undefined) {
    const { reason } = await compare(...handedOver);
    throw new GamedayError('GATE_FAILED', reason);
  }
  const files = await findScenarios(options, host);
  const plan = (await planValues(files, options, host)) ?? (await planVersions([...files.keys()], options, host));
  const scenarios = await Promise.all(plan.reached.map((name) => loadScenario(files.get(name)!, host)));
  announcePlan(plan, scenarios, options, host);

  const startedAt = new Date();
  const id = runId('gate', startedAt, randomBytes(2).toString('hex'));
  const directory = { id, path: join(host.directories.base, GATES, id) };
  host.directories.data.make();
  makeFolder(join(directory.path, RUN_FILES.logs));
  for (const loaded of scenarios) learnProjectFiles(loaded, host.systems.manifestFile);
  const measured =
    scenarios.length === 0
      ? []
      : await measure(plan, scenarios, await openContext(scenarios, directory, options, host));

  const { base, head, expected, skipped } = plan;
  const record: GateRecord = {
    version: 1,
    id,
    startedAt: startedAt.getTime(),
    machine: scenarios.every((each) => isLocal(each, host)) ? machineText() : 'a Kubernetes cluster',
    expected,
    sides: { base: recorded(base), head: recorded(head) },
    systems: mask([...skipped, ...measured]),
  };
  return { record, directory, result: await store({ record, directory }, plan, options, host) };
}

/** Obtains the tools, and makes the temporary folders. */
async function openContext(
  scenarios: readonly LoadedScenario[],
  directory: RunDirectory,
  options: GateOptions,
  host: GateHost,
): Promise<GateContext> {
  const ofSystems = new Set(scenarios.flatMap(({ manifest }) => systemTools(manifest)));
  const tools = await host.withProgress((obtaining) => obtain(['k6', 'prometheus', ...ofSystems], obtaining));
  host.signals.watch(directory.path);
  return withDiskFullError(directory.path, () => {
    process.once('exit', lockDirectory(directory.path));
    return { ...host, ...makeGateFolders(directory.path), options, directory, tools, registry: runRegistry(directory) };
  });
}

async function buildBoth(
  plan: PlanOfVersions,
  { manifest, scenario, home }: LoadedScenario,
  context: GateContext,
): Promise<Pick<Comparison, 'built' | 'checkouts'>> {
  const { repository, base, head, changed } = plan;
  const { systems } = context;
  const from = Date.now();
  const baseBuild = 'tree' in base ? await build('base', base, plan, context) : undefined;
  const headBuild = await build('head', head, plan, context);
  const inRepository = (path: string) => join(repository.prefix, relative(home, path));
  const own = [...describingFiles(systems, manifest), ...filesOf(scriptFile(home, scenario.load))].map(inRepository);
  return {
    built: { base: baseBuild?.systems, head: headBuild.systems },
    checkouts: {
      worktree: realpathSync(repository.root),
      folder: context.checkouts,
      trees: { base: treeOf('base', repository, context), head: treeOf('head', repository, context) },
      changed,
      ofGate: changed?.filter((file) => own.some((path) => contains(path, file))),
      manifest: systems.manifestFile && inRepository(systems.manifestFile),
      borrowed: baseBuild?.borrowed ?? [],
      building: { from, to: Date.now() },
    },
  };
}

async function measure(
  plan: GatePlan,
  scenarios: readonly LoadedScenario[],
  context: GateContext,
): Promise<SystemResult[]> {
  const { signal, options, systems } = context;
  try {
    const sides =
      plan.repository === undefined
        ? { built: { base: systems, head: systems }, values: { base: plan.base.values, head: plan.head.values } }
        : await buildBoth(plan, scenarios[0]!, context);
    const compareOne = (loaded: LoadedScenario) => {
      const stored = 'systems' in plan.base ? plan.base.systems.get(loaded.scenario.system) : undefined;
      return compare({ loaded, ...sides, stored }, context);
    };
    const isLast = (each: SystemResult) =>
      options.failFast && (each.result === 'error' || (each.result === 'fail' && !isExpected(each, plan)));
    const results = await inTurn(scenarios, signal, compareOne, isLast);
    const leftOut = (system: string) =>
      signal.aborted
        ? interrupted(system, signal)
        : unmeasured(system, 'skipped', `--fail-fast stopped the gate after ${results.at(-1)!.system}`);
    return scenarios.map(({ scenario }, index) => results[index] ?? leftOut(scenario.system));
  } catch (error) {
    if (!hasCode(error, 'USAGE', 'GATE_FAILED')) throw error;
    return scenarios.map(({ scenario }) => unmeasured(scenario.system, 'error', error.message));
  }
}

/** Writes the record and the reports. A result of the main branch also goes to the history and to `--remote-write`. */
async function store(
  { record, directory }: Omit<GateResult, 'result'>,
  { repository, head }: GatePlan,
  options: GateOptions,
  { workingDirectory, directories, say, signal }: GateHost,
): Promise<ResultDocument> {
  withDiskFullError(directory.path, () => {
    keepSecretDigests(directory.path);
    writeFileSync(join(directory.path, GATE_FILE), `${JSON.stringify(record, null, 2)}\n`);
  });
  const historyFile = resolve(workingDirectory, options.history ?? join(directories.data.own, GATES, 'history.ndjson'));
  const isMain = !signal.aborted && repository !== undefined && (await repository.isMain(head));
  const warn = (what: string) => (error: unknown) => say('warning', `${what}: ${messageOf(error)}`);
  // A commit that git does not know counts as part of the base: it was rewritten, or is beyond a shallow clone.
  const isInBase = async (commit: string) =>
    ((await repository!.commonCommit(commit, record.sides.base.commit)) ?? commit) === commit;
  if (isMain) await addToHistory(historyFile, record, isInBase).catch(warn('the history was not written'));
  let history: HistoryEntry[] = [];
  tidy(`read ${historyFile}`, () => {
    history = readHistory(historyFile);
  });
  const result = gateResult(record, history, (Date.now() - record.startedAt) / 1000);
  await writeResult(directory.path, result).catch(warn('the reports were not written'));
  if (!isMain || options.remoteWrite === undefined) return result;
  const series = record.systems.filter(isUndisturbed).flatMap((each) => toSeries(each, Date.now(), history));
  await sendSeries(options.remoteWrite, series).catch(warn('the results were not sent'));
  return result;
}

function recorded(side: GatePlan['base']): GateRecord['sides'][Side] {
  if (!('tree' in side)) return { name: mask(side.name) };
  const { submodules: _, ...version } = side;
  return version;
}
