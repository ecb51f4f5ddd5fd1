/** The parameters of a system: the manifest's defaults, overridden by the scenario and then by `--set`. */
import type { ParameterValues, SystemManifest } from '../../api/system.ts';
import { suggestion } from '../../basics/suggestion.ts';
import { GamedayError } from './error.ts';

/** A manifest as a backend completes it. On Kubernetes, each parameter that it does not declare is a value of its chart. */
export type WithValues = SystemManifest & {
  withValues?(values: ParameterValues): Promise<WithValues>;
  /** Returns `files` with the rules and dashboards that the chart has with these values. */
  filesWith?(values: ParameterValues): Promise<SystemManifest['files']>;
  /** The names of those of its values that change nothing. */
  readonly idleValues?: readonly string[];
};

type Declaring = Pick<WithValues, 'name' | 'parameters' | 'withValues'>;

/** Returns the manifest as it is with these parameters. */
export async function withValues(manifest: WithValues, parameters: ParameterValues): Promise<WithValues> {
  const values = chartValues(manifest, parameters);
  return (values && (await manifest.withValues?.(values))) ?? manifest;
}

/** Returns the parameters that the manifest does not declare, if there are any. */
export function chartValues(manifest: Declaring, parameters: ParameterValues = {}): ParameterValues | undefined {
  const values = Object.entries(parameters).filter(([name]) => manifest.parameters?.[name] === undefined);
  return values.length === 0 ? undefined : Object.fromEntries(values);
}

/**
 * Returns the value of each of the manifest's parameters, or undefined if it has none. Unknown names in `ofScenario`
 * are left out.
 * @throws USAGE if `set` has a name that the manifest lacks
 */
export function parameterValues(
  manifest: Declaring,
  set: ParameterValues = {},
  ofScenario: ParameterValues = {},
): ParameterValues | undefined {
  for (const name of Object.keys(set)) {
    const mistake = unknownParameter(name, manifest);
    if (mistake !== undefined) throw new GamedayError('USAGE', `--set: ${mistake}`);
  }
  const all = { ...manifest.parameters, ...ofScenario, ...set };
  const names = Object.keys(all).filter((name) => unknownParameter(name, manifest) === undefined);
  return names.length === 0 ? undefined : Object.fromEntries(names.map((name) => [name, all[name]!]));
}

/** Returns an error message if the manifest has no parameter of that name. */
export function unknownParameter(name: string, manifest: Declaring): string | undefined {
  const { name: system, parameters = {} } = manifest;
  const names = Object.keys(parameters);
  if (names.includes(name) || manifest.withValues !== undefined) return undefined;
  if (names.length === 0)
    return `${system} has no parameters: give "${name}" a default under \`parameters\` in its manifest`;
  return `unknown parameter "${name}": ${system} has ${names.join(', ')}${suggestion(name, names)}`;
}

/** Returns the values that differ from the manifest's defaults. */
export function changedParameters({ parameters = {} }: Declaring, values: ParameterValues = {}): ParameterValues {
  return Object.fromEntries(Object.entries(values).filter(([name, value]) => value !== parameters[name]));
}

/** Formats the values as in `sync=on, version=16.4`. The text is empty if there are none. */
export function describeValues(values: ParameterValues = {}): string {
  return assignments(values).join(', ');
}

/** Returns the flags that set these values: `['--set', 'sync=on']`. */
export function setWords(values: ParameterValues = {}): string[] {
  return assignments(values).flatMap((assignment) => ['--set', assignment]);
}

function assignments(values: ParameterValues): string[] {
  return Object.entries(values).map(([name, value]) => `${name}=${value}`);
}
