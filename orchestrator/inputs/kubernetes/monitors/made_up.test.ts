import { expect, test } from '@jest/globals';
import { podsOfMembers } from './made_up.ts';
import { chartOf, deployment, service } from './testing/charts.ts';

const SHOP = chartOf(
  deployment('shop-worker'),
  deployment('shop-jobs', { 'app.kubernetes.io/component': 'mailer' }),
  deployment('shop'),
  service('shop'),
);
const podsOf = (members: string[], nodes = members) =>
  podsOfMembers(SHOP, { path: 'chart' }, members, nodes).map((pod) => pod?.metadata.name);

test('a member is the workload with its name, and a node that is left over is the tested one', () => {
  expect(podsOf(['web', 'web', 'worker', 'mailer', 'redis'], ['web', 'worker'])).toEqual([
    'shop-6b7d9c8f5d-xxxx0',
    'shop-6b7d9c8f5d-xxxx1',
    'shop-worker-6b7d9c8f5d-xxxx0',
    'shop-jobs-6b7d9c8f5d-xxxx0',
    undefined,
  ]);
});

test('a proxy in front does not take the pod of the service behind it', () => {
  expect(podsOf(['nginx', 'shop'])).toEqual([undefined, 'shop-6b7d9c8f5d-xxxx0']);
});
