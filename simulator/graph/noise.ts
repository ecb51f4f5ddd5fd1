/** Messages of a broken or later release. No node may take an operation from them, or fail on them. */

import { LIMITS } from '../../services/graph/core/operation.ts';

export const STRANGER = 'stranger';

const REMOVAL = { element: 'node', id: 'all0', life: '', time: 1, written: 1, by: STRANGER, action: 'remove' };
const PUT = { ...REMOVAL, action: 'put', type: 't', properties: {} };

const OPERATIONS = [
  'not JSON',
  JSON.stringify({ ...PUT, type: 'half' }).replace('half', '\ud800'),
  ...[
    [],
    { ...PUT, properties: { text: 'x'.repeat(2 * LIMITS.textCharacters) } },
    { ...REMOVAL, action: 'change' },
    { ...REMOVAL, written: '1' },
    { ...REMOVAL, id: '' },
    { ...REMOVAL, element: 'graph' },
    { ...PUT, properties: 1 },
    { ...PUT, properties: { deep: { deeper: {} } } },
    { ...PUT, element: 'edge' },
  ].map((operation) => JSON.stringify(operation)),
];

/** The texts of such messages, as the named node would get them. */
export function noiseFor(to: string): readonly string[] {
  const letters = [
    { kind: 'operations', texts: OPERATIONS, traces: [] },
    { kind: 'hello', root: 'no hash', memory: { prunedUntil: 0, completeUntil: 0 } },
    { kind: 'ask', to, prefixes: ['no prefix'] },
    { kind: 'later' },
  ];
  return ['not JSON', '[]', ...letters.map((letter) => JSON.stringify({ from: STRANGER, ...letter }))];
}
