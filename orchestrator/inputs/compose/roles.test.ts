import { expect, test } from '@jest/globals';
import { hasBackingName, isBacking, takesNoLoad } from './roles.ts';

test.each([
  'edoburu/pgbouncer:1.22',
  'dpage/pgadmin4',
  'mcr.microsoft.com/mssql/server:2022-latest',
  'provectuslabs/kafka-ui',
  'redis/redis-stack-server@sha256:ab',
  'quay.io/prometheuscommunity/postgres-exporter',
  'neo4j:5',
])('%s takes no load', (image) => {
  expect(takesNoLoad({ image })).toBe(true);
});

test.each(['postgrest/postgrest', 'acme/redis-api', 'acme/contemporary', 'redis.example.org:5000/shop'])(
  '%s may be the application',
  (image) => {
    expect(isBacking({ image })).toBe(false);
  },
);

test('a database that the team builds is known by its port', () => {
  expect(takesNoLoad({ build: {}, ports: [{ target: 5432 }] })).toBe(true);
  expect(takesNoLoad({ build: {}, ports: [{ target: 6379 }, { target: 8080 }] })).toBe(false);
});

test('a name counts unless it ends like that of an application', () => {
  const names = ['cache-exporter', 'orders_db', 'kafka-consumer', 'feedback'];
  expect(names.filter(hasBackingName)).toEqual(['cache-exporter', 'orders_db']);
});
