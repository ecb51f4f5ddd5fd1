/** The loads that a search takes from the scenarios of a system without `connect`. */
import { join } from 'node:path';
import { orUndefined } from '../../basics/or_undefined.ts';
import { isDrill, type ScenarioCatalogue } from '../inputs/scenario/catalogue.ts';
import type { LoadSource } from '../inputs/scenario/document.ts';
import { ALL_ALIASES, parseYamlText, readYamlText } from '../inputs/scenario/yaml_text.ts';
import { parseDuration } from '../model/duration.ts';
import { parseRate } from '../model/units.ts';
import type { Load } from './design.ts';

/**
 * Returns one load for each script, that with the median rate. The script of the most scenarios comes first. Drills are
 * left out, because their scripts may be wrong on purpose, and so are loads that record no history or are meant to
 * overload.
 */
export function scriptLoads(catalogue: ScenarioCatalogue, home: string, system: string): Load[] {
  const loads = catalogue
    .list()
    .filter((entry) => entry.system === system && !isDrill(entry) && !entry.isSimulated)
    .flatMap(({ file }) => toLoad(sourceIn(join(home, file))) ?? []);
  return [...Map.groupBy(loads, ({ script }) => script).values()]
    .sort((a, b) => b.length - a.length)
    .map((same) => same.sort((a, b) => (a.rate ?? 0) - (b.rate ?? 0))[(same.length - 1) >> 1]!);
}

/** Returns an empty load for a file that cannot be read. `gameday check` reports such files. */
function sourceIn(file: string): Partial<LoadSource> {
  return orUndefined(() => parseYamlText(readYamlText(file)).document?.toJS(ALL_ALIASES)?.load) ?? {};
}

function toLoad(source: Partial<LoadSource>): Load | undefined {
  const { script, history, of_peak, profile, rate, count, duration, deadline, via } = source;
  if (typeof script !== 'string' || history === false || of_peak !== undefined) return undefined;
  const shared = { script, deadline, via };
  if (profile !== 'count') return { ...shared, rate: rate === undefined ? undefined : parseRate(String(rate)) };
  const durationMs = parseDuration(String(duration));
  if (count === undefined || !durationMs) return undefined;
  return { ...shared, rate: Math.ceil((1000 * count) / durationMs) };
}
