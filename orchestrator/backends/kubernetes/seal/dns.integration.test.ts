import { Resolver } from 'node:dns/promises';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { freePort } from '../../../programs/process/ports.ts';
import { serveDns } from './dns.ts';
import { routeOf } from './names.ts';

const DOMAIN = 'copy.svc.cluster.local';
const PODS = Array.from({ length: 500 }, (_, place) => `10.0.${place >> 8}.${place & 255}`);
const RECORDS: Record<string, unknown[]> = {
  [`A db.${DOMAIN}`]: PODS,
  [`SRV _sql._tcp.db.${DOMAIN}`]: [{ name: `db-0.db.${DOMAIN}`, port: 5432, priority: 0, weight: 1 }],
  'A login.example.com': ['192.0.2.1'],
};
const plan = {
  homes: ['shop'],
  services: ['db'],
  operated: [],
  aliases: {},
  allow: ['login.example.com', 'down.test'],
};
const seen: string[] = [];
const client = new Resolver({ tries: 1 });
let server: { close(): void };

beforeAll(async () => {
  const port = await freePort();
  const resolve = async (name: string, type: string) => {
    seen.push(`asked ${name}`);
    const code = name === 'down.test' ? 'ETIMEOUT' : 'ENOTFOUND';
    return RECORDS[`${type} ${name}`] ?? Promise.reject({ code });
  };
  server = await serveDns(
    { port, host: '127.0.0.1' },
    {
      resolve,
      route: (name) => routeOf(name, plan, DOMAIN),
      open: async (host, _, addresses) => void seen.push(`opened ${addresses} of ${host}`),
      blocked: (from, host) => void seen.push(`blocked ${from} from ${host}`),
    },
  );
  client.setServers([`127.0.0.1:${port}`]);
});
afterAll(() => server.close());

test('answers for a name at home with all pods of the copy, also if they need TCP', async () => {
  expect(await client.resolve4('db.shop.svc.cluster.local')).toEqual(PODS);
  expect(await client.resolveSrv('_sql._tcp.db.shop')).toMatchObject([{ name: `db-0.db.${DOMAIN}`, port: 5432 }]);
});

test('opens the seal for an allowed name, and records one attempt for a blocked one', async () => {
  seen.length = 0;
  expect(await client.resolve4('Login.example.com')).toEqual(['192.0.2.1']);
  await expect(client.resolve4('pay.example.com')).rejects.toMatchObject({ code: 'ENOTFOUND' });
  await expect(client.resolve6('pay.example.com')).rejects.toMatchObject({ code: 'ENOTFOUND' });
  expect(seen).toEqual([
    'asked login.example.com',
    'opened 192.0.2.1 of login.example.com',
    'blocked 127.0.0.1 from pay.example.com',
  ]);
});

test("passes a failure of the cluster's DNS on as one", async () => {
  await expect(client.resolve4('down.test')).rejects.toMatchObject({ code: 'ESERVFAIL' });
});
