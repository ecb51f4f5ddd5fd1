import type { ErrorObject } from 'ajv';
import { counted } from '../../basics/counted.ts';
import { nearest } from '../../basics/suggestion.ts';

/**
 * Describes a violation of a schema in one sentence, with the value and the rule: `body.key = 5: requires a string`.
 * The error must come from an ajv with `verbose: true`.
 * @param root what the value is to the reader, e.g. `body`
 */
export function describeViolation(error: ErrorObject, root: string): string {
  const path = root + error.instancePath.replaceAll('/', '.');
  const shown = `${path} = ${abbreviate(error.data)}`;
  const parameters: Record<string, unknown> = error.params;
  switch (error.keyword) {
    case 'required':
      return `${path} is missing "${parameters.missingProperty}"`;
    case 'additionalProperties':
      return `${path} has no field "${abbreviateText(String(parameters.additionalProperty))}": ${knownFields(error)}`;
    case 'type':
      return `${shown}: requires ${article(String(parameters.type))}`;
    case 'enum':
      return `${shown}: requires one of ${(parameters.allowedValues as unknown[]).map((value) => JSON.stringify(value)).join(', ')}`;
    case 'minLength':
      return `${shown}: requires at least ${counted(Number(parameters.limit), 'character')}`;
    case 'maxLength':
      return `${shown}: requires at most ${parameters.limit} characters, has ${String(error.data).length}`;
    case 'minimum':
    case 'maximum':
    case 'exclusiveMinimum':
    case 'exclusiveMaximum':
      return `${shown}: requires a number ${parameters.comparison} ${parameters.limit}`;
    case 'minProperties':
      return `${path} requires at least ${counted(Number(parameters.limit), 'field')}: ${knownFields(error)}`;
    default:
      return `${shown}: ${error.message ?? `breaks the rule "${error.keyword}"`}`;
  }
}

function knownFields(error: ErrorObject): string {
  const names = Object.keys((error.parentSchema?.properties as object | undefined) ?? {});
  const meant = nearest(String(error.params.additionalProperty ?? ''), names);
  return meant === undefined ? `the fields are ${names.join(', ')}` : `did you mean "${meant}"?`;
}

const VALUE_CHARACTERS_MAX = 60;

/** Returns a value as JSON, cut so that a message stays one line. */
function abbreviate(value: unknown): string {
  // JSON has no word for Infinity.
  return abbreviateText((typeof value === 'number' ? undefined : JSON.stringify(value)) ?? String(value));
}

export function abbreviateText(text: string): string {
  return text.length <= VALUE_CHARACTERS_MAX ? text : `${text.slice(0, VALUE_CHARACTERS_MAX)}…`;
}

function article(noun: string): string {
  return /^[aeiou]/.test(noun) ? `an ${noun}` : `a ${noun}`;
}
