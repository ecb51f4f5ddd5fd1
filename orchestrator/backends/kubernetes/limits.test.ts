import { expect, test } from '@jest/globals';
import { conflictOfNames, missingOverlay } from './limits.ts';

test('a system without a kustomization is refused, unless --overlay names a folder', () => {
  const loaded = { home: import.meta.dirname, manifest: { name: 'shop' }, scenario: {} } as never;
  expect(missingOverlay(loaded, undefined, import.meta.dirname)).toContain('shop has no pods: put a kustomization');
  expect(missingOverlay(loaded, 'pods', import.meta.dirname)).toBeUndefined();
});

test("a group may have the system's name, unless the nodes beside the groups need it", () => {
  expect(conflictOfNames({ name: 'shop', groups: { shop: {}, db: {} } } as never)).toBeUndefined();
  expect(conflictOfNames({ name: 'shop', groups: { shop: {}, node: {} } } as never)).toContain('rename the group');
});
