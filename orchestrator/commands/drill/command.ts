/** `drill`: shows that alerts fire under their faults, stay silent in a healthy run, and have runbooks that are true. */

import { join, resolve } from 'node:path';
import type { BackendChoice, BackendFlagValues } from '../../backends/choice.ts';
import { DrillHomes, type HomeScenario } from '../../drill/homes.ts';
import { DrillLedger } from '../../drill/ledger.ts';
import { causeOf, type DrillOutcome, describeFault, drillOutcome } from '../../drill/outcome.ts';
import { withPaging } from '../../drill/paged.ts';
import { type Drill, expectedMs, healthyBeside, planDrills } from '../../drill/plan.ts';
import { DrilledRunbooks } from '../../drill/runbook/drilled.ts';
import { type RunbookResult, withRunbook } from '../../drill/runbook/result.ts';
import { readAlerts } from '../../inputs/alerts.ts';
import { readRules } from '../../inputs/rules/catalogue.ts';
import type { RuleSet } from '../../inputs/rules/rule_set.ts';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { setWords } from '../../model/parameters.ts';
import type { RunRecord } from '../../model/record.ts';
import { type Routes, readRoutes } from '../../programs/alertmanager/routes.ts';
import type { PlannedRun } from '../../run/conductor.ts';
import { COMMAND_RULES } from '../../run/prometheus/command_rules.ts';
import { chooseBackend } from '../cli/backend_choice.ts';
import { type Context, note, print, printJson, programName } from '../cli/context.ts';
import { exitCodeOfRun, worstExitCode } from '../cli/exit_code.ts';
import type { SetFlags } from '../cli/flags.ts';
import type { SystemFlags } from '../cli/system_choice.ts';
import { columns } from '../cli/terminal.ts';
import { runOne } from '../run/command.ts';
import { conductEach } from '../run/enclosure/each_run.ts';
import { enclosedScenario } from '../run/enclosure/inside.ts';
import { drillTable } from './table.ts';

export interface DrillFlags extends SystemFlags, SetFlags, BackendFlagValues {
  readonly all: boolean;
  readonly list: boolean;
  readonly json: boolean;
  /** False with `--no-healthy`, which skips the run without a fault. */
  readonly healthy: boolean;
  /** False with `--no-runbook`. */
  readonly runbook: boolean;
  readonly page: boolean;
  /** An Alertmanager configuration to use instead of Gameday's. */
  readonly routes?: string;
  readonly seed?: number;
  readonly keep: boolean;
}

/** A drill with its scenario read and checked. */
type LoadedDrill = Drill & HomeScenario;

