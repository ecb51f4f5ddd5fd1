import { expect, test } from '@jest/globals';
import { RouteTable } from './route_table.ts';

test('tells which methods a path has', () => {
  const routes = new RouteTable();
  routes.add('/api/kv', ['POST']);
  routes.add('/api/kv', ['GET', 'HEAD']);
  routes.add('/api/kv/:id', ['PUT']);
  expect(routes.allowedMethods('/api/kv')).toEqual(['GET', 'HEAD', 'POST']);
  expect(routes.allowedMethods('/api/kv/7')).toEqual(['PUT']);
  expect(routes.allowedMethods('/api/kv/7/8')).toEqual([]);
  expect(routes.allowedMethods('/api/kv/')).toEqual([]);
  expect(routes.allowedMethods('/apiXkv')).toEqual([]);
});
