/** The parameters of a system: the manifest's defaults, overridden by the scenario and then by `--set`. */
import type { ParameterValues, SystemManifest } from '../../api/system.ts';
import { suggestion } from '../../basics/suggestion.ts';
import { GamedayError } from './error.ts';

type Declaring = Pick<SystemManifest, 'name' | 'parameters'>;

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
  const names = Object.keys(manifest.parameters ?? {});
  const all = { ...manifest.parameters, ...ofScenario, ...set };
  return names.length === 0 ? undefined : Object.fromEntries(names.map((name) => [name, all[name]!]));
}

/** Returns an error message if the manifest has no parameter of that name. */
export function unknownParameter(name: string, { name: system, parameters = {} }: Declaring): string | undefined {
  const names = Object.keys(parameters);
  if (names.includes(name)) return undefined;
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