export async function drillCommand(command: Context, names: readonly string[], flags: DrillFlags): Promise<ExitCode> {
  if (names.length === 0 && !flags.all && !flags.list)
    throw new GamedayError('USAGE', `name alerts, or give --all: \`${programName(command)} drill --list\` shows them`);
  if (names.length > 0 && flags.all) throw new GamedayError('USAGE', 'give either names of alerts or --all');
  const { context, choice } = await chooseBackend(command, flags, { alerts: names });
  const homes = new DrillHomes(context, choice, flags);
  const rules = await drilledRules(context, homes, names, flags);
  const loaded = await loadDrills(homes, planDrills(rules, names));
  // A manifest's file brings a home of its own; a name chooses among the systems of one home.
  const isChosen = ({ scenario }: LoadedScenario) =>
    names.length > 0 ||
    context.systems.manifestFile !== undefined ||
    scenario.system === (flags.system ?? scenario.system);
  const drills = loaded.filter((drill) => isChosen(drill.loaded));
  if (flags.list) return list(context, drills, flags);
  if (drills.length === 0) {
    note(context, 'no alert has a drill here, so nothing is proven: name one in the annotation `drill` of its rule');
    return EXIT.inconclusive;
  }
  const healthy = flags.healthy ? await loadHealthy(homes, drills) : [];
  const routes = flags.page ? routesOf(context, flags) : undefined;
  const scenarios = [...healthy, ...drills];
  const plans = await planAll(choice, scenarios, flags);
  if (enclosedScenario() === undefined) showPlan(context, drills, healthy);
  const named = await conductEach(context, plans, { tools: routes && ['alertmanager'] }, (plan) => {
    const alerts = drills.find((drill) => drill.loaded === plan.loaded)?.alerts ?? [];
    const { context: home } = scenarios.find((each) => each.loaded === plan.loaded)!;
    return runDrill(home, new DrilledRunbooks(plan, flags.runbook ? alerts : [], rules), flags, routes);
  });
  if (typeof named === 'number') return named;
  const finished = new Map(named);
  const outcomes = drills.flatMap(({ scenario, alerts }) => {
    const { record: run, runbooks } = finished.get(scenario) ?? {};
    if (run === undefined) return [];
    const healthyRun = finished.get(healthyBeside(scenario))?.record;
    const criteria = run.verdict?.criteria ?? [];
    return alerts.map((alert) => {
      const outcome = withPaging(drillOutcome(alert, scenario, run, healthyRun), run.paging, criteria);
      return withRunbook(outcome, runbooks?.get(alert));
    });
  });
  new DrillLedger(context.directories.data.own).record(outcomes);
  const runs = [...finished.values()].map(({ record }) => record);
  const exitCode = exitCodeOf(outcomes, runs);
  const directories = runs.map(({ id }) => join(context.directories.base, 'runs', id));
  if (flags.json) printJson(context, { exitCode, drills: outcomes, directories });
  else if (outcomes.length > 0) print(context, `\n${drillTable(outcomes, context.terminal.outColors)}`);
  if (context.signals.signal.aborted && !flags.json) note(context, 'interrupted: not all drills have run');
  return exitCode;
}

function routesOf({ root, workingDirectory }: Context, { routes }: DrillFlags): Routes {
  return readRoutes(resolve(workingDirectory, routes ?? join(root, 'alerts/alertmanager.yml')));
}

/**
 * The rules to choose from: all if alerts were named, otherwise those whose drills are in this home. A shared alert may
 * be drilled elsewhere.
 */
async function drilledRules(
  context: Context,
  homes: DrillHomes,
  names: readonly string[],
  { backend = 'processes' }: DrillFlags,
): Promise<RuleSet['alerts']> {
  const rules = await readAlerts(context);
  for (const name of names.filter((each) => !rules.has(each))) await refuseAlertOfCommand(context, name);
  if (names.length > 0) return rules;
  // `lines` belongs to Gameday's own systems, and has no image.
  const here = homes.names({ withLines: context.systems.manifestFile === undefined && backend === 'processes' });
  return new Map([...rules].filter(([, named]) => named.some(({ annotations }) => here.has(annotations.drill ?? ''))));
}

/** Throws USAGE for an alert of `gate` or `scale`. */
async function refuseAlertOfCommand({ root }: Context, name: string): Promise<void> {
  for (const [command, file] of Object.entries(COMMAND_RULES)) {
    if (!(await readRules(root, [file])).alerts.has(name)) continue;
    throw new GamedayError(
      'USAGE',
      `${name} judges the figures of \`gameday ${command}\`, so no scenario can make it fire: \`gameday explain ${name}\` shows its rule and runbook`,
    );
  }
}

async function loadDrills(homes: DrillHomes, drills: readonly Drill[]): Promise<LoadedDrill[]> {
  // One after the other: mistakes are reported in the order of the rules.
  const found: LoadedDrill[] = [];
  for (const drill of drills) found.push({ ...drill, ...(await homes.load(drill.scenario)) });
  return found;
}

async function loadHealthy(homes: DrillHomes, drills: readonly Drill[]): Promise<HomeScenario[]> {
  const names = [...new Set(drills.map(({ scenario }) => healthyBeside(scenario)))];
  return Promise.all(names.map((name) => homes.load(name)));
}

