/** Gives a team's collector its changed configuration in a variable, so that no file has to be replaced. */

import { stringify } from 'yaml';
import { type CollectorRedirectOptions, redirectCollector } from '../inputs/telemetry/collector.ts';
import { collectorSources, readCollector, type Surroundings } from '../inputs/telemetry/collector_sources.ts';
import type { RedirectedVariables } from '../inputs/telemetry/variables.ts';

const COLLECTOR_VARIABLE = 'COLLECTOR_CONFIGURATION_OF_RUN';
const FLAG = `--config=env:${COLLECTOR_VARIABLE}`;

export interface RedirectedCommand extends RedirectedVariables {
  /** Returns the new words for a part of the command line. */
  words(old: readonly string[]): string[];
}

/** Returns undefined unless the words start a collector whose configuration can be read. */
export function redirectCollectorCommand(
  words: readonly string[],
  around: Surroundings,
  options: CollectorRedirectOptions,
): RedirectedCommand | undefined {
  const configuration = readCollector(collectorSources(words), around);
  if (configuration === undefined) return undefined;
  const { fields, notes } = redirectCollector(configuration, options);
  const text = stringify(fields, { aliasDuplicateObjects: false, lineWidth: 0, compat: 'yaml-1.1' });
  return { words: withFlag, variables: { [COLLECTOR_VARIABLE]: text }, notes, warnings: [] };
}

/** A word may be the script of `sh -c`. */
function withFlag(words: readonly string[]): string[] {
  return words
    .filter((_, place) => !['--config', '--set'].includes(words[place - 1]!))
    .map((word) => word.replace(/^--(config|set)(=.*|$)/s, FLAG).replaceAll(/(?<=\s)--(config|set)[= ][^\s;]+/g, FLAG));
}
