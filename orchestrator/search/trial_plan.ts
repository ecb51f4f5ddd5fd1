/** Plans all trials of a search at once, so that it enters the namespaces that their faults may need only once. */

import type { ParameterValues } from '../../api/system.ts';
import { searchSpaceOf, upgradesOf } from '../inputs/manifest/claims.ts';
import { supportedFaults } from '../inputs/scenario/fault_support.ts';
import type { LoadedScenario } from '../inputs/scenario/load.ts';
import { FAULTS, type FaultKind, TRIAL_FAULTS } from '../model/fault_kinds.ts';
import { membersOf, sizeOfScenario } from '../model/groups.ts';
import { hasLinks } from '../model/links.ts';
import { loopbackLossAvailable } from '../programs/nftables.ts';
import { type Backend, type Engine, type RunPlan, scenarioOfChild } from '../run/index.ts';

export interface TrialFaults {
  /** The kinds that the system supports, and that this user can inject on this machine. */
  readonly faults: readonly FaultKind[];
  /** The other kinds that the system supports. A reason is a sentence with the next step. */
  readonly unavailable: readonly { readonly kind: FaultKind; readonly reason: string }[];
}

/**
 * Returns the faults that trials can have, and a plan that stands for all of them.
 * @param loaded any scenario of the system; its own faults do not matter
 * @param wanted the kinds that the trials may use; nothing is obtained for the others
 */
export async function planTrials(
  engine: Engine,
  loaded: LoadedScenario,
  wanted: readonly FaultKind[] = TRIAL_FAULTS,
): Promise<TrialFaults & { readonly plan: RunPlan }> {
  const plain = await engine.plan(withFaults(loaded, []));
  const found = trialFaults(plain.backend, loaded);
  if (scenarioOfChild() !== undefined) return { ...found, plan: plain };
  // A system that prefers namespaces does without them for faults that only proxies inject, so the namespaces of both
  // plans are needed.
  const faulty = await engine.plan(withFaults(loaded, found.faults));
  const namespaces = [...new Set([plain, faulty].flatMap(({ source }) => source.namespaces ?? []))];
  const tried = found.faults.filter((kind) => wanted.includes(kind));
  if (tried.includes('upgrade'))
    for (const parameters of valuesOfUpgrades(loaded)) await engine.obtainPrograms(loaded.manifest, parameters);
  const { obtain } = (await engine.plan(withFaults(loaded, tried))).source;
  return { ...found, plan: { ...faulty, source: { ...faulty.source, namespaces, obtain } } };
}

/** Returns the values that a node has before or after one of `search.upgrades`, also if a trial varies a parameter. */
function valuesOfUpgrades({ manifest, scenario: { parameters = {} } }: LoadedScenario): ParameterValues[] {
  const varied = Object.entries(searchSpaceOf(manifest, parameters).parameters ?? {}).flatMap(([name, values]) =>
    values.map((value) => ({ ...parameters, [name]: value })),
  );
  const all = [parameters, ...varied].flatMap((values) =>
    upgradesOf(manifest, values).flatMap(({ from, to }) => [
      { ...values, ...from },
      { ...values, ...from, ...to },
    ]),
  );
  return [...new Map(all.map((values) => [String(manifest.programs?.(values)), values])).values()];
}

function trialFaults(backend: Backend, loaded: LoadedScenario): TrialFaults {
  const kinds = supportedFaults(loaded.manifest, backend).filter((kind) => TRIAL_FAULTS.includes(kind));
  const asked = kinds.map((kind) => ({ kind, reason: whyUnavailable(kind, backend, loaded) }));
  return {
    faults: asked.filter(({ reason }) => reason === undefined).map(({ kind }) => kind),
    unavailable: asked.flatMap(({ kind, reason }) => (reason === undefined ? [] : [{ kind, reason }])),
  };
}

function whyUnavailable(kind: FaultKind, backend: Backend, loaded: LoadedScenario): string | undefined {
  const { manifest, scenario } = loaded;
  if (kind === 'upgrade' && valuesOfUpgrades(loaded).length === 0)
    return "the manifest's `search.upgrades` names no versions for these parameters";
  if ((kind === 'add' || kind === 'remove') && scenario.hostNodes !== undefined)
    return 'it needs a process for each node';
  const { family } = FAULTS[kind];
  const isAlone = membersOf(manifest, sizeOfScenario(scenario)).length === 1;
  if (isAlone && (family === 'link' || family === 'network')) return 'a single node has no connections to other nodes';
  const loss =
    family === 'network' && manifest.start !== undefined && hasLinks(manifest) ? loopbackLossAvailable() : true;
  if (loss !== true) return loss;
  // An obstacle is a sentence about a scenario and its fault. Only its end applies to the kind of fault.
  return backend
    .obstacle?.(withFaults(loaded, [kind]))
    ?.replace(/^.*? cannot run here: (the fault "\S+" \(\w+\) )?/, (_, named) => (named ? 'it ' : ''));
}

function withFaults(loaded: LoadedScenario, kinds: readonly FaultKind[]): LoadedScenario {
  const faults = kinds.map((kind) => ({ name: kind, kind, target: 'any', parameters: {}, atMs: 0, healAfterMs: 0 }));
  return { ...loaded, scenario: { ...loaded.scenario, faults } };
}