async function planAll(
  choice: BackendChoice,
  scenarios: readonly HomeScenario[],
  { page, set }: DrillFlags,
): Promise<PlannedRun[]> {
  const needs = { realNodes: 'drills, which need real nodes', paging: page ? '--page' : undefined };
  for (const { context, loaded } of scenarios) {
    const refusal = await choice.refusal(loaded, context.systems, needs);
    if (refusal !== undefined) throw new GamedayError('USAGE', refusal);
  }
  const plans: PlannedRun[] = [];
  for (const { loaded } of scenarios) plans.push(await choice.plan(loaded, ['--ci', ...setWords(set)]));
  return plans;
}

function faultsText({ loaded }: LoadedDrill): string {
  const { faults, load } = loaded.scenario;
  return faults.length === 0 ? `load ${load.workload ?? load.script}` : faults.map(describeFault).join(', ');
}

function list(context: Context, drills: readonly LoadedDrill[], flags: DrillFlags): ExitCode {
  const rows = drills.flatMap((drill) =>
    drill.alerts.map((alert) => {
      const { scenario } = drill.loaded;
      const during = scenario.criteria.find((each) => each.alert === alert)?.during;
      return { alert, scenario: drill.scenario, fault: causeOf(during, scenario) };
    }),
  );
  if (flags.json) printJson(context, { drills: rows });
  else {
    const { outColors } = context.terminal;
    const cells = rows.map(({ alert, scenario, fault }) => [alert, scenario, fault]);
    const paint = (cell: string, _column: number, row: number) => (row === 0 ? outColors.dim(cell) : cell);
    print(context, columns([['alert', 'drill', 'fault'], ...cells], paint));
  }
  return EXIT.pass;
}

function showPlan(context: Context, drills: readonly LoadedDrill[], healthy: readonly HomeScenario[]): void {
  const line = (name: string, { scenario }: LoadedScenario, what: string) => [
    name,
    formatDuration(expectedMs(scenario)),
    what,
  ];
  const rows = [
    ...healthy.map(({ loaded }) => line(nameOf(loaded), loaded, 'no fault: every alert must stay silent')),
    ...drills.map((drill) => line(drill.scenario, drill.loaded, `${faultsText(drill)}: ${drill.alerts.join(', ')}`)),
  ];
  const totalMs = [...healthy, ...drills].reduce((sum, { loaded }) => sum + expectedMs(loaded.scenario), 0);
  note(
    context,
    `${columns(rows)}\n${rows.length} ${rows.length === 1 ? 'run' : 'runs'}, about ${formatDuration(totalMs)} in total\n`,
  );
}

/** A scenario's name as annotations write it, such as `kv/drills/healthy`. */
function nameOf({ file }: LoadedScenario): string {
  return file.replace(/^scenarios[/\\]|\.ya?ml$/g, '').replaceAll('\\', '/');
}

interface FinishedRun {
  readonly record: RunRecord;
  /** By alert. */
  readonly runbooks: ReadonlyMap<string, RunbookResult>;
}

/** Runs one scenario, and returns its name with the result. */
async function runDrill(
  context: Context,
  runbooks: DrilledRunbooks,
  { seed, keep }: DrillFlags,
  routes: Routes | undefined,
): Promise<[string, FinishedRun]> {
  const plan = runbooks.plan();
  const stored = await runOne(context, plan, { keep, seed, routes });
  const { record } = stored;
  // All other runs would end the same way.
  if (record.error?.code === 'ROUTES_INVALID') throw new GamedayError('USAGE', record.error.message);
  return [nameOf(plan.loaded), { record, runbooks: await runbooks.results(stored) }];
}

const EXIT_OF = { pass: EXIT.pass, fail: EXIT.fail, inconclusive: EXIT.inconclusive } as const;

/** The exit code depends on the chosen alerts and on runs that reached no verdict, not on the scenarios' other criteria. */
function exitCodeOf(outcomes: readonly DrillOutcome[], runs: readonly RunRecord[]): ExitCode {
  const broken = runs.filter(({ error, interrupted }) => error !== undefined || interrupted !== undefined);
  return worstExitCode([
    ...outcomes.map(({ result }) => EXIT_OF[result]),
    ...broken.map((record) => exitCodeOfRun(record, false)),
  ]);
}
