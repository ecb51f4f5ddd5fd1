/** `gate`: compares the performance of two versions. */

import { randomBytes } from 'node:crypto';
import { mkdtempSync, realpathSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { basename, join, resolve } from 'node:path';
import { IS_CLONE } from '../../../basics/installation.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { expectedMs } from '../../drill/plan.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { tidy, tidyAway } from '../../files/housekeeping.ts';
import { build } from '../../gate/build.ts';
import { compare, unmeasured, workloadOf } from '../../gate/compare.ts';
import { machineText } from '../../gate/machine.ts';
import { type GatePlan, type PlanFlags, planGate } from '../../gate/plan.ts';
import { addToHistory, type HistoryEntry, readHistory } from '../../gate/regression/history.ts';
import { isUndisturbed } from '../../gate/regression/outcome.ts';
import { PAIRS_MAX, PAIRS_MIN } from '../../gate/regression/sequence.ts';
import { seriesOf } from '../../gate/regression/series.ts';
import { renderMarkdown, rowsOf, verdictText } from '../../gate/report.ts';
import type { Version } from '../../gate/repository.ts';
import { PAIR_MS } from '../../gate/rig.ts';
import { GATES } from '../../gate/stored.ts';
import type { Workplace } from '../../gate/workplace.ts';
import { systemTools } from '../../inputs/manifest/systems.ts';
import { scenarioLoader } from '../../inputs/project.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { GATE_FILE, type GateRecord, type SystemResult } from '../../model/gate.ts';
import { RUN_FILES } from '../../model/record.ts';
import { sendSeries } from '../../programs/prometheus/send.ts';
import { runRegistry } from '../../run/conductor.ts';
import { type RunDirectory, runId } from '../../run/directory.ts';
import { type Context, note, pathWord, print, printJson } from '../cli/context.ts';
import { worstExitCode } from '../cli/exit_code.ts';
import { remoteWriteOf } from '../cli/flags.ts';
import { obtainProgramFolders, obtainTools } from '../cli/obtain_tools.ts';
import { contextOf, type SystemFlags } from '../cli/system_choice.ts';
import { columns, resultPaints } from '../cli/terminal.ts';

export interface GateFlags extends SystemFlags, PlanFlags {
  readonly remoteWrite?: string;
  readonly scenario?: string;
  readonly build?: string;
  readonly pairs?: number;
  readonly history?: string;
  readonly json: boolean;
  readonly inconclusive: 'fail' | 'warn';
}

export async function gateCommand(command: Context, flags: GateFlags): Promise<ExitCode> {
  const remoteWrite = remoteWriteOf(flags);
  const context = await contextOf(command, flags);
  const files = await scenarioFiles(context, flags);
  const plan = await planGate([...files.keys()], flags, context);
  const scenarios = await Promise.all(plan.reached.map((name) => loadScenario(context, files.get(name)!)));
  showPlan(context, plan, scenarios, flags);
  const startedAt = new Date();
  const id = runId('gate', startedAt, randomBytes(2).toString('hex'));
  const directory = { id, path: join(context.directories.base, GATES, id) };
  context.directories.data.make();
  makeFolder(join(directory.path, RUN_FILES.logs));
  const { base, head, expected, skipped, repository } = plan;
  const record: GateRecord = {
    version: 1,
    id,
    startedAt: startedAt.getTime(),
    machine: machineText(),
    expected,
    sides: { base: 'tree' in base ? recorded(base) : { name: base.name }, head: recorded(head) },
    systems: [...skipped, ...(await measure(context, plan, scenarios, directory, flags))],
  };
  writeFileSync(join(directory.path, GATE_FILE), `${JSON.stringify(record, null, 2)}\n`);
  const historyFile = resolve(
    context.workingDirectory,
    flags.history ?? join(context.directories.data.own, GATES, 'history.ndjson'),
  );
  const isMain = await repository.isMain(head);
  const warn = (what: string) => (error: unknown) => say(context, 'warning', `${what}: ${messageOf(error)}`);
  // A commit that git does not know was rewritten, or is beyond a shallow clone.
  const isInBase = async (commit: string) =>
    ((await repository.commonCommit(commit, record.sides.base.commit)) ?? commit) === commit;
  if (isMain) await addToHistory(historyFile, record, isInBase).catch(warn('the history was not written'));
  let history: HistoryEntry[] = [];
  tidy(`read ${historyFile}`, () => {
    history = readHistory(historyFile);
  });
  writeFileSync(join(directory.path, RUN_FILES.reportMarkdown), renderMarkdown(record, history));
  if (remoteWrite && isMain) {
    await sendSeries(
      remoteWrite,
      record.systems.filter(isUndisturbed).flatMap((each) => seriesOf(each, Date.now(), history)),
    ).catch(warn('the results were not sent'));
  }
  return conclude(context, record, directory, flags);
}

function recorded({ submodules: _, ...version }: Version): Version {
  return version;
}

function say(context: Context, what: string, text: string): void {
  note(context, `${context.terminal.errColors.dim(what.padEnd(10))} ${text}`);
}

/** The file of the scenario to measure, by system. */
async function scenarioFiles(
  { systems, catalogue, workingDirectory }: Context,
  flags: GateFlags,
): Promise<Map<string, string>> {
  if (systems.manifestFile === undefined && !IS_CLONE)
    throw new GamedayError(
      'USAGE',
      'there is no system.ts here: run the gate in the folder of your manifest, or give --system',
    );
  if (flags.scenario !== undefined) {
    const entries = catalogue.find([flags.scenario], workingDirectory);
    if (entries.length > 1)
      throw new GamedayError('USAGE', `--scenario ${flags.scenario} names ${entries.length} scenarios: choose one`);
    return new Map(entries.map(({ system, file }) => [system, file]));
  }
  const manifests = await systems.manifests();
  const chosen = manifests.filter(({ name }) => manifests.length === 1 || name === (flags.system ?? name));
  return new Map(
    chosen.map(({ name, defaultScenario }) => {
      const own = catalogue.list().filter((entry) => entry.system === name);
      const gate = own.find((entry) => entry.name === 'gate' || entry.name === `${name}/gate`);
      const smoke = own.find((entry) => /(^|\/)smoke$/.test(entry.name));
      return [name, (gate ?? smoke ?? catalogue.find([defaultScenario], systems.home)[0]!).file];
    }),
  );
}

async function loadScenario({ root, systems }: Context, file: string): Promise<LoadedScenario> {
  const loaded = await scenarioLoader(root, systems).load(file, { ci: true, timeScale: 1 });
  if (loaded.scenario.simulator !== undefined)
    throw new GamedayError('USAGE', `${loaded.scenario.id} runs in the simulator, and the gate measures real nodes`);
  if (loaded.manifest.connect !== undefined)
    throw new GamedayError(
      'USAGE',
      `${loaded.manifest.name} has \`connect\`: the gate would measure the bridge, not the nodes`,
    );
  if (loaded.manifest.start !== undefined) return loaded;
  throw new GamedayError(
    'USAGE',
    `the gate starts both versions itself, so the manifest of ${loaded.manifest.name} needs \`start\``,
  );
}

function showPlan(context: Context, plan: GatePlan, scenarios: readonly LoadedScenario[], { pairs }: GateFlags): void {
  const { base, head, leavesOutChanges, expected, waiverWarning, branchPoint } = plan;
  say(context, 'base', 'tree' in base ? base.name : `${base.name}; without pairs the bounds are wider`);
  say(context, 'head', `${head.name}${leavesOutChanges ? '; uncommitted changes are not measured' : ''}`);
  if (expected !== undefined) say(context, 'expected', `a regression was announced by ${expected}`);
  if (waiverWarning !== undefined) say(context, 'warning', waiverWarning);
  if (branchPoint)
    say(
      context,
      'warning',
      `the base has commits that the head lacks: to judge only your change, use --base ${branchPoint}`,
    );
  const counts = pairs === undefined ? [PAIRS_MIN, PAIRS_MAX] : [pairs];
  for (const loaded of scenarios) {
    const { system } = loaded.scenario;
    const run = 'tree' in base ? undefined : base.systems.get(system)!.run;
    const [unit, eachMs] = 'tree' in base ? ['pairs', PAIR_MS] : ['trials', run ? expectedMs(run.scenario) : PAIR_MS];
    const minutes = counts.map((count) => Math.ceil((count * eachMs) / 60_000)).join(' to ');
    say(
      context,
      'plan',
      `${system}: ${counts.join(' to ')} ${unit} of ${workloadOf(run ?? loaded)}, about ${minutes} min; again if it looks worse`,
    );
  }
}

async function measure(
  context: Context,
  { repository, base, head, changed }: GatePlan,
  scenarios: readonly LoadedScenario[],
  directory: RunDirectory,
  flags: GateFlags,
): Promise<SystemResult[]> {
  if (scenarios.length === 0) return [];
  const { root, signals, systems } = context;
  const tools = await obtainTools(context, [
    'k6',
    'prometheus',
    ...new Set(scenarios.flatMap(({ manifest }) => systemTools(manifest))),
  ]);
  const place: Workplace = {
    root,
    directory,
    tools,
    programFolders: (manifest, parameters) => obtainProgramFolders(context, manifest, parameters),
    signal: signals.signal,
    registry: runRegistry(directory),
    scratch: join(directory.path, 'scratch'),
    checkouts: realpathSync(mkdtempSync(join(tmpdir(), 'gameday-gate-'))),
    directories: context.directories,
    watch: (path) => signals.watch(path),
    say: (what, text) => say(context, what, text),
  };
  signals.watch(directory.path);
  makeFolder(place.scratch);
  // An exit handler, so that the folders are also removed after a second Ctrl-C.
  process.once('exit', () => tidyAway(place.scratch, place.checkouts));
  try {
    const options = { repository, systems, command: flags.build, changed };
    const from = Date.now();
    const ofBase = 'tree' in base ? await build('base', base, options, place) : undefined;
    const ofHead = await build('head', head, options, place);
    const built = { base: ofBase?.systems, head: ofHead.systems };
    const checkouts = {
      worktree: realpathSync(repository.root),
      folder: place.checkouts,
      changed,
      manifest: systems.manifestFile && join(repository.prefix, basename(systems.manifestFile)),
      borrowed: ofBase?.borrowed ?? [],
      building: { from, to: Date.now() },
    };
    const results: SystemResult[] = [];
    for (const loaded of scenarios) {
      const stored = 'tree' in base ? undefined : base.systems.get(loaded.scenario.system);
      results.push(await compare({ loaded, built, checkouts, stored, pairs: flags.pairs }, place));
    }
    return results;
  } catch (error) {
    if (!hasCode(error, 'USAGE', 'GATE_FAILED')) throw error;
    return scenarios.map(({ scenario }) => unmeasured(scenario.system, 'error', error.message));
  }
}

function conclude(context: Context, record: GateRecord, { id, path }: RunDirectory, flags: GateFlags): ExitCode {
  const codes = {
    pass: EXIT.pass,
    skipped: EXIT.pass,
    error: EXIT.couldNotRun,
    fail: record.expected === undefined ? EXIT.fail : EXIT.pass,
    inconclusive: flags.inconclusive === 'warn' ? EXIT.pass : EXIT.inconclusive,
  };
  const exitCode = worstExitCode(record.systems.map(({ result }) => codes[result]));
  if (flags.json) {
    printJson(context, { exitCode, directory: path, record });
    return exitCode;
  }
  const { outColors } = context.terminal;
  const paints = { ...resultPaints(outColors), skipped: outColors.dim, error: outColors.red };
  for (const rows of record.systems.map(rowsOf))
    if (rows.length > 0)
      print(context, `\n${columns(rows, (cell, _, row) => (row === 0 ? outColors.dim(cell) : cell))}`);
  print(context, `\n${record.systems.map((each) => paints[each.result](verdictText(each, record))).join('\n')}`);
  print(context, `\nreport  ${pathWord(context, join(path, RUN_FILES.reportMarkdown))}\nid      ${id}`);
  return exitCode;
}
