import { expect, test } from '@jest/globals';
import { requireRights } from './access.ts';
import { object } from './testing/chart.ts';

/** Grants every right but `update`. */
const kubectl = {
  namespace: 'mine',
  run: async (_: unknown, { input }: { input: string }) =>
    JSON.parse(input)
      .items.map(
        ({ spec }: { spec: { resourceAttributes: { verb: string } } }) => spec.resourceAttributes.verb !== 'update',
      )
      .join('\n'),
};
const check = (...objects: ReturnType<typeof object>[]) =>
  requireRights(kubectl as never, objects, false, new AbortController().signal);

test('a run needs the right `update` only for the objects that it replaces', async () => {
  expect(await check(object('Secret', 'a'), object('Secret', 'b'), object('ServiceAccount', 'own'))).toEqual([]);
  await expect(check(object('Secret', 'a'), object('Secret', 'a'))).rejects.toThrow('secrets: update');
  await expect(check(object('ServiceAccount', 'default'))).rejects.toThrow('serviceaccounts: update');
});
