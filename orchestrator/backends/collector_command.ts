/** Gives a team's collector its changed configuration in a variable, so that no file has to be replaced. */

import { stringify } from 'yaml';
import { type CollectorLeading, leadCollector } from '../inputs/telemetry/collector.ts';
import { collectorSources, readCollector, type Surroundings } from '../inputs/telemetry/collector_sources.ts';
import type { LedVariables } from '../inputs/telemetry/variables.ts';

const COLLECTOR_VARIABLE = 'COLLECTOR_CONFIGURATION_OF_RUN';
const FLAG = `--config=env:${COLLECTOR_VARIABLE}`;

export interface LedCommand extends LedVariables {
  /** Returns the new words for a part of the command line. */
  words(old: readonly string[]): string[];
}

/** Returns undefined unless the words start a collector whose configuration can be read. */
export function leadCollectorCommand(
  words: readonly string[],
  around: Surroundings,
  leading: CollectorLeading,
): LedCommand | undefined {
  const configuration = readCollector(collectorSources(words), around);
  if (configuration === undefined) return undefined;
  const { fields, notes } = leadCollector(configuration, leading);
  const text = stringify(fields, { aliasDuplicateObjects: false, lineWidth: 0, compat: 'yaml-1.1' });
  return { words: withFlag, variables: { [COLLECTOR_VARIABLE]: text }, notes, warnings: [] };
}

/** A word may be the script of `sh -c`. */
function withFlag(words: readonly string[]): string[] {
  return words
    .filter((_, place) => !['--config', '--set'].includes(words[place - 1]!))
    .map((word) => word.replace(/^--(config|set)(=.*|$)/s, FLAG).replaceAll(/(?<=\s)--(config|set)[= ][^\s;]+/g, FLAG));
}
