/** Validates a manifest's `claims` and `search`, also where they are functions of the parameters. */
import { boolean, custom, optional, union } from 'zod';
import { ISOLATION_LEVELS } from '../../../api/claims.ts';
import type { ParameterValues, SearchSpace, SystemManifest } from '../../../api/system.ts';
import { messageOf } from '../../../basics/message_of.ts';
import { callable, list, object, oneOf, record, schemaMistakes, text } from '../../../basics/zod_messages.ts';
import { WORKLOADS } from '../../../loadtests/workloads/list.ts';
import { FAULT_KINDS, unknownParameter } from '../../model/index.ts';

const WORKLOAD_NAMES = WORKLOADS.map(({ name }) => name);

const SHAPES = {
  claims: object({
    isolation: optional(oneOf(ISOLATION_LEVELS)),
    delivery: optional(oneOf(['exactly-once', 'at-least-once'])),
    ordered: optional(boolean('true or false')),
    convergesWithinSeconds: optional(
      custom<number | 'never'>(
        (it) => it === 'never' || (Number.isInteger(it) && Number(it) >= 1 && Number(it) <= 3600),
        "a whole number from 1 to 3600, or 'never'",
      ),
    ),
  }),
  search: object({
    workloads: optional(list(oneOf(WORKLOAD_NAMES), 1)),
    faults: optional(list(oneOf(FAULT_KINDS))),
    parameters: optional(record(list(text("a text in quotes, such as '100'", /^/), 1))),
  }),
};

export const CLAIMS = union([callable('(parameters) => claims, or an object'), SHAPES.claims]);
export const SEARCH = union([callable('(parameters) => limits, or an object'), SHAPES.search]);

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
    const shape = schemaMistakes(object({ [name]: SHAPES[name] }), { [name]: value });
    if (shape.length > 0 || name === 'claims') return shape;
    const varied = Object.keys((value as SearchSpace).parameters ?? {});
    return varied.flatMap((each) => unknownParameter(each, manifest) ?? []).map((it) => `\`search.parameters\`: ${it}`);
  });
}
