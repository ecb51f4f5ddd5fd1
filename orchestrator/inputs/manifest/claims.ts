/** A manifest's `claims` and `search`, which may depend on the run's parameters. */
import type { SearchUpgrade } from '../../../api/claims.ts';
import type { ByParameters, Claims, ParameterValues, SearchSpace, SystemManifest } from '../../../api/system.ts';
import { GamedayError } from '../../model/error.ts';
import { describeValues } from '../../model/parameters.ts';
import { hasValues } from '../../model/upgrades.ts';

type Promising = Pick<SystemManifest, 'name' | 'parameters' | 'claims' | 'search'>;

/** @param parameters those that differ from the manifest's defaults, or all */
export function claimsOf(manifest: Promising, parameters: ParameterValues = {}): Claims {
  return resolved(manifest.claims, { ...manifest.parameters, ...parameters }) ?? {};
}

/** @param parameters those that differ from the manifest's defaults, or all */
export function searchSpaceOf(manifest: Promising, parameters: ParameterValues = {}): SearchSpace {
  return resolved(manifest.search, { ...manifest.parameters, ...parameters }) ?? {};
}

/**
 * Returns the upgrades that a search may try, each with its `to`. One that would change nothing is left out.
 * @param parameters those that differ from the manifest's defaults, or all
 */
export function upgradesOf(manifest: Promising, parameters: ParameterValues = {}): Required<SearchUpgrade>[] {
  const values = { ...manifest.parameters, ...parameters };
  return (searchSpaceOf(manifest, parameters).upgrades ?? []).flatMap(({ from, to, reversible = false }) => {
    const wanted = to ?? Object.fromEntries(Object.keys(from).map((name) => [name, values[name]!]));
    return hasValues({ ...values, ...from }, wanted) ? [] : { from, to: wanted, reversible };
  });
}

/**
 * Validates `claims` and `search` for these parameters. The loader of scenarios does so for each run.
 * @throws MANIFEST_INVALID
 */
export async function checkPromises(manifest: Promising, parameters: ParameterValues = {}): Promise<void> {
  if (typeof manifest.claims !== 'function' && typeof manifest.search !== 'function') return;
  const { promiseMistakes } = await import('./schema_claims.ts');
  const mistakes = promiseMistakes(manifest, { ...manifest.parameters, ...parameters });
  if (mistakes.length === 0) return;
  const given = describeValues(parameters);
  const where = `the manifest of ${manifest.name}${given && `, with ${given}`}`;
  throw new GamedayError('MANIFEST_INVALID', mistakes.map((mistake) => `${where}: ${mistake}`).join('\n'));
}

function resolved<T extends object>(field: ByParameters<T> | undefined, parameters: ParameterValues): T | undefined {
  return typeof field === 'function' ? field(parameters) : field;
}
