import { expect, test } from '@jest/globals';
import { DNS_SERVER, routeOf } from './names.ts';

const DOMAIN = 'copy.svc.k8s.test';
const plan = {
  homes: ['shop'],
  services: ['api', 'db', 'pay', 'old', 'loop'],
  operated: ['pg'],
  aliases: { pay: 'pay.example.com.', old: 'api.shop.svc.cluster.local', loop: 'loop.shop' },
  allow: ['login.example.com', '*.s3.test:443', 'auth.platform'],
};
const route = (name: string) => routeOf(name, plan, DOMAIN);

test.each([
  [`api.${DOMAIN}`, `api.${DOMAIN}`],
  ['api.shop', `api.${DOMAIN}`],
  ['api.copy.svc', `api.${DOMAIN}`],
  ['db-0.db.shop.svc.cluster.local', `db-0.db.${DOMAIN}`],
  ['_sql._tcp.db.shop.svc', `_sql._tcp.db.${DOMAIN}`],
  ['pg-rw.shop.svc', `pg-rw.${DOMAIN}`],
  ['10-0-0-1.shop.pod.cluster.local', '10-0-0-1.copy.pod.k8s.test'],
  [`old.${DOMAIN}`, `api.${DOMAIN}`],
  [`loop.${DOMAIN}`, `loop.${DOMAIN}`],
  ['kubernetes.default.svc', 'kubernetes.default.svc.k8s.test'],
  ['kube-dns.kube-system.svc.cluster.local', DNS_SERVER],
])('redirects %s into the copy', (name, asked) => {
  expect(route(name)).toEqual({ asks: [asked] });
});

test.each([
  ['api.example.com', 'api.example.com'],
  ['www.example.shop', 'www.example.shop'],
  ['redis', 'redis'],
  ['redis.shop.svc.cluster.local', 'redis.shop.svc.cluster.local'],
  ['db.production.svc.k8s.test', 'db.production.svc.k8s.test'],
  ['_mongodb._tcp.atlas.example.com', 'atlas.example.com'],
  [`pay.${DOMAIN}`, 'pay.example.com'],
])('blocks %s, and asks nobody', (name, host) => {
  expect(route(name)).toEqual({ asks: [], host });
});

test('does not take a Service without a ready pod for a blocked host, which would excuse a failure', () => {
  expect(['db', 'db-0.db', 'pg-rw'].map(route)).toEqual([{ asks: [] }, { asks: [] }, { asks: [] }]);
});

test('looks an allowed name up as a pod at home would', () => {
  expect(route('a.s3.test')).toEqual({ asks: ['a.s3.test'], host: 'a.s3.test' });
  expect(route('auth.platform').asks).toEqual(['auth.platform.svc.k8s.test', 'auth.platform']);
});
