import { runInNewContext } from 'node:vm';
import { afterEach, expect, test } from '@jest/globals';
import { forgetSecrets } from '../../../../basics/secrets/mask.ts';
import type { Iteration } from '../client.ts';
import { Pass } from '../pass.ts';
import { nameOf, type Plan, Template } from '../plan.ts';
import { SOURCES } from '../sources.ts';
import { scriptText } from '../text.ts';
import { planHar } from './har.ts';

interface Exchange {
  readonly headers?: Record<string, string>;
  readonly json?: unknown;
  readonly form?: string;
  readonly xml?: string;
  readonly status?: number;
  readonly type?: string;
  readonly answer?: unknown;
  readonly sets?: Record<string, string>;
}

const BASE = 'http://localhost:8080';
const application = { baseUrl: BASE, isAt: (url: string) => url.startsWith(BASE) };
const captured = (name: string) => new Template({ captured: name });
const variable = (name: string) => new Template({ variable: name });
const LOGIN = { json: { email: 'ann@shop.example', password: 'open-sesame' }, answer: { token: 'first-second-third' } };

afterEach(forgetSecrets);

function entry(line: string, { headers = {}, json, form, xml, status = 200, type, answer, sets = {} }: Exchange = {}) {
  const [method, url] = line.split(' ');
  const pairs = (fields: object) => Object.entries(fields).map(([name, value]) => ({ name, value }));
  const mimeType = form ? 'application/x-www-form-urlencoded' : 'application/json';
  const postData = { mimeType, text: form ?? xml ?? JSON.stringify(json) };
  const content = { mimeType: type ?? 'application/json', text: JSON.stringify(answer) };
  return {
    request: { method, url: new URL(url!, BASE).href, headers: pairs(headers), postData },
    response: { status, headers: pairs(sets), content },
  };
}

function planOf(...entries: readonly object[]): Plan {
  const text = JSON.stringify({ log: { entries } });
  expect(SOURCES.find(({ recognises }) => recognises(text))?.kind).toBe('a HAR file');
  return planHar({ location: '/shop.har', text, open: () => Promise.reject() }, application);
}

test("a recording of production keeps each request to the system's own host once, and names the rest", () => {
  const beacons = [1, 2, 3, 4, 5, 6].map((count) => entry(`POST https://stats.test/collect?n=${count}`));
  const { steps, leftOut } = planOf(
    entry('GET https://www.shop.example/', { type: 'text/html' }),
    ...beacons,
    entry('GET https://api.shop.example/logo', { type: 'image/png' }),
    entry('OPTIONS https://api.shop.example/items'),
    entry('GET https://api.shop.example/items/7', { headers: { 'sec-fetch-mode': 'cors', 'x-tenant': 'north' } }),
    entry('GET https://api.shop.example/items/8'),
    entry('GET https://api.shop.example/missing', { status: 404 }),
  );
  expect(steps).toMatchObject([{ route: '/items/{id}', path: '/items/7' }]);
  expect(steps[0]!.headers).toEqual({ 'X-Tenant': 'north' });
  expect(leftOut.map(({ name }) => name)).toEqual(['GET /missing', 'www.shop.example', 'stats.test', '1 file']);
});

test('a small id comes from the response whose name fits, and from a creation before a list', () => {
  const { steps } = planOf(
    entry('GET /pettypes', { answer: [{ id: 1 }] }),
    entry('GET /owners', { answer: { data: [{ id: 1 }] } }),
    entry('POST /owners', { json: { name: 'Ann' }, answer: { id: 1 } }),
    entry('POST /owners/1/pets?limit=1', { json: { type: { id: 1 }, age: 1 } }),
  );
  expect(steps.map(({ captures }) => captures)).toEqual([
    [{ name: 'pettypeId', places: [{ json: [0, 'id'] }] }],
    [],
    [{ name: 'ownerId', places: [{ json: ['id'] }] }],
    [],
  ]);
  expect(steps[3]).toMatchObject({
    route: '/owners/{ownerId}/pets',
    query: { limit: '1' },
    body: { json: { type: { id: captured('pettypeId') }, age: 1 } },
  });
});

