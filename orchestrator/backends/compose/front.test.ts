import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { codeOfSource } from '../../files/javascript/testing/code.ts';
import type { Aliases } from '../../inputs/compose/hosts.ts';
import { layoutOf } from '../../inputs/compose/layout.ts';
import type { ComposeProject } from '../../inputs/compose/project.ts';
import { hostPortOf, matchingKey, routeOf } from '../../model/routes.ts';
import { localAliases } from '../../programs/k6/machine_addresses.ts';
import { portsToPublish } from './addresses.ts';
import { callsOf, planFront } from './front.ts';
import { scriptVariables, type Values } from './script_address.ts';

const ports = (...pairs: string[]) =>
  pairs.map((pair) => ({ published: pair.split(':')[0], target: Number(pair.split(':')[1]) }));
const SERVICES = {
  nginx: { image: 'nginx', ports: ports('80:80', '443:443') },
  api: { expose: ['3000'] },
  orders: { ports: ports('8082:3000') },
  user_service: {},
  cart_service: {},
  grafana: { image: 'grafana/grafana', ports: ports('3000:3000') },
};

interface Given {
  readonly services?: object;
  readonly nodes?: readonly string[];
  readonly entry?: string;
  /** The variables of the project's k6 service. */
  readonly k6?: Values;
  readonly environment?: Values;
  readonly shell?: Values;
  readonly hosts?: Aliases;
  readonly allow?: string[];
}

function plan(source: string, given: Given = {}) {
  const services = { ...SERVICES, ...given.services, k6: { image: 'grafana/k6', environment: given.k6 } };
  const compose = { file: '', services: given.nodes ?? ['api'], entry: given.entry ?? 'nginx' };
  const layout = layoutOf({ name: 'shop', services } as ComposeProject, undefined, { compose });
  const { shell = {}, hosts: ownHosts = {} } = given;
  const environment = { ...scriptVariables(layout), ...given.environment };
  const script = {
    code: codeOfSource(source, 'load.js'),
    environment,
    shell,
    ownHosts,
    aliases: ownHosts,
    allow: given.allow,
  };
  const called = callsOf(layout, script).map(({ place }) => place);
  const publications = portsToPublish(layout, called).map((each, index) => ({ ...each, published: 20_000 + index }));
  const { front, routes } = planFront(layout, script, publications);
  /** Says where k6 connects for a URL. */
  const reach = (url: string) => {
    const { host, port } = hostPortOf(url)!;
    const keys = Object.keys(front.hosts);
    const target = front.hosts[matchingKey(keys, `${host}:${port}`) ?? matchingKey(keys, host) ?? ''];
    if (target === undefined) return 'nowhere';
    const { service, replica, port: inner } = publications.find((each) => target === `127.0.0.1:${each.published}`)!;
    return `${service}${replica > 0 ? `#${replica}` : ''}:${inner}`;
  };
  return { ...front, routes, reach, environment, url: front.values[0]!.BASE_URL! };
}

const withDefault = (url: string) => `const base = __ENV.BASE_URL || '${url}';`;

test.each([
  ['http://localhost', 'nginx:80'],
  ['https://localhost/v1', 'nginx:443'],
  ['http://user:word@127.0.0.1:80/', 'nginx:80'],
  ['http://[::1]', 'nginx:80'],
  ['http://host.docker.internal', 'nginx:80'],
  ['wss://app.localhost/feed', 'nginx:443'],
  ['https://shop.test', 'nginx:443'],
  ['http://api.local', 'nginx:80'],
  ['http://shop.example.org', 'nginx:80'],
  ['http://nginx', 'nginx:80'],
  ['http://shop_nginx_1', 'nginx:80'],
])('the default %s stays, and leads to %s', (written, place) => {
  const { url, reach, routes } = plan(withDefault(written));
  expect({ url, place: reach(url) }).toEqual({ url: written, place });
  expect(routeOf(routes, url)?.service).toBe('nginx');
});

