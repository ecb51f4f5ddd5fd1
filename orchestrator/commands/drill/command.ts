/** `drill`: shows that alerts fire under their faults, stay silent in a healthy run, and have runbooks that are true. */

import { join, resolve } from 'node:path';
import { counted } from '../../../basics/counted.ts';
import type { BackendFlagValues } from '../../backends/index.ts';
import { type DrillResults, Drills, type ExpectedRun } from '../../drill/index.ts';
import { formatDuration } from '../../model/duration.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { columns, headedColumns } from '../../print/columns.ts';
import { present } from '../../print/document.ts';
import { readResult } from '../../report/index.ts';
import { scenarioOfChild } from '../../run/index.ts';
import { chooseBackend } from '../cli/backend_choice.ts';
import { type Context, note, print, printJson, programName } from '../cli/context.ts';
import { exitCodeOfRun, worstExitCode } from '../cli/exit_code.ts';
import type { SetFlags } from '../cli/flags.ts';
import { overviewSteps, printResult } from '../cli/result.ts';
import type { SystemFlags } from '../cli/system_choice.ts';
import { createEngine } from '../run/engine.ts';
import { drillResult } from './result.ts';

export interface DrillFlags extends SystemFlags, SetFlags, BackendFlagValues {
  readonly all: boolean;
  readonly list: boolean;
  readonly json: boolean;
  /** False with `--no-healthy`, which skips the run without a fault. */
  readonly healthy: boolean;
  /** False with `--no-runbook`. */
  readonly runbook: boolean;
  readonly page: boolean;
  readonly failFast?: boolean;
  /** An Alertmanager configuration to use instead of Gameday's. */
  readonly routes?: string;
  readonly seed?: number;
  readonly keep: boolean;
}

export async function drillCommand(command: Context, names: readonly string[], flags: DrillFlags): Promise<ExitCode> {
  if (names.length === 0 && !flags.all && !flags.list)
    throw new GamedayError('USAGE', `name alerts, or pass --all: \`${programName(command)} drill --list\` shows them`);
  if (names.length > 0 && flags.all) throw new GamedayError('USAGE', 'pass either alert names or --all');
  const { context, choice } = await chooseBackend(command, flags, { alerts: names });
  const { systems, root } = context;
  const { set, seed, keep } = flags;
  const needs = { realNodes: 'drills', paging: flags.page ? '--page' : undefined };
  const drills = await Drills.find(createEngine(context, choice, { ci: true, set, seed, keep }, needs), {
    alerts: names,
    // A manifest's file brings a home of its own, while a name chooses among the systems of one home.
    system: systems.names().length > 1 && names.length === 0 ? flags.system : undefined,
    // `lines` drills alerts of Gameday's own home, and has no image.
    withLines: systems.home === root && (flags.backend ?? 'processes') === 'processes',
  });
  if (flags.list) return list(context, drills, flags);
  if (drills.list().length === 0) {
    note(context, "no alert has a drill here, so nothing is proven: name a scenario in the rule's `drill` annotation");
    return EXIT.inconclusive;
  }
  const routes = flags.routes ?? join(context.root, 'alerts/alertmanager.yml');
  const results = await drills.run({
    ...flags,
    routesFile: flags.page ? resolve(context.workingDirectory, routes) : undefined,
    onPlan: (runs) => showPlan(context, runs),
  });
  return conclude(context, results, flags);
}

function list(context: Context, drills: Drills, flags: DrillFlags): ExitCode {
  const rows = drills.list();
  if (flags.json) printJson(context, { drills: rows });
  else {
    const cells = rows.map(({ alert, scenario, fault }) => [alert, scenario, fault]);
    print(context, headedColumns([['alert', 'drill', 'fault'], ...cells], context.terminal.outColors));
  }
  return EXIT.pass;
}

function showPlan(context: Context, runs: readonly ExpectedRun[]): void {
  // In namespaces, the parent process has already shown the plan.
  if (scenarioOfChild() !== undefined) return;
  const rows = runs.map(({ scenario, expectedMs, description }) => [scenario, formatDuration(expectedMs), description]);
  const totalMs = runs.reduce((sum, { expectedMs }) => sum + expectedMs, 0);
  note(context, `${columns(rows)}\n${counted(runs.length, 'run')}, about ${formatDuration(totalMs)} in total\n`);
}

/** The exit code depends on the chosen alerts and on runs that reached no verdict, not on the scenarios' other criteria. */
async function conclude(context: Context, drilled: DrillResults, flags: DrillFlags): Promise<ExitCode> {
  const { outcomes, runs, skipped } = drilled;
  const broken = runs.filter(({ error, interrupted }) => error !== undefined || interrupted !== undefined);
  const codes = [...outcomes.map(({ result }) => EXIT[result]), ...broken.map((each) => exitCodeOfRun(each, false))];
  if (skipped > 0) codes.push(EXIT.inconclusive);
  const exitCode = worstExitCode(codes, context.signals.signal);
  const directories = runs.map(({ id }) => join(context.directories.base, 'runs', id));
  const cause = context.signals.signal.aborted ? 'interrupted' : '--fail-fast';
  const result = drillResult(drilled, present(directories.map((path) => readResult(path))), cause);
  printResult(context, { ...result, steps: await overviewSteps(context, result) }, flags);
  if (flags.json) printJson(context, { exitCode, drills: outcomes, directories });
  return exitCode;
}
