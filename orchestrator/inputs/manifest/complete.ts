/** Completes a user's manifest with its defaults. All other code sees only the complete `SystemManifest`. */

import type { System, SystemManifest } from '../../../api/system.ts';
import { isDrill, ScenarioCatalogue } from '../scenario/catalogue.ts';
import { missingHooks } from '../scenario/fault_support.ts';
import { scenarioFolder } from '../scenario/folders.ts';
import { userPlan, wrapNodeFunctions } from './functions.ts';
import { withGroups } from './groups.ts';
import { completePorts, completeRange } from './sizes.ts';

const COUNT_DEFAULT = 3;
const USUAL_FAULTS = ['kill', 'pause', 'restart'] as const;

/** @param system a manifest that `schema.ts` has accepted @param home an absolute path */
export function completeManifest(system: System, home: string): SystemManifest {
  const { user, start, setUp, setUpCluster, sidecars, groups, connect, membership, programs, shardOf, ...rest } =
    system;
  const manifest: SystemManifest = {
    ...rest,
    ...wrapNodeFunctions(system),
    ...(membership && { membership: membership as SystemManifest['membership'] }),
    ...(setUpCluster && { setUpCluster: setUpCluster as SystemManifest['setUpCluster'] }),
    ...(programs && { programs: typeof programs === 'function' ? programs : () => programs }),
    ...(shardOf && { shardOf: (key, plan) => shardOf.call(system, key, userPlan(system, plan)) }),
    title: system.title ?? system.name,
    nodes: completeCount(system),
    ports: completePorts(system.ports ?? ['http']),
    faults: system.faults ?? usualFaults(system),
    defaultScenario: system.defaultScenario ?? defaultScenarioIn(home, scenarioFolder(system.files)),
    files: { ...system.files, rules: system.files?.rules ?? [] },
  };
  return groups === undefined ? manifest : withGroups(manifest, system);
}

function completeCount({ nodes, compose, elsewhere }: System): SystemManifest['nodes'] {
  if (typeof nodes === 'object') return nodes;
  const count = nodes ?? compose?.services.length ?? elsewhere?.targets.length ?? COUNT_DEFAULT;
  return compose === undefined ? completeRange(count) : { default: count, min: count, max: count };
}

/** Returns those of `USUAL_FAULTS` that Gameday can inject into the system's nodes. */
function usualFaults({ start, compose, elsewhere, paths, connect }: System): SystemManifest['faults'] {
  if ((start ?? compose) !== undefined || elsewhere === undefined) return USUAL_FAULTS;
  const showsPause = (paths?.ready ?? connect) !== undefined;
  return USUAL_FAULTS.filter((kind) => missingHooks(kind, elsewhere)?.length === 0 && (kind !== 'pause' || showsPause));
}

/** Chooses the default scenario. In a home without scenarios it returns a path, so that the error names the file to write. */
function defaultScenarioIn(home: string, folder: string): string {
  const catalogue = new ScenarioCatalogue(home, { folder });
  const all = catalogue.list();
  const chosen = all.find(({ name }) => name === 'smoke') ?? all.find((entry) => !isDrill(entry)) ?? all[0];
  return chosen === undefined ? `${folder}/smoke.yaml` : (catalogue.nameOf(chosen.file) ?? chosen.file);
}
