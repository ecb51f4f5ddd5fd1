/** Loads a scenario file, and returns the checked scenario or reports every mistake in it. */

import { isAbsolute, join } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';
import { nearest, suggestion } from '../../../basics/suggestion.ts';
import { ANYWHERE } from '../../model/capabilities.ts';
import { givenNodes } from '../../model/containers.ts';
import { hasCode, problemsError } from '../../model/error.ts';
import { defaultNodes, membersOf } from '../../model/groups.ts';
import { readNamedTarget } from '../../model/named_targets.ts';
import { NODE_ALERT, withOthers } from '../../model/other_alerts.ts';
import { parameterValues, withValues } from '../../model/parameters.ts';
import { formatProblem, type Problem } from '../../model/problems.ts';
import { type AlertNotJudged, type LoadPlan, objectiveMetricName, type Scenario } from '../../model/scenario.ts';
import { ownTargets } from '../../model/targets.ts';
import { checkPromises } from '../manifest/claims.ts';
import { forWorkloads } from '../manifest/connected.ts';
import { hasOwnNodeAlert } from '../manifest/systems.ts';
import { learnScenario } from '../secrets/system.ts';
import { asksForCapacity, capacitySource, objectivesOf, withCapacity } from './capacity.ts';
import { checkScenario } from './check.ts';
import type { AlertShape } from './check_input.ts';
import { scriptThatCannotFollow } from './check_membership.ts';
import { type Locator, type ParsedDocument, parseScenario, type ScenarioSource } from './document.ts';
import { withFaultObjectives } from './fault_objectives.ts';
import { neverJudged } from './limits.ts';
import { resolveScenario, type ScenarioOptions } from './resolve.ts';
import type { ScriptLoad } from './script_load.ts';
import { toVersion2 } from './version1.ts';
import { neverCounted, withWorkloadCheckers } from './workload.ts';
import { readYamlText } from './yaml_text.ts';

const OBJECTIVE = /^gameday_objective_(\w+?)_(seconds|ratio|per_second)$/;

/** The dependencies of the loader. */
export interface ScenarioSurroundings {
  /** The absolute path of the systems' home. Paths of scenario files are relative to it. */
  readonly home: string;
  systemNames(): readonly string[];
  manifest(system: string): Promise<SystemManifest>;
  /** Alerting rules of the system and the shared ones. */
  alerts(manifest: SystemManifest): Promise<readonly AlertShape[]>;
  loadScripts(manifest: SystemManifest): readonly string[];
  /** Completes the plan from its script, and finds the script's problems. */
  readScript?(manifest: SystemManifest, load: LoadPlan, options: ScenarioOptions, at: Locator): Promise<ScriptLoad>;
  readonly evaluationIntervalMs: number;
}

export interface LoadedScenario {
  readonly scenario: Scenario;
  readonly manifest: SystemManifest;
  /** The absolute path of the system's home. */
  readonly home: string;
  /** The scenario's path as it was given: relative to the home if the file is inside it. */
  readonly file: string;
  readonly warnings: readonly Problem[];
}

export class ScenarioLoader {
  readonly #surroundings: ScenarioSurroundings;
  /** For each list of rule files, whether they have `NODE_ALERT`. */
  readonly #haveNodeAlert = new WeakMap<readonly string[], boolean>();

  constructor(surroundings: ScenarioSurroundings) {
    this.#surroundings = surroundings;
  }

