/** Operations at random, and what they must make: one after the other, in their order. */
import { hash } from 'node:crypto';
import * as fc from 'fast-check';
import type { ElementState } from '../element.ts';
import { compare, type Entry, type Operation, type PropertyValue, seal } from '../operation.ts';

export const hashText = (text: string): string => hash('sha256', text).slice(0, 32);

const value = fc.oneof(fc.integer({ min: 0, max: 5 }), fc.constantFrom('a', 'b', true, [1, 2]));
const name = fc.constantFrom('x', 'y', 'z', '__proto__');
const properties = fc.uniqueArray(fc.tuple(name, value), { selector: ([key]) => key, maxLength: 3 });
const changes = fc.uniqueArray(fc.tuple(name, fc.option(value)), {
  selector: ([key]) => key,
  minLength: 1,
  maxLength: 3,
});
/** Few times and ids, so that operations meet. */
const about = fc.record({
  element: fc.constantFrom('node', 'edge'),
  id: fc.constantFrom('a', 'b', 'c'),
  time: fc.integer({ min: 1, max: 12 }),
  written: fc.constant(0),
  by: fc.constant('n'),
  /** A life is named after a removal, which need not be among the generated operations. */
  life: fc.constantFrom('', '', 'one', 'other'),
});
const end = fc.constantFrom('a', 'b', 'c');

const operation = fc
  .record({
    about,
    action: fc.constantFrom('put', 'put', 'change', 'change', 'remove'),
    properties,
    changes,
    from: end,
    to: end,
  })
  .map(({ about: it, action, properties: whole, changes: some, from, to }): Operation => {
    if (action === 'remove') return { ...it, action } as Operation;
    if (action === 'change') return { ...it, action, properties: Object.fromEntries(some) } as Operation;
    const ends = it.element === 'edge' ? { from, to } : {};
    return { ...it, action, type: 't', properties: Object.fromEntries(whole), ...ends } as Operation;
  });

export const entries = fc
  .uniqueArray(operation, { selector: (it) => JSON.stringify(it), maxLength: 24 })
  .map((operations) => operations.map((it) => seal(it, hashText)));

/** A reference implementation of `Element`: computes the state of one element in the simplest way. */
export function resolved(all: readonly Entry[]): Pick<ElementState, 'type' | 'properties'> | null {
  const sorted = all.toSorted(compare);
  const ended = new Set(sorted.flatMap(({ operation }) => (operation.action === 'remove' ? operation.life : [])));
  const creations = sorted.filter(({ operation }) => operation.action === 'put' && !ended.has(operation.life));
  const alive = new Set(creations.map(({ operation }) => operation.life));
  const creation = creations.at(-1);
  if (creation?.operation.action !== 'put') return null;
  const { type, from, to, properties } = creation.operation;
  const values = new Map<string, PropertyValue>(Object.entries(properties));
  for (const { operation } of sorted)
    if (operation.action === 'change' && alive.has(operation.life))
      for (const [key, value] of Object.entries(operation.properties))
        if (value === null) values.delete(key);
        else values.set(key, value);
  return { type, properties: Object.fromEntries(values), ...(from === undefined ? {} : { from, to }) };
}
