/** Finds the drills of alerts, runs them, and stores the last one of each in `.gameday/drills.json`, for `explain`. */

import { mkdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import type { DataDirectory } from '../files/data_directory.ts';
import { tidy } from '../files/housekeeping.ts';
import { replaceFile } from '../files/replace_file.ts';
import { type Alerts, readAlerts } from '../inputs/alerts.ts';
import { readRules } from '../inputs/rules/catalogue.ts';
import { GamedayError } from '../model/error.ts';
import type { RunRecord } from '../model/record.ts';
import { expectedRunMs } from '../model/scenario.ts';
import { type Routes, readRoutes } from '../programs/alertmanager/routes.ts';
import { commandRules, conductEach, type Engine, type RunPlan } from '../run/index.ts';
import { DrillHomes, type HomeScenario } from './homes.ts';
import { type DrillOutcome, describeCause, describeFault, drillOutcome, falseAlarm } from './outcome.ts';
import { withPaging } from './paged.ts';
import { healthyBeside, planDrills } from './plan.ts';
import { DrilledRunbooks } from './runbook/drilled.ts';
import { type RunbookResult, withRunbook } from './runbook/result.ts';

interface LedgerDocument {
  readonly version: 1;
  readonly drills: Readonly<Record<string, DrillOutcome>>;
}

export interface DrillChoice {
  /** The names of the alerts. If it is empty, all alerts are chosen whose drills are in the home. */
  readonly alerts: readonly string[];
  /** Narrows all alerts to those that are drilled on this system. */
  readonly system?: string;
  /** Whether all alerts include those that are drilled on `lines`. */
  readonly withLines: boolean;
}

export interface DrillOptions {
  /** Whether a run without a fault must show that the alerts are silent. */
  readonly healthy: boolean;
  /** Whether the marked commands and queries of the runbooks are run. */
  readonly runbook: boolean;
  /** Whether to stop at the first alert that fails its drill or fires without a fault. */
  readonly failFast?: boolean;
  /** The path of an Alertmanager configuration through which the alerts are sent. */
  readonly routesFile?: string;
  /** Is called before the first run, when all scenarios have been checked. */
  onPlan(runs: readonly ExpectedRun[]): void;
}

export interface ExpectedRun {
  readonly scenario: string;
  readonly expectedMs: number;
  /** What happens in the run, and which alerts must fire. */
  readonly description: string;
}

export interface DrillResults {
  readonly outcomes: readonly DrillOutcome[];
  readonly runs: readonly RunRecord[];
  /** The number of planned runs that an interruption or `failFast` has left out. */
  readonly skipped: number;
}

/** A scenario, and the chosen alerts that must fire in it. A healthy run has none. */
interface Drill extends HomeScenario {
  readonly alerts: readonly string[];
}

interface FinishedRun {
  readonly name: string;
  readonly record: RunRecord;
  /** The results of the runbooks, by alert. */
  readonly runbooks: ReadonlyMap<string, RunbookResult>;
}

export class Drills {
  readonly #engine: Engine;
  readonly #homes: DrillHomes;
  readonly #alerts: Alerts;
  readonly #drills: readonly Drill[];

  private constructor(engine: Engine, homes: DrillHomes, alerts: Alerts, drills: readonly Drill[]) {
    this.#engine = engine;
    this.#homes = homes;
    this.#alerts = alerts;
    this.#drills = drills;
  }

  /** Reads and checks the scenarios of the chosen alerts. Throws USAGE for an alert that is unknown or has no drill. */
  static async find(engine: Engine, choice: DrillChoice): Promise<Drills> {
    const homes = new DrillHomes(engine);
    const alerts = await drillableAlerts(engine, homes, choice);
    const drills: Drill[] = [];
    // The scenarios are read in turn, so that mistakes are reported in the order of the rules.
    for (const planned of planDrills(alerts, choice.alerts))
      drills.push({ ...(await homes.load(planned.scenario)), alerts: planned.alerts });
    const { system } = choice;
    const chosen = drills.filter(({ loaded }) => system === undefined || loaded.scenario.system === system);
    return new Drills(engine, homes, alerts, chosen);
  }

  /** Lists each alert with its scenario, and the fault that makes it fire. */
  list(): Pick<DrillOutcome, 'alert' | 'scenario' | 'fault'>[] {
    return this.#drills.flatMap(({ name, alerts, loaded: { scenario } }) =>
      alerts.map((alert) => {
        const during = scenario.criteria.find((each) => each.alert === alert)?.during;
        return { alert, scenario: name, fault: describeCause(during, scenario) };
      }),
    );
  }

  /** Runs the healthy scenarios and then the drills, and stores the outcomes for `explain`. */
  async run(options: DrillOptions): Promise<DrillResults> {
    const engine = this.#engine;
    const all = [...(options.healthy ? await this.#healthyRuns() : []), ...this.#drills];
    const routes = options.routesFile === undefined ? undefined : readRoutes(options.routesFile);
    const plans = await this.#plan(all);
    options.onPlan(all.map(expectedRun));
    const finished = await conductEach(
      engine,
      plans,
      { routes },
      (plan) => this.#runOne(all[plans.indexOf(plan)]!, plan, options, routes),
      ({ record }, soFar) =>
        options.failFast &&
        ((record.error ?? record.cutShort) !== undefined ||
          this.#judge(soFar, options).some(({ result }) => result === 'fail')),
    );
    const outcomes = this.#judge(finished, options);
    new DrillLedger(engine.directories.data.own).record(outcomes);
    return { outcomes, runs: finished.map(({ record }) => record), skipped: all.length - finished.length };
  }

  #judge(finished: readonly FinishedRun[], { healthy: runsHealthy }: DrillOptions): DrillOutcome[] {
    const byName = new Map(finished.map((run) => [run.name, run]));
    return this.#drills.flatMap((drill) => {
      const healthy = runsHealthy ? byName.get(this.#homes.healthyFor(drill)) : undefined;
      return judgeDrill(drill, byName.get(drill.name), healthy?.record);
    });
  }

  async #healthyRuns(): Promise<Drill[]> {
    const runs = new Map<string, Drill>();
    for (const drill of this.#drills) {
      const name = this.#homes.healthyFor(drill);
      if (runs.has(name)) continue;
      const run = await this.#homes.load(name);
      const isFaulty = run.loaded.scenario.faults.length > 0 || this.#drills.some((each) => each.name === name);
      if (name !== healthyBeside(drill.name) && isFaulty)
        throw new GamedayError(
          'USAGE',
          `the drill ${drill.name} needs a run without a fault to compare with: write the scenario ${healthyBeside(drill.name)}, or skip that run with --no-healthy`,
        );
      runs.set(name, { ...run, alerts: [] });
    }
    return [...runs.values()];
  }

  async #plan(drills: readonly Drill[]): Promise<RunPlan[]> {
    for (const { loaded } of drills) {
      const refusal = await this.#engine.refusal(loaded);
      if (refusal !== undefined) throw new GamedayError('USAGE', refusal);
    }
    const plans: RunPlan[] = [];
    for (const { loaded } of drills) plans.push(await this.#engine.plan(loaded));
    return plans;
  }

  async #runOne(
    { name, home, alerts }: Drill,
    plan: RunPlan,
    { runbook, failFast }: DrillOptions,
    routes: Routes | undefined,
  ): Promise<FinishedRun> {
    const runbooks = new DrilledRunbooks(plan, runbook ? alerts : [], this.#alerts);
    // Other alerts do not count in a drill, so only the chosen ones end a healthy run early.
    const silent = this.#drills.flatMap((drill) => (this.#homes.healthyFor(drill) === name ? drill.alerts : []));
    const request = { home, routes, failFast: failFast && silent, hasOverview: true };
    const stored = await this.#engine.run(runbooks.plan(), request);
    const { record } = stored;
    // All other runs would end the same way.
    if (record.error?.code === 'ROUTES_INVALID') throw new GamedayError('USAGE', record.error.message);
    // An early heal changes what the steps of a runbook show.
    const { signal } = this.#engine.signals;
    return { name, record, runbooks: record.cutShort ? new Map() : await runbooks.results(stored, signal) };
  }
}

