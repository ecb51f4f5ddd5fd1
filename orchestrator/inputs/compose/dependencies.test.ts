import { expect, test } from '@jest/globals';
import { dependenciesOf } from './dependencies.ts';
import type { Layout } from './layout.ts';
import type { Service } from './project.ts';

const needs = (...names: string[]) => ({ depends_on: Object.fromEntries(names.map((name) => [name, {}])) });
const own = { build: {}, expose: ['3000'] };

function found(services: Record<string, Service>, entry: string, nodes: readonly string[]) {
  return dependenciesOf({
    project: { name: 'shop', services },
    started: Object.keys(services),
    entry: { service: entry, port: 80, path: '' },
    nodes: nodes.map((service) => ({ service, port: 3000, replica: 0 })),
  } as Partial<Layout> as Layout);
}

test('stores, and services of the team that the tested one calls, are dependencies', () => {
  const { tested, names, others } = found(
    {
      nginx: { image: 'nginx', ...needs('api', 'payments') },
      api: {
        ...own,
        environment: { PAYMENTS: 'http://payments:3000' },
        depends_on: { schema: { condition: 'service_completed_successfully' } },
      },
      payments: own,
      search: own,
      db: { image: 'postgres:16' },
      cache: { build: {} },
      schema: { build: {}, ...needs('db') },
      'db-seed': { image: 'postgres:16' },
      worker: { build: {}, ...needs('db') },
      web: { ...own, ...needs('api') },
      metrics: { image: 'prometheuscommunity/postgres-exporter', ...needs('db') },
      admin: { image: 'dpage/pgadmin4' },
    },
    'nginx',
    ['api', 'payments'],
  );
  expect(tested).toEqual(['api']);
  expect(names).toEqual(['payments', 'search', 'db', 'cache']);
  expect(Object.fromEntries(others.map(({ name, reason }) => [name, reason]))).toEqual({
    nginx: 'it takes the load',
    api: 'it is the tested service',
    schema: 'it runs only once',
    'db-seed': 'it runs only once',
    worker: 'nothing calls it',
    web: 'it is a client of the tested service',
    metrics: 'it only monitors',
    admin: 'it is an admin UI',
  });
});

test('a gateway that the team builds is the tested service, and those behind it are its dependencies', () => {
  const services = { gateway: { ...own, ...needs('orders') }, orders: own };
  expect(found(services, 'gateway', ['gateway', 'orders'])).toMatchObject({ tested: ['gateway'], names: ['orders'] });
});
