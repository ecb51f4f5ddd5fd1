/** The network of a simulated run. */
import { existsSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { listText } from '../../basics/list_text.ts';
import { messageOf } from '../../basics/message_of.ts';
import { suggestion } from '../../basics/suggestion.ts';
import { readText } from '../../orchestrator/files/read_text.ts';
import { YAML_LIMITS } from '../../orchestrator/files/yaml_limits.ts';
import type { LoadedScenario } from '../../orchestrator/inputs/scenario/load.ts';
import { type NetworkProfile, PROFILES, parseMatrix } from '../cluster/profiles.ts';

/** The profile that the scenario names, or that of a file beside the scenario. Returns a message if there is none. */
export function networkOf(loaded: LoadedScenario): NetworkProfile | string {
  const word = loaded.scenario.simulator!.network;
  const known = PROFILES.get(word);
  if (known !== undefined) return known;
  const file = resolve(loaded.home, dirname(loaded.file), word);
  const names = [...PROFILES.keys()];
  if (!existsSync(file))
    return `the network "${word}" is neither a file nor one of ${names.join(', ')}${suggestion(word, names)}`;
  try {
    const profile = parseMatrix(word, readText(file, YAML_LIMITS.rules.bytes));
    return typeof profile === 'string' ? `${word}: ${profile}` : profile;
  } catch (error) {
    return `${word}: ${messageOf(error)}`;
  }
}

/** Describes the part of the network that this many machines use, such as `region (round trips of 0.09 to 2.2 ms)`. */
export function describeNetwork({ name, places, roundTripMs }: NetworkProfile, machines: number): string {
  const all = roundTripMs.slice(0, machines).flatMap((row) => row.slice(0, machines));
  const where = machines < places.length ? `only ${listText(places.slice(0, machines))}; ` : '';
  return `${name} (${where}round trips of ${[...new Set([Math.min(...all), Math.max(...all)])].join(' to ')} ms)`;
}