test.each<[string, string, Given, string]>([
  ['no default', '__ENV.BASE_URL', {}, 'http://localhost'],
  ['no default, and TLS', '__ENV.BASE_URL', { entry: 'nginx:443' }, 'https://localhost'],
  ['a default in a constant', "const a = 'http://shop.test'; __ENV.BASE_URL || a", {}, 'http://shop.test'],
  ['staging', withDefault('http://staging.example.org/v1'), {}, 'http://localhost/v1'],
  ['a public name on another port', withDefault('https://shop.example.org'), {}, 'http://localhost'],
  ['a port of a service that is left out', withDefault('http://localhost:3000'), {}, 'http://localhost'],
  ['another entry', withDefault('http://localhost/v1'), { entry: 'orders' }, 'http://localhost:8082/v1'],
  ["the entry's path", withDefault('https://shop.test/v1'), { entry: 'nginx/v2' }, 'https://shop.test/v2'],
  ["the k6 service's value", withDefault('http://localhost'), { k6: { BASE_URL: 'http://nginx/a' } }, 'http://nginx/a'],
  [
    'staging in the k6 service',
    withDefault('http://a.test'),
    { k6: { BASE_URL: 'https://b.example' } },
    'http://a.test',
  ],
  ["the shell's value", withDefault('http://localhost'), { shell: { BASE_URL: 'https://a.test' } }, 'https://a.test'],
  ['a site in the shell', withDefault('http://a.test'), { shell: { BASE_URL: 'http://b.example' } }, 'http://a.test'],
])('with %s, the script gets the address of the team', (_, source, given, expected) => {
  const { url, reach } = plan(source, given);
  expect(url).toBe(expected);
  expect(reach(url).split(':')[0]).toBe(given.entry === 'orders' ? 'orders' : 'nginx');
});

test('an address that gives way to the entry is reported', () => {
  expect(plan(withDefault('http://localhost'), { entry: 'orders' }).warnings).toEqual([
    expect.stringContaining('BASE_URL points to nginx (http://localhost), but the run sets it to orders'),
  ]);
});

test('a script with several services keeps all its addresses, whichever is the entry', () => {
  const source = `${withDefault('http://localhost:8082')} __ENV.SHOP_URL || 'http://localhost'; connect('api:50051')`;
  const { values, reach } = plan(source);
  expect(values).toEqual([{ BASE_URL: 'http://localhost:8082' }]);
  expect(['localhost:8082', 'localhost', 'api:50051'].map(reach)).toEqual(['orders:3000', 'nginx:80', 'api:50051']);
});

test("the k6 service's variables stay, apart from k6's options and other machines", () => {
  const inside = { JOBS_HOST: 'orders', JOBS_PORT: '81', LOGIN_URL: 'http://nginx/login', USERS: '5' };
  const k6 = { ...inside, API_URL: 'staging', CART_URL: 'https://cart.example', K6_OUT: 'x' };
  const { environment, reach } = plan('[__ENV.BASE_URL, __ENV.JOBS_HOST, __ENV.JOBS_PORT]', { k6 });
  expect(environment).toEqual(inside);
  expect(reach('orders:81')).toBe('orders:81');
});

test('a host and a port in two variables stay', () => {
  const { values } = plan("[__ENV.HOST || 'localhost', __ENV.PORT || 8082]", { entry: 'orders' });
  expect(values).toEqual([{ HOST: 'localhost', PORT: '8082' }]);
});

test("no name leads to the user's own published ports, and a site's name never leads to the real site", () => {
  const { reach } = plan(withDefault('http://shop.example.org'));
  const urls = ['https://redirected.example', '127.0.0.2:8082', 'localhost:3000', 'shop.example.org:8443'];
  expect(urls.map(reach)).toEqual(['nginx:443', 'orders:3000', 'nginx:80', 'nowhere']);
});

test('a login server that the script names is not taken for a site of the project', () => {
  const source = `${withDefault('http://shop.example.org')} 'https://login.example.org/token'; 'https://www.shop.test'`;
  expect(plan(source).others).toEqual([{ host: 'login.example.org', port: 443 }]);
});

test('with an allowed wildcard, the ports of the web lead into the copy only under the names of this machine', () => {
  const { reach } = plan(withDefault('http://localhost'), { allow: ['*.example.org'] });
  const urls = ['https://login.example.org', 'https://localhost', 'https://www.shop.test'];
  expect(urls.map(reach)).toEqual(['nowhere', 'nginx:443', 'nginx:443']);
});