test.each([
  ['with the header', { Authorization: 'Bearer first-second-third' }],
  ["without the header, as in Chrome's export", {}],
])('the recorded login gives the token, %s', (_, headers) => {
  const { steps, logins } = planOf(entry('POST /login', LOGIN), entry('GET /orders', { headers }));
  expect(steps).toMatchObject([{ route: '/orders', isProtected: true }]);
  expect(steps[0]!.headers).toEqual({});
  expect(logins[0]).toMatchObject({
    steps: [{ body: { json: { email: variable('API_USERNAME'), password: variable('API_PASSWORD') } } }],
    headers: { Authorization: new Template('Bearer ', { captured: 'token' }) },
    variables: [{ name: 'API_USERNAME' }, { name: 'API_PASSWORD' }],
  });
});

test("a form's login first gets its CSRF cookie", () => {
  const { logins } = planOf(
    entry('GET /login', { type: 'text/html', sets: { 'Set-Cookie': 'csrftoken=of-the-cookie; Path=/' } }),
    entry('POST /login', { form: 'csrfmiddlewaretoken=of-the-page&username=ann&password=open-sesame', status: 302 }),
    entry('GET /orders'),
  );
  expect(logins[0]!.steps).toMatchObject([
    { method: 'GET', captures: [{ places: [{ cookie: 'csrftoken' }] }] },
    { redirect: 302, body: { form: { csrfmiddlewaretoken: captured('csrftoken') } } },
  ]);
});

test('no other write becomes a part of the login, which is also sent where the script only reads', () => {
  const { steps, logins } = planOf(
    entry('POST /databases', { json: { name: 'x', password: 'open-sesame' } }),
    entry('POST /auth/change-password', { json: { password: 'open-sesame' } }),
    entry('POST /orders', { answer: { token: 'of-this-order' } }),
    entry('GET /receipt', { headers: { 'X-Order-Token': 'of-this-order' } }),
  );
  expect(logins.flatMap((login) => login.steps)).toEqual([]);
  expect(steps.map(nameOf)).toEqual(['POST /orders', 'GET /receipt']);
});

const RANDOM = 'Zq8xK2vLp0Rt7YwB4nHs9dXc';

test.each<[string, string, Exchange]>([
  ['a bearer token', 'GET /a', { headers: { authorization: `Bearer ${RANDOM}` } }],
  ['a Basic header', 'GET /a', { headers: { Authorization: `Basic ${btoa(`ann:${RANDOM}`)}` } }],
  ['a cookie', 'GET /a', { headers: { Cookie: `theme=dark; JSESSIONID=${RANDOM}` } }],
  ['a header of any name', 'GET /a', { headers: { 'X-Shop': RANDOM } }],
  ['a parameter', `GET /a?key=${RANDOM}`, {}],
  ['a parameter of any name', `GET /a?k=${RANDOM}`, {}],
  ['a URL in a parameter', 'GET /a?next=%2Fb%3Ftoken%3Dopen-sesame', {}],
  ['a path', `GET /invitations/${RANDOM}`, {}],
  ['a nested field', 'POST /a', { json: { hooks: [{ clientSecret: 'open-sesame' }] } }],
  ['JSON in a field', 'POST /a', { json: { settings: '{"password":"open-sesame"}' } }],
  ['a field that repeats a secret', 'POST /a', { json: { note: 'it is open-sesame', secret: 'open-sesame' } }],
  ['a list of settings', 'POST /a', { json: { env: [{ name: 'DB_PASSWORD', value: 'open-sesame' }] } }],
  ['an object of secrets', 'POST /a', { json: { secrets: { mine: 'open-sesame' } } }],
  ['XML', 'POST /a', { xml: '<s:Password Type="text">open-sesame</s:Password>' }],
  ['a parameter in the path', 'GET /a;jsessionid=open-sesame', {}],
  ['a short key', 'GET /a', { headers: { 'Subscription-Key': 'open-sesame' } }],
  ['a short key in the query', 'GET /a?key=open-sesame', {}],
  ['a request that failed', `GET /reset/${RANDOM}?password=open-sesame`, { status: 403 }],
])('the plan has no secret of %s', (_, line, exchange) => {
  const text = JSON.stringify(planOf(entry('GET /'), entry(line, exchange)));
  for (const secret of [RANDOM, btoa(`ann:${RANDOM}`), 'open-sesame']) expect(text).not.toContain(secret);
});

