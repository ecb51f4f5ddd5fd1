/** The command that repeats a run. For a record without `arguments`, it is inferred from the other fields. */
import type { KubernetesRecord, RunRecord } from './record.ts';
import { shellWord } from './shell_word.ts';

/** Matches `gameday run` followed only by words that `shellWord` has quoted, so that a shell runs nothing else. */
const RUN_COMMAND = /^(npx )?gameday run( (?!=)([\w./@:,+=-]|'[^'\p{Cc}\\]*'|\\')+)+$/u;

/**
 * The command that runs the scenario again with the same seed. Undefined for a run that made no load.
 * @param program how Gameday is called, for a record that does not have the command
 */
export function repeatCommand(record: RunRecord, program = 'gameday'): string | undefined {
  if (record.observed !== undefined) return undefined;
  const { scenarioPath, manifestFile, seed } = record;
  const flags = recordedFlags(record);
  // A downloaded record cannot be trusted, and users paste this text into a shell.
  if (record.repeat !== undefined && RUN_COMMAND.test(record.repeat)) return record.repeat;
  return runCommandText({ program, scenario: scenarioPath, system: manifestFile, seed, flags });
}

/** Returns the flags of `gameday run` that the run had, apart from `--system` and `--seed`. */
export function recordedFlags(record: RunRecord): readonly string[] {
  return record.arguments ?? inferredArguments(record);
}

interface RunCommandParts {
  readonly program: string;
  readonly scenario: string;
  /** The value of `--system`, if one is needed. */
  readonly system: string | undefined;
  readonly seed: number;
  readonly flags: readonly string[];
}

/** Returns a command such as `gameday run kv/smoke --seed 7 --ci`, quoted for a shell. */
export function runCommandText({ program, scenario, system, seed, flags }: RunCommandParts): string {
  const words = [scenario, ...flagWords({ system, seed }), ...flags];
  return `${program} run ${words.map(shellWord).join(' ')}`;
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

export function kubernetesFacts({
  version,
  context,
  namespace,
  image,
  overlay,
  cleanUp,
  unsealed,
}: KubernetesRecord): (readonly [string, string])[] {
  return [
    ['Kubernetes', `${version}, context ${context}, namespace ${namespace}`],
    ['Pods', `image ${image}, overlay ${overlay}; their logs are in logs/`],
    ...(unsealed === undefined ? [] : [['Not sealed', unsealed] as const]),
    ...(cleanUp === undefined ? [] : [['Removal not confirmed', `\`${cleanUp}\``] as const]),
  ];
}