/** Returns all alerts if some were named, and otherwise those whose drills are in this home. A shared alert may be drilled elsewhere. */
async function drillableAlerts(engine: Engine, homes: DrillHomes, choice: DrillChoice): Promise<Alerts> {
  const alerts = await readAlerts(engine);
  for (const name of choice.alerts.filter((each) => !alerts.has(each))) await refuseAlertOfCommand(engine.root, name);
  if (choice.alerts.length > 0) return alerts;
  const here = homes.names(choice);
  return new Map([...alerts].filter(([, rules]) => rules.some(({ annotations }) => here.has(annotations.drill ?? ''))));
}

/** Throws USAGE for an alert that judges the figures of a command, such as `gate`. */
async function refuseAlertOfCommand(root: string, name: string): Promise<void> {
  for (const [command, file] of Object.entries(await commandRules(root))) {
    if (!(await readRules(root, [file])).alerts.has(name)) continue;
    throw new GamedayError(
      'USAGE',
      `${name} judges the results of \`gameday ${command}\`, so no scenario can make it fire: \`gameday explain ${name}\` shows its rule and runbook`,
    );
  }
}

function expectedRun({ name, alerts, loaded: { scenario } }: Drill): ExpectedRun {
  const cause = scenario.faults.map(describeFault).join(', ') || describeCause(undefined, scenario);
  const description = alerts.length === 0 ? 'no fault: every alert must stay silent' : `${cause}: ${alerts.join(', ')}`;
  return { scenario: name, expectedMs: expectedRunMs(scenario), description };
}