test.each<[string, string, Exchange]>([
  ['hunter2', 'POST /a', { json: { value: 'hunter2' } }],
  ['S3cr3t!', 'GET /a', { headers: { 'X-Shop': 'S3cr3t!' } }],
  ['x7k2p9', 'GET /a?c=x7k2p9', {}],
  ['x7k2p9', 'POST /login', { json: { ...LOGIN.json, more: 'x7k2p9' } }],
  ['Miller', 'POST /a', { json: { customer: { lastName: 'Miller' } } }],
  ['Miller', 'POST /a', { form: 'to=Ann+Miller' }],
  ['Miller', 'POST /a', { xml: '<order><surname>Miller</surname></order>' }],
  ['Miller', 'POST /a', { json: { query: 'mutation { add(name: "Miller") { id } }' } }],
  ['Miller', 'GET /a?variables={"name":"Miller"}', {}],
  ['Miller', 'POST /a', { json: { content: 'Call Ann Miller' } }],
  ['ann@', 'POST /a', { json: { ownerId: 'ann@shop.example' } }],
  ['ann%40', 'GET /users/ann%40shop.example', {}],
  ['555 0100', 'POST /a', { json: { contact: '+1 202 555 0100' } }],
  ['1985', 'POST /a', { json: { dateOfBirth: '1985-03-12' } }],
  ['52.52', 'POST /a', { json: { lat: 52.52 } }],
  ['6789', 'POST /a', { json: { social_security_number: '123-45-6789' } }],
  ['4567', 'POST /a', { json: { license_number: 'D1234567' } }],
  ['4567', 'POST /a', { json: { memberNumber: 1234567 } }],
  ['4567', 'POST /a', { json: { national_id: '1234567' } }],
  ['1990', 'POST /a', { json: { birth_year: 1990 } }],
  ['1990', 'GET /a?variables={"birthYear":1990}', {}],
  ['cd34', 'POST /a', { json: { voucher: 'ab12-cd34-ef56' } }],
  ['jane', 'POST /a', { json: { owner: 'jane1990' } }],
  ['Jane', 'POST /a', { json: { ref: 'for Jane Doe' } }],
  ['Jane', 'POST /a', { json: { note: '[urgent] Jane Doe, 12 Main St' } }],
  ['Jane', 'POST /a', { json: { note: '<urgent> Jane Doe', more: '{Jane Doe}', to: '["Jane Doe"]' } }],
  ['Jane', 'POST /a', { xml: `<a to="Jane Doe" firstName='Jane'><name lang="en">Jane</name></a>` }],
  ['Jane', 'POST /a', { xml: '<a><![CDATA[Jane Doe]]></a>' }],
  ['Jane', "GET /a?filter=name+eq+'Jane'+or+contains(note,'Jane+Doe')", {}],
  ['Jane', 'GET /a?filter=Jane+Doe', {}],
])('the plan keeps the request, but not the text %s: %s', (text, line, exchange) => {
  const plan = planOf(entry('GET /'), entry(line, exchange));
  expect(plan.leftOut).toEqual([]);
  expect(JSON.stringify(plan)).not.toContain(text);
});

test("the application's own constants stay", () => {
  const json = {
    status: 'IN_PROGRESS',
    sort: 'name asc',
    locale: 'en-US',
    size: 'A4',
    count: 2,
    price: '9.99',
    due: '2027-01-10T12:00:00Z',
    addressId: 'a7x9k2',
    operationName: 'AddItem',
    query: 'mutation AddItem($n: Int) { add(n: $n, unit: "kg") { id } }',
  };
  const headers = { Accept: 'application/vnd.shop.v2+json' };
  expect(planOf(entry('POST /a', { json, headers })).steps).toMatchObject([{ body: { json }, headers }]);
});

test.each([
  ...[
    'sha256',
    'last30days',
    'utf-8',
    'gpt-4',
    '#ff8800',
    'eu-west-1',
    '-122.5,-37.7,-122.3,37.8',
    '2026-12',
    '+02:00',
  ].map((value) => ['option', value]),
  ['order_number', 'A-1234567'],
  ['license', 'MIT'],
  ['filter', "status eq 'open' and price gt 5"],
  ['query', '{ items(unit: "kg") { id } }'],
  [
    'data',
    '<?xml version="1.0" encoding="UTF-8"?>\n<a xmlns:s="http://a.test/2001/s">\n  <s:n unit="kg">5</s:n>\n</a>',
  ],
])('the field %s keeps %s', (name, value) => {
  const json = { [name]: value };
  expect(planOf(entry('POST /a', { json })).steps).toMatchObject([{ body: { json } }]);
});

const redirectTo = (location: string) => ({ status: 302, sets: { Location: location } });

