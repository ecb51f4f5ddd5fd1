/** Parses a fault from the command line, with the same checks as in a scenario. */
import type { SystemManifest } from '../../../api/system.ts';
import { ANYWHERE } from '../../model/capabilities.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { ownTargets } from '../../model/targets.ts';
import { CAPABILITY_CHECKS } from './check_capabilities.ts';
import { FAULT_CHECKS } from './check_faults.ts';
import { parseScenario } from './document.ts';
import { resolveScenario } from './resolve.ts';

export type LoneFault =
  { readonly ok: true; readonly plan: FaultPlan } | { readonly ok: false; readonly mistakes: readonly string[] };

/** @param fault as in a scenario, without `at`: its name, its kind with the target, parameters, `heal_after` */
export function parseLoneFault(
  fault: Readonly<Record<string, unknown>>,
  manifest: SystemManifest,
  nodes: number,
): LoneFault {
  const scenario = {
    version: 2,
    id: 'fault',
    title: 'A fault',
    system: manifest.name,
    nodes,
    load: { script: 'none.ts', rate: '1/s', duration: '30d' },
    faults: [{ at: '0s', ...fault }],
  };
  // JSON is YAML.
  const parsed = parseScenario(JSON.stringify(scenario), 'fault');
  const { problems: schemaProblems, readings, at } = parsed;
  const [source] = readings;
  if (source === undefined || schemaProblems.length > 0)
    return { ok: false, mistakes: schemaProblems.map(({ message }) => message) };
  const resolved = resolveScenario(source, { ci: false, timeScale: 1 }, { nodes, ownTargets: ownTargets(manifest) });
  const input = {
    source,
    scenario: resolved,
    at,
    manifest,
    alerts: new Map(),
    evaluationIntervalMs: 0,
    loadScripts: [],
    place: ANYWHERE,
  };
  const problems = [...CAPABILITY_CHECKS, ...FAULT_CHECKS].flatMap((check) => [...check(input)]);
  return problems.length === 0
    ? { ok: true, plan: resolved.faults[0]! }
    : { ok: false, mistakes: problems.map(({ message }) => message) };
}