  /** Throws `SCENARIO_INVALID` with every problem when one of them is an error. */
  async load(file: string, options: ScenarioOptions): Promise<LoadedScenario> {
    return this.check(this.#parse(file), file, options);
  }

  #parse(file: string): ParsedDocument {
    const refusal = (line: number, message: string) =>
      problemsError('SCENARIO_INVALID', [{ severity: 'error', file, line, column: 1, message }]);
    try {
      return parseScenario(readYamlText(isAbsolute(file) ? file : join(this.#surroundings.home, file)), file);
    } catch (error) {
      if (hasCode(error, 'ENCODING_UNKNOWN', 'INPUT_TOO_LARGE')) throw refusal(error.details.line!, error.message);
      throw refusal(1, `cannot be read: ${(error as Error).message}`);
    }
  }

  async check(
    { problems, readings, at }: ParsedDocument,
    file: string,
    options: ScenarioOptions,
  ): Promise<LoadedScenario> {
    const systems = this.#surroundings.systemNames();
    const isUnknown = ({ system }: ScenarioSource) => !systems.includes(system);
    // If `system` is missing, each reading has a different placeholder for it.
    const [named, ...others] = new Set(readings.map(({ system }) => system));
    const unknown = readings.every(isUnknown) && others.length === 0 ? named : undefined;
    const meant = unknown === undefined ? systems : [nearest(unknown, systems) ?? systems].flat();
    // Check every reading of an invalid file, and report only the problems that all of them have.
    const checked = await Promise.all(
      readings.flatMap((source) =>
        (isUnknown(source) ? meant : [source.system]).map((system) =>
          this.#checked({ ...source, system }, at, options),
        ),
      ),
    );
    const found = [...problems, ...commonProblems(checked.map((each) => each.problems))];
    if (unknown !== undefined) {
      const message = `unknown system "${unknown}": expected ${systems.join(', ')}${suggestion(unknown, systems)}`;
      found.push(at.problem(['system'], message));
    }
    found.sort((a, b) => a.line - b.line || a.column - b.column);
    const [only] = checked;
    if (only === undefined || found.some(({ severity }) => severity === 'error'))
      throw problemsError('SCENARIO_INVALID', found);
    return { scenario: only.scenario, manifest: only.manifest, home: this.#surroundings.home, file, warnings: found };
  }

  async #checked(reading: ScenarioSource, at: Locator, options: ScenarioOptions): Promise<Checked> {
    const { source: given, problems: ofVersion } = toVersion2(reading, at);
    const objectives = objectivesOf(given, options.ci);
    const seeksCapacity = options.capacity === true || (options.capacity && asksForCapacity(given, objectives));
    const source = seeksCapacity ? capacitySource(given, objectives) : given;
    const declared = await this.#surroundings.manifest(source.system);
    const written = await withValues(declared, { ...source.parameters, ...options.set });
    const { workload } = source.load;
    const manifest = withWorkloadCheckers(workload === undefined ? written : forWorkloads(written), workload);
    const alerts = new Map((await this.#surroundings.alerts(written)).map((alert) => [alert.name, alert]));
    const hostNodes = manifest.hosting?.default;
    const addresses = givenNodes(manifest);
    const resolved = resolveScenario(source, options, {
      nodes: addresses === undefined ? defaultNodes(manifest, source.groups) : addresses * (hostNodes ?? 1),
      hostNodes,
      parameters: parameterValues(manifest, options.set, source.parameters),
      ownTargets: ownTargets(manifest),
      membersOf: (size) => membersOf(manifest, size),
      readTarget: (target, members) => readNamedTarget(target, manifest, members),
    });
    learnScenario(resolved, manifest, this.#surroundings.home);
    await checkPromises(manifest, resolved.parameters);
    const script = await this.#surroundings.readScript?.(manifest, resolved.load, options, at);
    const read = { ...resolved, load: script?.load ?? resolved.load };
    const scenario = seeksCapacity ? withCapacity(read, objectives) : read;
    const namesNodeAlert = [...scenario.criteria, ...(scenario.notJudged ?? [])].some(
      ({ alert }) => alert === NODE_ALERT,
    );
    const isInFiles = (files: readonly string[]) => hasOwnNodeAlert(this.#surroundings.home, files);
    if (!namesNodeAlert && !this.#haveNodeAlert.getOrInsertComputed(manifest.files.rules, isInFiles))
      alerts.delete(NODE_ALERT);
    const problems = checkScenario({
      source,
      scenario,
      at,
      manifest,
      place: options.placeOf?.({ manifest, scenario }) ?? ANYWHERE,
      alerts,
      evaluationIntervalMs: this.#surroundings.evaluationIntervalMs,
      loadScripts: this.#surroundings.loadScripts(manifest),
      processesMax: options.processesMax,
    });
    problems.push(
      ...ofVersion,
      ...(script?.problems ?? []),
      ...scriptThatCannotFollow(this.#surroundings.home, { scenario, manifest, at }),
    );
    const load: LoadPlan =
      manifest.checkers?.model === 'replicated' ? { ...scenario.load, readsMayLag: true } : scenario.load;
    const asked = withOthers(withFaultObjectives({ ...scenario, load }, alerts), alerts.keys());
    return { scenario: withInapplicable(asked, alerts.values(), manifest), manifest, problems };
  }
}

type Checked = Pick<LoadedScenario, 'scenario' | 'manifest'> & { readonly problems: readonly Problem[] };

function commonProblems([first = [], ...others]: readonly (readonly Problem[])[]): Problem[] {
  const texts = others.map((problems) => new Set(problems.map(formatProblem)));
  return first.filter((problem) => texts.every((known) => known.has(formatProblem(problem))));
}

// Finds the shared alerts that cannot apply to a scenario, so that they do not hide those that a run failed to judge.

/**
 * Adds the inapplicable alerts to the scenario. The system's own alerts never count as such, because one that cannot be
 * judged is a blind spot.
 */
function withInapplicable(scenario: Scenario, alerts: Iterable<AlertShape>, manifest: SystemManifest): Scenario {
  const inapplicable = [...alerts].flatMap(({ name, isOwn, metrics }): AlertNotJudged[] => {
    const reason =
      neverJudged(metrics, manifest) ?? neverCounted(metrics, scenario.load) ?? unstated(metrics, scenario);
    return isOwn || reason === undefined ? [] : [{ alert: name, reason }];
  });
  return scenario.others === undefined || inapplicable.length === 0 ? scenario : { ...scenario, inapplicable };
}

function unstated(metrics: readonly string[], { objectives }: Scenario): string | undefined {
  const stated = Object.entries(objectives).map(([name, objective]) => objectiveMetricName(name, objective));
  const [name] = metrics
    .filter((metric) => !stated.includes(metric))
    .flatMap((metric) => OBJECTIVE.exec(metric)?.[1] ?? []);
  return name && `the scenario has no objective \`${name}\``;
}
