import { expect, test } from '@jest/globals';
import type { Id, Vertex } from '../core/types.ts';
import { ContentCache } from './content_cache.ts';

const vertexOf = (id: Id) => ({ id, height: 0, transactions: { length: 32 } }) as Vertex;

test('older vertices are known by their ids and read from the archive; one that is damaged there is not known any more', async () => {
  const vertices = Array.from({ length: 100 }, (_, place) => vertexOf(`v${place}`));
  const intact = vertices.slice(1);
  const cache = new ContentCache({
    find: async (ids) => ({ vertices: intact.filter(({ id }) => ids.includes(id)), reports: [] }),
  });
  for (const vertex of vertices) cache.keepVertex(vertex);
  const ids = ['v0', 'v1', 'v99'];
  expect(ids.filter((id) => cache.has(id))).toEqual(['v99']);
  expect(ids.filter((id) => cache.hasVertex(id))).toEqual(ids);
  expect((await cache.find(ids)).vertices.map(({ id }) => id)).toEqual(['v99', 'v1']);
  expect(ids.filter((id) => cache.hasVertex(id))).toEqual(['v1', 'v99']);
});