test.each<Aliases>([
  { 'shop.example.org': '127.0.0.1:8082' },
  { 'shop.example.org:443': '127.0.0.1:8082' },
  { '*.example.org': '[::1]:8082' },
])("the script's own hosts %j lead into the copy", (hosts) => {
  const { url, reach } = plan(withDefault('https://shop.example.org'), { hosts, entry: 'orders' });
  expect([url, reach(url)]).toEqual(['https://shop.example.org', 'orders:3000']);
});

test('/etc/hosts gives the names of this machine', () => {
  const text = '127.0.0.1 localhost Shop.example # mine\n10.0.0.1 other\n#127.0.0.1 old\n::1\tsix';
  expect(localAliases(text)).toEqual(['localhost', 'shop.example', 'six']);
});

test('names with underscores that k6 cannot tell apart stay, and get the ports of the copy', () => {
  const source = `${withDefault('http://user_service:8082/a')} __ENV.CART_URL || 'http://cart_service:8082/b'`;
  const { values, reach, warnings } = plan(source, { entry: 'user_service:8082' });
  expect(Object.values(values[0]!).map(reach).sort()).toEqual(['cart_service:8082', 'user_service:8082']);
  expect(Object.values(values[0]!).map((url) => new URL(url).hostname)).toEqual(['user_service', 'cart_service']);
  expect(warnings).toEqual([]);
  const fixed = plan(source.replace('__ENV.CART_URL ||', ''), { entry: 'user_service:8082' });
  expect(fixed.warnings).toEqual([expect.stringContaining('cannot redirect cart_service:8082')]);
});

const REPLICAS = {
  services: { orders: { ports: ports('8082-8083:3000'), scale: 2 } },
  nodes: ['orders'],
  entry: 'orders',
};

test('users are spread over replicas under the host name and the path of the script', () => {
  const { values, reach, routes } = plan(withDefault('http://shop.test:8082/v1'), REPLICAS);
  const urls = values.map(({ BASE_URL }) => BASE_URL!);
  expect(urls).toEqual(['http://shop.test:8082/v1', expect.stringMatching(/^http:\/\/shop.test:2\d+\/v1$/)]);
  expect(urls.map(reach)).toEqual(['orders:3000', 'orders#1:3000']);
  expect(urls.map((url) => routeOf(routes, url)?.node)).toEqual([0, 1]);
});

test('a script that chooses the replicas itself is not spread', () => {
  const { values, reach } = plan(`${withDefault('http://localhost:8082')} 'http://localhost:8083'`, REPLICAS);
  expect(values).toHaveLength(1);
  expect(['localhost:8083', 'shop-orders-2:3000'].map(reach)).toEqual(['orders#1:3000', 'orders#1:3000']);
});

test('an extension, which may ignore `hosts`, gets the port of the copy', () => {
  const { values } = plan("import 'k6/x/sql'; __ENV.ADDRESS || 'localhost:8082'", { entry: 'orders' });
  expect(values).toEqual([{ ADDRESS: expect.stringMatching(/^127.0.0.1:2\d{4}$/) }]);
});

test('a proxy is not the service under test, also if it is a node', () => {
  expect(plan('', { nodes: ['nginx', 'api'] }).routes.tested).toEqual(['api']);
  expect(plan('', { nodes: ['nginx'] }).routes.tested).toEqual(['api', 'orders', 'user_service', 'cart_service']);
});

test('a proxy is also known by its command, and by the image that it is built from', () => {
  const context = mkdtempSync(join(tmpdir(), 'front-'));
  writeFileSync(join(context, 'Dockerfile'), 'FROM node AS pages\nFROM --platform=linux/amd64 caddy:2-alpine\n');
  writeFileSync(join(context, 'api.Dockerfile'), 'FROM nginx AS pages\nFROM node\n');
  const api = { expose: ['3000'], build: { context, dockerfile: 'api.Dockerfile' } };
  const tested = [{ build: { context } }, { image: 'tools', command: ['/usr/bin/traefik', '--api'] }].map(
    (web) => plan('', { services: { api, web }, nodes: ['web:80', 'api'], entry: 'web:80' }).routes.tested,
  );
  rmSync(context, { recursive: true });
  expect(tested).toEqual([['api'], ['api']]);
});
