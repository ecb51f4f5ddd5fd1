/** Validates a manifest's `claims` and `search`, also where they are functions of the parameters. */
import { ISOLATION_LEVELS, type SearchUpgrade } from '../../../api/claims.ts';
import type { ParameterValues, SearchSpace, SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import {
  BOOLEAN,
  callable,
  custom,
  either,
  list,
  object,
  oneOf,
  optional,
  record,
  text,
  validatorOf,
} from '../../../basics/schema/builders.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { WAYS, WORKLOADS, workloadNamed } from '../../../loadtests/workloads/list.ts';
import { FAULT_KINDS } from '../../model/fault_kinds.ts';
import { unknownParameter } from '../../model/parameters.ts';
import { hasValues } from '../../model/upgrades.ts';

const WORKLOAD_NAMES = WORKLOADS.map(({ name }) => name);

const VALUE = text("a quoted string, such as '100'", /^/);

const SHAPES = {
  claims: object({
    isolation: optional(oneOf(ISOLATION_LEVELS)),
    delivery: optional(oneOf(['exactly-once', 'at-least-once'])),
    ordered: optional(BOOLEAN),
    convergesWithinSeconds: optional(
      custom<number | 'never'>(
        "a whole number from 1 to 3600, or 'never'",
        (it) => it === 'never' || (Number.isInteger(it) && Number(it) >= 1 && Number(it) <= 3600),
      ),
    ),
  }),
  search: object({
    workloads: optional(list(oneOf(WORKLOAD_NAMES), 1)),
    faults: optional(list(oneOf(FAULT_KINDS))),
    parameters: optional(record(list(VALUE, 1))),
    mix: optional(record(list(text("the name of a kind of operation, such as 'write'", /./), 1))),
    mayExit: optional(list(text("the name of a group, a service or a sidecar, or 'node'", /./))),
    upgrades: optional(
      list(object({ from: record(VALUE), to: optional(record(VALUE)), reversible: optional(BOOLEAN) })),
    ),
  }),
};

export const CLAIMS = either(callable('(parameters) => claims, or an object'), SHAPES.claims);
export const SEARCH = either(callable('(parameters) => limits, or an object'), SHAPES.search);
const mistakesOfResult = validatorOf(
  object({ claims: optional(SHAPES.claims), search: optional(SHAPES.search) }),
  'the manifest',
);

/** Returns a sentence for each mistake in `claims` and `search`, for these values of all parameters. */
export function promiseMistakes(
  manifest: Pick<SystemManifest, 'name' | 'parameters' | 'claims' | 'search'>,
  parameters: ParameterValues,
): string[] {
  return (['claims', 'search'] as const).flatMap((name) => {
    const field = manifest[name];
    if (field === undefined) return [];
    let value: unknown;
    try {
      value = typeof field === 'function' ? field(parameters) : field;
    } catch (error) {
      return [`\`${name}\` failed: ${messageOf(error)}`];
    }
    if (value === undefined || value instanceof Promise)
      return [`\`${name}\` returns ${value === undefined ? 'nothing' : 'a promise'}: expected an object`];
    const shape = mistakesOfResult({ [name]: value });
    if (shape.length > 0 || name === 'claims') return shape;
    return searchMistakes(value as SearchSpace, manifest);
  });
}

function searchMistakes(space: SearchSpace, manifest: Pick<SystemManifest, 'name' | 'parameters'>): string[] {
  const { parameters = {}, mix = {}, upgrades = [] } = space;
  const unknown = (field: string, values: object) =>
    Object.keys(values)
      .flatMap((name) => unknownParameter(name, manifest) ?? [])
      .map((mistake) => `\`search.${field}\`: ${mistake}`);
  return [
    ...unknown('parameters', parameters),
    ...Object.entries(mix).flatMap(([name, kinds]) => mixMistake(name, kinds) ?? []),
    ...upgrades.flatMap((upgrade, index) => [
      ...unknown(`upgrades.${index}.from`, upgrade.from),
      ...unknown(`upgrades.${index}.to`, upgrade.to ?? {}),
      ...[upgradeMistake(upgrade) ?? []].flat().map((mistake) => `\`search.upgrades.${index}\`: ${mistake}`),
    ]),
  ];
}

/** The names of a connection's further reads and writes are known only once it is open. */
function mixMistake(name: string, kinds: readonly string[]): string | undefined {
  const workload = workloadNamed(name);
  if (workload === undefined)
    return `\`search.mix\`: unknown workload "${name}": expected ${WORKLOAD_NAMES.join(', ')}${suggestion(name, WORKLOAD_NAMES)}`;
  const own = Object.keys(workload.kinds);
  const hasWays = Object.values(workload.kinds).some(({ method }) => Object.hasOwn(WAYS, method));
  const stranger = hasWays ? undefined : kinds.find((kind) => !own.includes(kind));
  return (
    stranger &&
    `\`search.mix.${name}\`: the workload has no "${stranger}": expected ${own.join(' or ')}${suggestion(stranger, own)}`
  );
}

function upgradeMistake({ from, to }: SearchUpgrade): string | undefined {
  if (Object.keys(from).length === 0) return "`from` is empty: expected values such as { version: '1.0' }";
  if (to !== undefined && hasValues(from, to)) return '`to` changes nothing: its values must differ from `from`';
  return undefined;
}