test('a recorded redirect to a login is no success', () => {
  const { steps, leftOut } = planOf(
    entry('GET /orders', redirectTo('/anmelden')),
    entry('GET /orders'),
    entry('GET /admin', redirectTo('/users/sign-in?next=/admin')),
    entry('POST /cart', redirectTo('https://id.shop.example/oauth2/authorize')),
  );
  expect(steps).toMatchObject([{ route: '/orders', redirect: undefined }]);
  expect(leftOut.map(({ name }) => name)).toEqual(['GET /admin', 'POST /cart']);
});

test.each([
  ...['/contracts/7/signing', '/catalog_index', '/auth/profile', 'http://auth/a', '//login.test/a', '/a#login'].map(
    (location) => [location, 1] as const,
  ),
  ...['/wp-login.php', '/Account/LogIn', '/ServiceLogin', '/auth/?to=a', '/sso/start'].map(
    (location) => [location, 0] as const,
  ),
])('only whole words of the path make a login page: %s', (location, count) => {
  expect(planOf(entry('GET /'), entry('POST /a', redirectTo(location))).steps).toHaveLength(1 + count);
});

test.each([
  ['http://auth/users/8', true],
  ['/users/8?new=1', true],
  ['http://localhost:8080/users/8', true],
  ['/users/sign_in', false],
  ['/anmelden', false],
  ['/', false],
])('whether a redirect to %s succeeds, where the recording has one to /users/7: %s', async (location, succeeds) => {
  const { steps } = planOf(entry('POST /users', redirectTo('https://shop.example/users/7?key=open-sesame')));
  expect(JSON.stringify(steps)).not.toContain('open-sesame');
  const iteration = { send: async () => ({ status: 302, headers: { location }, text: '' }) } as unknown as Iteration;
  expect((await new Pass({ iteration }).through(steps)).steps).toHaveLength(Number(succeeds));
  // The script has to decide as the trial does.
  const code = scriptText({ origin: '', baseUrl: BASE, rate: 1, steps }).replaceAll(
    /^import .*|^export (default )?/gm,
    '',
  );
  const results: boolean[] = [];
  runInNewContext(`${code.replace('function ()', 'function iterate()')}; iterate()`, {
    __ENV: { ALLOW_WRITES: 'true' },
    http: { request: () => ({ status: 302, headers: { Location: location }, body: '' }) },
    check: (response: object, checks: object) =>
      results.push(...Object.values(checks).map((each) => (typeof each === 'function' ? each(response) : each))),
  });
  expect(results).toEqual([succeeds]);
});

test('a key that most requests send becomes one variable', () => {
  const headers = { 'x-api-key': 'open-sesame' };
  const { logins } = planOf(entry('GET /a', { headers }), entry('GET /b', { headers }));
  expect(logins).toMatchObject([{ headers: { 'X-Api-Key': variable('API_KEY') }, variables: [{ name: 'API_KEY' }] }]);
});

test("the login gives the user's id, and each request has a new idempotency key", () => {
  const { steps, logins } = planOf(
    entry('POST /login', { ...LOGIN, answer: { user: { id: 7 } } }),
    entry('POST /users/7/orders', { headers: { 'Idempotency-Key': RANDOM } }),
  );
  expect(logins[0]!.steps[0]!.captures).toEqual([{ name: 'userId', places: [{ json: ['user', 'id'] }] }]);
  expect(steps).toMatchObject([
    { route: '/users/{userId}/orders', headers: { 'Idempotency-Key': new Template({ fresh: 'uuid' }) } },
  ]);
});

test('a file that is cut off says so', () => {
  const document = { location: '/shop.har', text: '{"log":{"entries":[', open: () => Promise.reject() };
  expect(() => planHar(document, application)).toThrow(/export it again/);
});

test('a sign-up below /auth does not pass for the login', () => {
  const { logins } = planOf(entry('POST /auth/users/', LOGIN), entry('POST /auth/jwt/create', LOGIN), entry('GET /a'));
  expect(logins[0]).toMatchObject({ steps: [{ route: '/auth/jwt/create' }], signUp: { route: '/auth/users/' } });
});

test('a write that gives a token, and sends no secret, is no login', () => {
  const { logins, steps } = planOf(
    entry('POST /checkout/sessions', { json: { cart: 'tea' }, answer: { token: 'first-second-third' } }),
    entry('GET /checkout/state', { headers: { authorization: 'Bearer first-second-third' } }),
  );
  expect(logins.flatMap((login) => login.steps)).toEqual([]);
  expect(steps.map(nameOf)).toEqual(['POST /checkout/sessions', 'GET /checkout/state']);
});
