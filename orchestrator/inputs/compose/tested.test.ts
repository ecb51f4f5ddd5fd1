import { expect, test } from '@jest/globals';
import { layoutOf } from './layout.ts';
import type { ComposeProject } from './project.ts';
import { testedOf } from './tested.ts';

const on = (...names: string[]) => ({ depends_on: Object.fromEntries(names.map((name) => [name, {}])) });
const OPENRESTY = { image: 'openresty/openresty' };

/** The first node is the entry. */
function found(services: object, nodes: readonly string[], tested?: readonly string[]) {
  const compose = { file: '', services: nodes.map((name) => `${name}:80`), ...(tested && { tested }) };
  return testedOf(layoutOf({ name: 'shop', services } as ComposeProject, undefined, { compose }));
}

test.each<[string, object, string[], string[]]>([
  ['an unknown proxy', { front: on('orders'), orders: {} }, ['front', 'orders'], ['orders']],
  ['one that is the only node', { front: { command: ['--to=orders:80'] }, orders: {} }, ['front'], ['orders']],
  ['one that names nothing', { front: {}, api: {} }, ['front', 'api'], ['api']],
  ['a proxy before its workers', { nginx: on('worker1'), worker1: {} }, ['nginx'], ['worker1']],
  ['an application with a worker', { shop: on('worker'), worker: {} }, ['shop', 'worker'], ['shop', 'worker']],
  ['an application with a database', { shop: on('db', 'pay'), db: {}, pay: {} }, ['shop'], ['shop']],
  ['an application by its name', { api: on('pay'), pay: {} }, ['api'], ['api']],
  ['an application beside another', { shop: {}, reports: {} }, ['shop'], ['shop']],
  ['OpenResty beside a worker', { shop: OPENRESTY, worker: {} }, ['shop'], ['shop']],
])('with %s, the services under test are known', (_, services, nodes, tested) => {
  expect(found(services, nodes).tested).toEqual(tested);
});

test('`compose.tested` says which service is the application', () => {
  const services = { shop: OPENRESTY, reports: {} };
  expect(found(services, ['shop'])).toEqual({ tested: ['reports'], behind: { shop: ['reports'] } });
  expect(found(services, ['shop'], ['shop'])).toEqual({ tested: ['shop'], behind: {} });
  expect(() => found(services, ['shop'], ['shoq'])).toThrow('`compose.tested` names shoq, which a run does not start');
});

test('a proxy leads to the services that it names, or else to all but workers', () => {
  const behind = (nginx: object) =>
    found({ nginx, orders: {}, auth: {}, worker: {} }, ['nginx', 'orders', 'auth', 'worker']).behind;
  expect(behind(on('orders'))).toEqual({ nginx: ['orders'] });
  expect(behind({})).toEqual({ nginx: ['orders', 'auth'] });
});
