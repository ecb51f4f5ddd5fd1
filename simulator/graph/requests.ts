/** The requests that the operations of a plan stand for. */

import type { ChangeRequest } from '../../services/graph/core/author.ts';
import { type Action, LIMITS, type Properties } from '../../services/graph/core/operation.ts';
import type { GraphOperation } from './types.ts';

/** The elements that all clients change. The last id has more UTF-16 units than the limit, but fewer characters. */
export const SHARED_IDS = [
  ...Array.from({ length: 9 }, (_, place) => `all${place}`),
  '𝄞'.repeat(LIMITS.idCharacters / 2 + 1),
];

export function requestFor(operation: GraphOperation, sent: number | undefined): ChangeRequest {
  const { element, id, extra } = operation;
  return { element, id, action: actionFor(operation), sent, isCreatedOnce: extra === 'created-once' };
}

export function isTooLarge({ type, extra }: GraphOperation): boolean {
  return (extra === 'long' && type !== 'remove') || (extra === 'many' && type === 'change');
}

function actionFor(operation: GraphOperation): Action {
  const { type, element, value, extra } = operation;
  if (type === 'remove') return { action: 'remove' };
  const properties = { value, [`p${value % 3}`]: value, ...furtherProperties(operation) };
  const unset = extra === 'unset' ? { [`p${(value + 1) % 3}`]: null } : {};
  if (type === 'change') return { action: 'change', properties: { ...properties, ...unset } };
  const ends = { from: SHARED_IDS[value % 3]!, to: SHARED_IDS[value % 4]! };
  return { action: 'put', type: `t${value % 2}`, properties, ...(element === 'edge' ? ends : {}) };
}

function furtherProperties(operation: GraphOperation): Properties {
  const { extra, value } = operation;
  if (extra === 'list') return { values: [value, 'text', true] };
  if (!isTooLarge(operation)) return {};
  if (extra === 'long') return { text: 'x'.repeat(LIMITS.textCharacters) };
  return Object.fromEntries(Array.from({ length: LIMITS.properties }, (_, place) => [`q${place}`, place]));
}
