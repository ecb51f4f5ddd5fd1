/** `check`: finds mistakes in manifests, rules and scenarios without running anything. */

import { readFileSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { counted } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import type { BackendChoice, BackendFlagValues } from '../backends/index.ts';
import { clusterAlertNotes, monitoringProblems } from '../inputs/kubernetes/monitors/problems.ts';
import { limitsOfSystem, scenarioLoader } from '../inputs/project.ts';
import { HomeRules } from '../inputs/rules/home_rules.ts';
import { type ScenarioCheck, scenarioFinder } from '../inputs/rules/links.ts';
import { ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { LINES_HOME } from '../model/drill.ts';
import { GamedayError, hasCode } from '../model/error.ts';
import { EXIT, type ExitCode } from '../model/exit_code.ts';
import { formatProblem, type Problem } from '../model/problems.ts';
import { chooseBackend } from './cli/backend_choice.ts';
import { type Context, isInside, MANIFEST, note, print, printJson } from './cli/context.ts';
import type { SetFlags } from './cli/flags.ts';
import { withScriptScenarios } from './cli/script_scenarios.ts';
import { manifestHere, type SystemFlags } from './cli/system_choice.ts';

export interface CheckFlags extends SystemFlags, SetFlags, BackendFlagValues {
  readonly json: boolean;
}

/** Checks the manifests, their rules, and the named scenarios (default: all), each in full length and with its `ci` overlay. */
export async function checkCommand(called: Context, named: readonly string[], given: CheckFlags): Promise<ExitCode> {
  const { context: command, words, flags } = await withScriptScenarios(called, named, given);
  if (words.length === 0 && flags.system === undefined && manifestHere(command) === undefined && !isInside(command))
    throw new GamedayError(
      'USAGE',
      `nothing was checked, since there is no ${MANIFEST} here: write one with \`gameday init\`, or name one with --system`,
    );
  const { context, choice } = await chooseBackend(command, flags, { scenarios: words });
  const { catalogue } = context;
  const rules = new HomeRules(context.root, context.systems.home, { despiteMistakes: true });
  const entries = words.length === 0 ? catalogue.list() : catalogue.find(words, context.workingDirectory);
  const loader = scenarioLoader(context.root, context.systems, rules);
  const names = words.length === 0 ? context.systems.names() : [...new Set(entries.map(({ system }) => system))];
  const manifests = await loadManifests(context, names);
  const scripts: Script[] = [];
  const scenarioProblems: Problem[] = [];
  const version1Files = new Set<string>();
  const shared = { timeScale: 1, set: flags.set, capacity: 'if stated', inspections: new Map() } as const;
  for (const { file } of entries) {
    for (const ci of [false, true]) {
      const options = choice.scenarioOptions({ ci, ...shared });
      const problems = await loader.load(file, options).then(
        async (loaded) => {
          scripts.push({ system: loaded.manifest.name, file: scriptFile(loaded.home, loaded.scenario.load) });
          // Version 2 says of all other alerts either what is expected, or why they are not judged.
          if ((loaded.scenario.others ?? loaded.scenario.notJudged) === undefined) version1Files.add(file);
          return [...loaded.warnings, ...(await backendProblems(loaded, choice))];
        },
        (error: unknown) => {
          if (hasCode(error, 'SCENARIO_INVALID')) return error.details.problems!;
          throw error;
        },
      );
      scenarioProblems.push(...problems);
    }
  }
  const checkScenarioName = scenarioFinder(context.systems.home, catalogue);
  const onLines = new ScenarioCatalogue(join(context.root, LINES_HOME));
  // Look on `lines` first: to suggest a name for an unknown scenario, the catalogue reads all of its files.
  const checkDrillName = (name: string) =>
    context.systems.manifestFile === undefined && onLines.has(name) ? undefined : checkScenarioName(name);
  const ruleProblems = (
    await Promise.all(manifests.map((manifest) => rules.problems(manifest, checkDrillName)))
  ).flat();
  const manifestProblems =
    words.length === 0
      ? manifests.flatMap((manifest) => missingDefaultScenario(context, manifest, checkScenarioName))
      : [];
  const ofCharts = await Promise.all(manifests.map((manifest) => monitoringProblems(manifest, context.systems.home)));
  const found = new Map(
    [...manifestProblems, ...ruleProblems, ...ofCharts.flat(), ...scenarioProblems].map((problem) => [
      formatProblem(problem),
      problem,
    ]),
  );
  const problems = [...found.values()];
  const errors = problems.filter((problem) => problem.severity === 'error').length;
  const limits = await listLimits(manifests, scripts, rules);
  for (const { faults, reason } of await choice.withheld())
    limits.push(faults.length > 0 ? `you cannot inject ${listText(faults)}, since ${reason}` : reason);
  if ((await rules.promtool()) === undefined)
    limits.push('no promtool yet: functions and templates in rules are checked once a run has installed Prometheus');
  if (flags.json) printJson(context, { checked: entries.map((entry) => entry.file), problems, limits });
  else for (const text of [...limits, ...found.keys()]) print(context, text);
  note(
    context,
    `${counted(entries.length, 'scenario')} checked: ${counted(errors, 'error')}, ${counted(problems.length - errors, 'warning')}`,
  );
  if (version1Files.size > 0) note(context, versionNote([...version1Files]));
  return errors === 0 ? EXIT.pass : EXIT.usage;
}

/** What this machine lacks for the scenario is no mistake in the scenario, so it is a warning. */
async function backendProblems(loaded: LoadedScenario, choice: BackendChoice): Promise<Problem[]> {
  const { home, file } = loaded;
  const at = (section: string) => ({ file, line: lineContaining(resolve(home, file), `${section}:`), column: 1 });
  const refusal = await choice.refusal(loaded);
  const backend = choice.backendFor(loaded);
  // A scenario that chooses its backend has a section of that name.
  if (refusal !== undefined) return [{ severity: 'error', ...at(backend.name), message: refusal }];
  const message = backend.obstacle?.(loaded);
  return message === undefined ? [] : [{ severity: 'warning', ...at('faults'), message }];
}

function lineContaining(path: string, word: string): number {
  const lines = readFileSync(path, 'utf8').split('\n');
  return lines.findIndex((text) => text.includes(word)) + 1 || 1;
}

function versionNote(files: readonly string[]): string {
  const which = files.length === 1 ? `${files[0]} has` : `${files.length} of them have`;
  return `${which} \`version: 1\`, which judges only the alerts that it names. With \`version: 2\` all others must stay silent, and lines with only \`expect: silent\` can be removed.`;
}

/** Loads the manifests. Unknown systems are skipped, because loading their scenarios reports them. */
function loadManifests({ systems }: Context, names: readonly string[]): Promise<SystemManifest[]> {
  return Promise.all(names.filter((name) => systems.names().includes(name)).map((name) => systems.manifest(name)));
}

/** Reports a `defaultScenario` that does not exist. */
function missingDefaultScenario(
  { systems }: Context,
  manifest: SystemManifest,
  checkScenarioName: ScenarioCheck,
): Problem[] {
  const { name, defaultScenario } = manifest;
  const mistake = checkScenarioName(defaultScenario);
  if (mistake === undefined) return [];
  const path = systems.fileOf(name);
  const place = { file: relative(systems.home, path), line: lineContaining(path, 'defaultScenario'), column: 1 };
  return [{ severity: 'error', ...place, message: `\`defaultScenario\`: ${mistake}` }];
}

/** The k6 script of a scenario. */
interface Script {
  readonly system: string;
  readonly file: string;
}

/** Lists the optional parts that the manifests leave out. They are notes, not mistakes. */
async function listLimits(
  manifests: readonly SystemManifest[],
  scripts: readonly Script[],
  rules: HomeRules,
): Promise<string[]> {
  const scriptsOf = ({ name }: SystemManifest) => [
    ...new Set(scripts.flatMap(({ system, file }) => (system === name ? file : []))),
  ];
  const limits = manifests.map(async (manifest) => {
    const own = await rules.of(manifest);
    return [
      ...limitsOfSystem(manifest, scriptsOf(manifest), own, await rules.alerts(manifest)),
      ...(manifest.kubernetes ? clusterAlertNotes(own) : []),
    ].map((limit) => `${manifest.name}: ${limit}`);
  });
  return (await Promise.all(limits)).flat();
}
