import { expect, test } from '@jest/globals';
import { conflictOfNames, overlayMistake } from './limits.ts';

test('a system without a kustomization is refused', async () => {
  const loaded = { home: import.meta.dirname, manifest: { name: 'shop' }, scenario: {} } as never;
  const host = { workingDirectory: import.meta.dirname, signal: new AbortController().signal } as never;
  expect(await overlayMistake(loaded, {}, host)).toContain('shop has no pods: name your chart');
});

test("a group may have the system's name, unless the nodes beside the groups need it", () => {
  expect(conflictOfNames({ name: 'shop', groups: { shop: {}, db: {} } } as never)).toBeUndefined();
  expect(conflictOfNames({ name: 'shop', groups: { shop: {}, node: {} } } as never)).toContain('rename the group');
});
