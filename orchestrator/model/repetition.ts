/** The backend of a run and the command that repeats it. For older records both are inferred from their other fields. */
import type { KubernetesRecord, RunRecord } from './record.ts';
import { shellWord } from './shell_word.ts';

export function backendOf(record: RunRecord): string {
  if (record.backend !== undefined) return record.backend;
  if (record.observed !== undefined) return 'prometheus';
  if (record.kubernetes !== undefined) return 'kubernetes';
  if (record.scenario.simulator !== undefined) return 'simulator';
  return record.nodes.some(({ pid }) => pid === undefined) ? 'elsewhere' : 'processes';
}

/**
 * The words after `gameday` that run the scenario again with the same seed. Undefined for a run that made no load.
 * @param names shorter names for the scenario and the system, where they can be typed so
 */
export function repetition(
  record: RunRecord,
  names: { readonly scenario: string; readonly system: string | undefined } = {
    scenario: record.scenarioPath,
    system: record.manifestFile,
  },
): string | undefined {
  if (record.observed !== undefined) return undefined;
  const system = names.system === undefined ? [] : ['--system', names.system];
  const words = [
    names.scenario,
    ...system,
    '--seed',
    String(record.seed),
    ...(record.arguments ?? inferredArguments(record)),
  ];
  return `run ${words.map(shellWord).join(' ')}`;
}

function inferredArguments({ scenario, kubernetes }: RunRecord): string[] {
  const { overlay, nodes, hostNodes, timeScale = 1, simulator } = scenario;
  const values = {
    nodes,
    'host-nodes': hostNodes,
    'time-scale': timeScale === 1 ? undefined : timeScale,
    ...(kubernetes && {
      backend: 'kubernetes',
      context: kubernetes.context,
      image: kubernetes.image,
      overlay: kubernetes.overlay,
    }),
    ...(simulator && {
      backend: 'simulator',
      network: simulator.network,
      mode: simulator.mode,
      sample: simulator.sampled?.share ?? 1,
    }),
  };
  return [...(overlay === 'ci' ? ['--ci'] : []), ...flagWords(values)];
}

/** `{ nodes: 3, seed: undefined }` becomes `['--nodes', '3']`. */
export function flagWords(values: Readonly<Record<string, string | number | undefined>>): string[] {
  return Object.entries(values).flatMap(([flag, value]) => (value === undefined ? [] : [`--${flag}`, String(value)]));
}

export function backendFactsOf({ backendFacts, kubernetes }: RunRecord): RunRecord['backendFacts'] {
  return backendFacts ?? (kubernetes && kubernetesFacts(kubernetes));
}

export function kubernetesFacts({
  version,
  context,
  namespace,
  image,
  overlay,
  cleanUp,
}: KubernetesRecord): (readonly [string, string])[] {
  return [
    ['Kubernetes', `${version}, context ${context}, namespace ${namespace}`],
    ['Pods', `image ${image}, overlay ${overlay}; their logs are in logs/`],
    ...(cleanUp === undefined ? [] : [['Not seen removed', `\`${cleanUp}\``] as const]),
  ];
}
