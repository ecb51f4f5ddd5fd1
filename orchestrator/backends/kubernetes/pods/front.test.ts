import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { service, shop, withChart, workload } from '../testing/chart.ts';
import { planFront } from './front.ts';

const folder = mkdtempSync(join(tmpdir(), 'gameday-front-'));
afterAll(() => rmSync(folder, { recursive: true }));

const API = '10.0.0.1:80';
const services = shop()
  .filter(({ kind }) => kind === 'Service')
  .map((each) => ({
    ...each,
    spec: { ...each.spec, clusterIP: each.metadata.name === 'api' ? '10.0.0.1' : '10.0.0.2' },
  }));

let count = 0;
function plan(text: string) {
  count += 1;
  const script = join(folder, `${count}.js`);
  writeFileSync(script, `import http from 'k6/http';\n${text}`);
  return planFront(script, withChart(), services)!;
}

const withDefault = (url: string) => plan(`const BASE = __ENV.BASE_URL || '${url}';\nhttp.get(\`\${BASE}/a\`);`).front;

test.each([
  ['http://localhost:8080/v1', 'localhost:8080'],
  ['http://shop.example', 'shop.example:80'],
  ['http://api.shop.svc.cluster.local', 'api.shop.svc.cluster.local:80'],
])('%s stays, and leads to the Service', (url, key) => {
  const { values, hosts } = withDefault(url);
  expect([values, hosts[key]]).toEqual([[{ BASE_URL: url }], API]);
});

test.each(['https://shop.example/v1', 'http://staging.example/v1', 'http://api.production/v1'])(
  '%s is replaced',
  (url) => {
    const { values, hosts } = withDefault(url);
    expect(values).toEqual([{ BASE_URL: 'http://api:80/v1' }]);
    expect(Object.keys(hosts).filter((key) => key.startsWith(new URL(url).host))).toEqual([]);
  },
);

test('one address on this machine means the entry, but of two it is not known which', () => {
  expect(plan(`http.get('http://localhost:3000/a');`).front.hosts['localhost:3000']).toBe(API);
  const { hosts } = plan(`http.get('http://localhost:3000/a'); http.get('http://localhost:9000/b');`).front;
  expect(Object.keys(hosts).filter((key) => key.startsWith('localhost'))).toEqual([]);
});

test('only requests to the tested workload count as its load', () => {
  const { routes } = plan('');
  expect(routes.tested).toEqual(['api']);
  expect(routes.all).toContainEqual({ address: 'db:5432', service: 'db' });
});

test('a proxy in front of `kubernetes.tested` does not count as tested', () => {
  const script = join(folder, 'proxied.js');
  writeFileSync(script, `import http from 'k6/http';\nhttp.get(__ENV.BASE_URL);\nhttp.get('http://db:5432');`);
  const proxy = service('edge', 80);
  const manifest = withChart([...shop(), workload('Deployment', 'edge', 1), proxy], { entry: 'edge', tested: ['api'] });
  const { routes, called } = planFront(script, manifest, [...services, proxy])!;
  expect([routes.tested, routes.behind, called]).toEqual([['api'], { edge: ['api'] }, ['edge', 'db']]);
});