/** Returns the outcome of each alert of the drill. Before its run, only an alert that has fired without a fault has one. */
function judgeDrill({ name, alerts }: Drill, run?: FinishedRun, healthy?: RunRecord): DrillOutcome[] {
  if (run === undefined) return alerts.flatMap((alert) => (healthy && falseAlarm(alert, name, healthy)) ?? []);
  const { record, runbooks } = run;
  return alerts.map((alert) => {
    const outcome = drillOutcome(alert, name, record, healthy);
    return withRunbook(withPaging(outcome, record.paging, record.verdict?.criteria ?? []), runbooks.get(alert));
  });
}

/** Stores the last drill of each alert in `.gameday/drills.json`, for `explain`. */
export class DrillLedger {
  readonly #file: string;

  /** @param base the absolute path of `.gameday` */
  constructor(base: string) {
    this.#file = join(base, 'drills.json');
  }

  /**
   * Returns undefined if the alert was never drilled here. An unreadable file counts as empty, since drills can be run
   * again.
   */
  last(alert: string): DrillOutcome | undefined {
    return this.#read().drills[alert];
  }

  /** Stores the outcomes, replacing earlier ones of the same alerts. */
  record(outcomes: readonly DrillOutcome[]): void {
    const drills = { ...this.#read().drills, ...Object.fromEntries(outcomes.map((each) => [each.alert, each])) };
    tidy(`write ${this.#file}`, () => {
      mkdirSync(dirname(this.#file), { recursive: true });
      replaceFile(this.#file, `${JSON.stringify({ version: 1, drills } satisfies LedgerDocument, null, 2)}\n`);
    });
  }

  #read(): LedgerDocument {
    const document = jsonOrUndefined<LedgerDocument>(this.#file);
    return document?.version === 1 ? document : { version: 1, drills: {} };
  }
}

/** Returns the last drill of an alert. It also looks in the folder in which earlier versions kept their data. */
export function lastDrill({ own, earlier }: DataDirectory, alert: string): DrillOutcome | undefined {
  return new DrillLedger(own).last(alert) ?? new DrillLedger(earlier).last(alert);
}
