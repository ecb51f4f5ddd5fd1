/** JSON Schemas of requests and answers. */

const integer = { type: 'integer' } as const;
const text = { type: 'string' } as const;

/**
 * The schema of a counter's name. Dots, slashes and colons structure names. `*`, `>`, spaces and control characters are
 * refused, because they have a special meaning in NATS, logs or terminals.
 */
const NAME = {
  type: 'string',
  minLength: 1,
  maxLength: 128,
  pattern: '^[A-Za-z0-9_][A-Za-z0-9_.:/-]*$',
} as const;

export const counterPath = { type: 'object', properties: { name: NAME }, required: ['name'] } as const;

/** No body at all is one. */
export const amountBody = {
  type: 'object',
  properties: { by: { type: 'integer', minimum: 1, maximum: Number.MAX_SAFE_INTEGER } },
  additionalProperties: false,
  nullable: true,
} as const;

const LIST_LIMIT_MAX = 10_000;
export const listQuery = {
  type: 'object',
  properties: { limit: { type: 'integer', minimum: 1, maximum: LIST_LIMIT_MAX, default: 1000 }, after: NAME },
  additionalProperties: false,
} as const;

export const counterValue = {
  type: 'object',
  properties: { name: text, value: integer },
  required: ['name', 'value'],
} as const;

export const counterAnswer = {
  type: 'object',
  properties: { name: text, value: integer, repeated: { type: 'boolean' } },
  required: ['name', 'value', 'repeated'],
} as const;

export const counterValues = { type: 'array', items: counterValue } as const;
