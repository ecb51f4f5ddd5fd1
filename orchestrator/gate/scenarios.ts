/** Chooses the scenario from which the gate takes a system's load script and nodes. */

import { relative } from 'node:path';
import type { ParameterValues } from '../../api/system.ts';
import { IS_CLONE } from '../../basics/installation.ts';
import { listText } from '../../basics/list_text.ts';
import { forWorkloads } from '../inputs/manifest/connected.ts';
import type { Systems } from '../inputs/manifest/systems.ts';
import { scenarioLoader } from '../inputs/project.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { scriptFile } from '../inputs/scenario/script_file.ts';
import { whyNot } from '../model/capabilities.ts';
import { givenNodes } from '../model/containers.ts';
import { GamedayError } from '../model/error.ts';
import { isAlwaysIsolated } from '../model/isolation.ts';
import { changedParameters, parameterValues, withValues } from '../model/parameters.ts';
import type { GateHost } from './context.ts';
import type { GateOptions } from './options.ts';

/** Returns each system's scenario file: that of `--scenario`, or else the one named `gate`, `smoke`, or the default. */
export async function findScenarios(
  options: GateOptions,
  { systems, catalogue, workingDirectory }: GateHost,
): Promise<Map<string, string>> {
  if (systems.manifestFile === undefined && !IS_CLONE)
    throw new GamedayError(
      'USAGE',
      'there is no system.ts here: run the gate in the folder of your manifest, or pass --system',
    );
  if (options.scenario !== undefined) {
    const entries = catalogue.find([options.scenario], workingDirectory);
    if (entries.length > 1)
      throw new GamedayError('USAGE', `--scenario ${options.scenario} names ${entries.length} scenarios: choose one`);
    return new Map(entries.map(({ system, file }) => [system, file]));
  }
  const manifests = await systems.manifests();
  const chosen = manifests.filter(({ name }) => manifests.length === 1 || name === (options.system ?? name));
  return new Map(
    chosen.map(({ name, defaultScenario }) => {
      const own = catalogue.list().filter((entry) => entry.system === name);
      const gate = own.find((entry) => entry.name === 'gate' || entry.name === `${name}/gate`);
      const smoke = own.find((entry) => /(^|\/)smoke$/.test(entry.name));
      return [name, (gate ?? smoke ?? catalogue.find([defaultScenario], systems.home)[0]!).file];
    }),
  );
}

/** Throws USAGE for a scenario that the gate cannot measure. */
export async function loadScenario(
  file: string,
  { root, systems, scenarioOptions, onBackend }: GateHost,
): Promise<LoadedScenario> {
  // The faults are left out, so it does not matter whether the backend could inject them.
  const loaded = await scenarioLoader(root, onBackend(systems)).load(file, {
    ...scenarioOptions,
    ci: true,
    placeOf: undefined,
  });
  if (loaded.scenario.simulator !== undefined)
    throw new GamedayError('USAGE', `${loaded.scenario.id} runs in the simulator, and the gate measures real nodes`);
  const lack = whyNot(scenarioOptions.placeOf!(loaded), 'gate');
  if (lack === undefined) return loaded;
  throw new GamedayError('USAGE', `the gate has to start both versions of ${loaded.manifest.name}, but ${lack}`);
}

/** Whether the sides run on this machine. */
export function isLocal(loaded: LoadedScenario, { scenarioOptions }: GateHost): boolean {
  return scenarioOptions.placeOf!(loaded).abilities.local === true;
}

/** Says which faults of the scenario the gate leaves out. */
export function droppedFaults({ scenario: { id, faults } }: LoadedScenario): string[] {
  const names = listText([...new Set(faults.map(({ name }) => name))]);
  return faults.length === 0
    ? []
    : [`the gate injects no faults, so it skips the faults of ${id} (${names}): \`gameday run\` judges them`];
}

/**
 * Returns the scenario as one version runs it: with its own manifest, on loopback if it can, and without faults.
 * @param values the parameters in which this side differs from the other
 */
export async function scenarioOfSide(
  loaded: LoadedScenario,
  systems: Systems,
  values: ParameterValues = {},
): Promise<LoadedScenario> {
  // Each side keeps its own defaults, since a changed default may be what is compared.
  const given = { ...changedParameters(loaded.manifest, loaded.scenario.parameters), ...values };
  const written = await withValues(await systems.manifest(loaded.scenario.system), given);
  const manifest = loaded.scenario.load.workload === undefined ? written : forWorkloads(written);
  const network = isAlwaysIsolated(manifest) ? manifest.network : undefined;
  const parameters = parameterValues(manifest, {}, given);
  // The Compose file of each version says how many replicas it has.
  const nodes = givenNodes(manifest) ?? loaded.scenario.nodes;
  const load = { ...loaded.scenario.load, history: false };
  // The backend reads the addresses in the script, and both sides get that of the worktree.
  if (givenNodes(manifest) !== undefined && load.workload === undefined)
    load.scriptPath = relative(systems.home, scriptFile(loaded.home, load));
  const scenario = { ...loaded.scenario, nodes, load, parameters, faults: [], startFrom: undefined };
  return { ...loaded, scenario, manifest: { ...manifest, network }, home: systems.home };
}
