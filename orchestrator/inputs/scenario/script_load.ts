/** Completes the plan of a load from its script: where the file is and, without Gameday's k6 library, which executors it has. */

import { join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { obtain } from '../../../tools/obtain.ts';
import { hasCode } from '../../model/error.ts';
import type { Problem } from '../../model/problems.ts';
import type { LoadPlan } from '../../model/scenario.ts';
import { parseRate } from '../../model/units.ts';
import { addressValues, addressVariables } from '../../programs/k6/address_variables.ts';
import { type Executor, parseMs, partsOf } from '../../programs/k6/executors.ts';
import { scriptProblems, usesName } from '../../programs/k6/imports.ts';
import { fittedLoad, GRACEFUL_STOP_MS, inspect, planExecutor } from '../../programs/k6/own_load.ts';
import { lacksSource, SET_SOURCE } from '../../programs/k6/secret_source.ts';
import type { Locator } from './document.ts';
import { findScript } from './folders.ts';
import type { ScenarioOptions } from './resolve.ts';
import { scriptFile } from './script_file.ts';

/** A placeholder for the nodes' address while k6 inspects the script. */
const PLACEHOLDER = 'http://127.0.0.1:9';

export interface ScriptLoad {
  readonly load: LoadPlan;
  readonly problems: readonly Problem[];
}

/** Returns whether the script takes its executors from the scenario, as those with Gameday's library do. */
export function needsRate(script: string): boolean {
  return usesName(script, 'GAMEDAY_LOAD') && usesName(script, 'ratePerSecond');
}

/** Reads the load's script, and completes the plan from it. A missing script is reported by the checks of the scenario. */
export async function readScript(
  home: string,
  manifest: SystemManifest,
  written: LoadPlan,
  options: ScenarioOptions,
  at: Locator,
): Promise<ScriptLoad> {
  const scriptPath = written.workload === undefined ? findScript(home, manifest.files, written.script) : undefined;
  if (scriptPath === undefined) return { load: written, problems: [] };
  const isUsual = !written.script.includes('..') && scriptPath === join('loadtests', written.script);
  const load = isUsual ? written : { ...written, scriptPath };
  const script = scriptFile(home, load);
  const errors = options.withoutLoad ? [] : scriptProblems(home, script);
  if (errors.length > 0) return { load, problems: errors };
  // It is only a warning, since the script may ask for no secret in this run.
  const warning = `${load.script} imports k6/secrets, but has no source. ${SET_SOURCE}`;
  const problems = !options.withoutLoad && lacksSource(script) ? [at.problem(['load'], warning, 'warning')] : [];
  const isAtRate = (load.own ?? load.closed ?? load.clients) === undefined;
  if (load.own === undefined && (!isAtRate || options.withoutLoad || needsRate(script))) return { load, problems };
  const refusal = (message: string) => ({ load, problems: [at.problem(['load'], message)] });
  if (needsRate(script))
    return refusal(`${load.script} takes its load from the scenario: give \`rate\` and \`duration\``);
  try {
    return { load: await withExecutors(home, manifest, load, options), problems };
  } catch (error) {
    if (!hasCode(error, 'LOAD_FAILED')) throw error;
    return refusal(`k6 cannot load ${load.script}: ${error.message}`);
  }
}

async function withExecutors(
  home: string,
  manifest: SystemManifest,
  load: LoadPlan,
  { timeScale, rate, obtainTools = obtain, inspections = new Map() }: ScenarioOptions,
): Promise<LoadPlan> {
  const script = scriptFile(home, load);
  const environment = {
    ...addressValues(addressVariables(script), PLACEHOLDER),
    ...manifest.environment,
    GAMEDAY_LOAD: JSON.stringify({
      targets: [PLACEHOLDER],
      ...(load.own === undefined && { ratePerSecond: load.ratePerSecond, durationSeconds: load.durationMs / 1000 }),
    }),
  };
  const inspection = await inspections.getOrInsertComputed(JSON.stringify([script, environment]), async () => {
    const binary = (await obtainTools(['k6'])).get('k6')!.path;
    return inspect({ binary, script, environment, workingDirectory: home });
  });
  const thresholds = Object.entries(inspection.thresholds ?? {}).flatMap(([metric, all]) =>
    all.map((each) => ({ metric, expression: typeof each === 'string' ? each : each.threshold })),
  );
  const judged = thresholds.length > 0 && { thresholds };
  if (load.own === undefined) {
    const { scenarios, totalDuration } = inspection;
    const parts = partsOf(scenarios);
    const limitMs = Math.max(load.durationMs + GRACEFUL_STOP_MS, parts.once ? parseMs(totalDuration) : 0);
    return { ...load, own: { limitMs, ...parts, ...judged } };
  }
  const fitted = fittedLoad(inspection, load, timeScale, rate === undefined ? undefined : parseRate(rate));
  const own = fitted.own!;
  const executors = Object.entries(own.scenarios ?? inspection.scenarios).map(([name, executor]) =>
    planExecutor(name, executor as Executor, own.limitMs),
  );
  return { ...load, ...fitted, own: { ...own, executors, ...judged } };
}
