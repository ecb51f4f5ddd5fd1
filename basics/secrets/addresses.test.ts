// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are the variables of users' files.
import assert from 'node:assert/strict';
import { beforeEach, expect, test } from '@jest/globals';
import * as fc from 'fast-check';
import { looksGenerated } from './addresses.ts';
import { forgetSecrets, knownSecrets, mask } from './mask.ts';
import { learnFileText } from './secret_files.ts';

const RUNS = { seed: 1, numRuns: 300 };
const LOWER = 'abcdefghijklmnopqrstuvwxyz';
const LETTERS = LOWER + LOWER.toUpperCase();
const BASE62 = `${LETTERS}0123456789`;

beforeEach(forgetSecrets);

/** fast-check prefers and shrinks to texts such as `aaaa`, which no generator of keys makes. */
function randomText(alphabet: string, minLength: number, maxLength: number) {
  const unit = fc.constantFrom(...alphabet);
  return fc.noShrink(fc.noBias(fc.string({ unit, minLength, maxLength, size: 'max' })));
}

const key = fc.oneof(
  randomText(BASE62, 20, 48),
  randomText(`${BASE62}-_`, 24, 48),
  randomText(LETTERS, 24, 40),
  randomText('0123456789abcdef', 16, 64),
  fc.noShrink(fc.noBias(fc.uuid())),
);

/** Random pieces with punctuation between them. The first may read as a port. */
function passwordWith(punctuation: string) {
  const piece = fc.tuple(randomText(punctuation, 1, 2), randomText(BASE62, 5, 8)).map((parts) => parts.join(''));
  const first = fc.oneof(randomText(BASE62, 4, 8), randomText('123456789', 4, 4));
  return fc.tuple(first, fc.array(piece, { minLength: 2, maxLength: 3 })).map((parts) => parts.flat().join(''));
}

const password = passwordWith('/@#?%:+!&*,;');

/** `§` is the secret, and `srv` the host. */
const WITH_LOGIN = [
  'postgres://app:§@srv:5432/orders?sslmode=disable',
  'redis://:§@srv',
  'mongodb://app:§@srv:27017,second:27017/orders?replicaSet=rs0',
  'nats://app:other@first:4222,nats://app:§@srv:4222',
  'smtp://ann@example.com:§@srv:587',
  'jdbc:mysql://app:§@srv/orders',
  'amqps://app:§@srv/orders?contact=ann@example.com',
  'https://app:§@srv.example.com/@scope/package',
  'http://app:§@[::1]:8080/srv',
];
const WITH_PARAMETER = [
  'https://srv/geocode?key=§',
  'https://srv/weather?q=Berlin&appid=§&units=metric',
  'https://srv/users?to=ann@example.com&k=§#top',
  'wss://srv?§',
  'https://srv/callback#access=§',
  'https://srv/cart;session=§',
  'https://§@srv/42',
  'https://§:x-oauth-basic@srv/shop.git',
  'srv.example.com/geocode?k=§',
];
const WITH_PATH = ['https://srv/api/webhooks/12/§', 'https://srv/bot12:§/sendMessage', 'wss://srv/v3/§.json?a=b'];
const CONNECTIONS = [
  'app:§@tcp(srv:3306)/orders',
  'app:§@srv:5432/orders',
  'Server=srv;User Id=app;Password="§";Encrypt=True',
  'Driver={ODBC Driver 18};Server=srv;PWD={§}',
  'jdbc:sqlserver://srv:1433;user=app;password={§};encrypt=true',
  "host=srv password='§' dbname=orders",
];

function planted(shapes: readonly string[], secrets: fc.Arbitrary<string>) {
  return fc
    .tuple(fc.constantFrom(...shapes), secrets)
    .map(([shape, secret]) => ({ address: shape.replace('§', () => secret), secret }));
}

const inEveryUrl = [planted(WITH_LOGIN, password), planted(WITH_PARAMETER, key)];

const SOURCES: Record<string, (address: string) => void> = {
  '.env': (address) => learnFileText('.env', `PORT=80\nUPSTREAM=\`${address}\`\n`),
  shell: (address) => knownSecrets().learnVariables({ UPSTREAM: address }),
  'Compose file': (address) => knownSecrets().learnData({ environment: [`UPSTREAM=${address}`] }),
  manifest: (address) => knownSecrets().learnData({ elsewhere: { targets: [address] } }),
  'command line': (address) => knownSecrets().learnWords(['run', '--targets', address]),
};

/** The ways in which programs log a text. */
const logged = fc.constantFrom<(text: string) => string>(
  (text) => `Error: request to ${text} failed`,
  (text) => `Get "${text}": connection refused`,
  (text) => `failed { input: '${text}', retries: 3 }`,
  (text) => JSON.stringify({ url: text, by: 'ann@example.com' }),
  (text) => JSON.stringify({ url: text }).replaceAll('/', '\\/').replaceAll('&', '\\u0026'),
  (text) => JSON.stringify({ body: JSON.stringify({ url: text }) }),
);

/** Also fails if only a piece of the secret is left. */
function assertHidden(secret: string, line: string, masked: string): void {
  const shown = secret.match(/[a-z\d]{5}/gi)?.filter((piece) => masked.includes(piece));
  assert.deepEqual(shown ?? [], [], masked);
  assert.equal(masked.length, line.length);
  if (line.startsWith('{')) JSON.parse(masked);
}

test.each(Object.keys(SOURCES))(
  'a secret in an address of the %s is masked, with and without the address',
  async (source) => {
    const anywhere = fc.oneof(
      ...inEveryUrl,
      planted(WITH_PATH, key),
      planted(WITH_LOGIN, passwordWith(` "'\\<>`)),
      planted(
        CONNECTIONS,
        passwordWith('/@#?%:,; ').filter((secret) => !secret.includes(' ')),
      ),
      planted(CONNECTIONS.slice(2), passwordWith(' ,;=')),
    );
    const isMasked = fc.property(anywhere, logged, ({ address, secret }, log) => {
      forgetSecrets();
      SOURCES[source]!(address);
      for (const text of [address, secret, encodeURIComponent(secret)])
        assertHidden(secret, log(text), mask(log(text), 'values'));
      const names = 'srv orders app disable rs0 Berlin metric geocode webhooks sendMessage example.com';
      assert.equal(mask(names), names);
    });
    await fc.assert(isMasked, RUNS);
  },
);

test('a secret that is encoded in its address is masked as the program decodes it', async () => {
  const isMasked = fc.property(
    fc.constantFrom(...WITH_LOGIN, ...WITH_PARAMETER),
    passwordWith('/+='),
    key,
    (shape, start, end) => {
      forgetSecrets();
      knownSecrets().learnVariables({ UPSTREAM: shape.replace('§', encodeURIComponent(start + end)) });
      assert.match(mask(start + end), /^REDACTEDX+$/);
    },
  );
  await fc.assert(isMasked, RUNS);
});

test('a log line shows neither the credentials nor the query of an unknown URL, but its host', async () => {
  const isMasked = fc.property(fc.oneof(...inEveryUrl), logged, ({ address, secret }, log) => {
    const masked = mask(log(address), 'message');
    assertHidden(secret, log(address), masked);
    assert.doesNotMatch(masked, /app:|sslmode|Berlin/);
    assert.match(masked, /srv/);
  });
  await fc.assert(isMasked, { ...RUNS, numRuns: 2000 });
});

test.each([
  ['GET /geocode?city=Berlin&k=abc 500', 'GET /geocode?REDACTEDXXXXXXXXX 500'],
  ["see (http://srv/a?q=O'Brien), then", 'see (http://srv/a?REDACTEDX), then'],
  ['http://proxy.example.com/https://app:abc@srv', 'http://proxy.example.com/https://XXXXXXX@srv'],
])('the log line %j is quoted as %j', (line, quoted) => {
  expect(mask(line, 'message')).toBe(quoted);
});

test.each([
  'https://cdn.example.com/npm/react@18.2.0/index.js',
  'http://localhost:4873/@scope/package',
  'http://api:8080/users/ann@example.com',
  'http://api:8080/orders/3f8b1c7e-9d2a-4f60-b5e8-c1d7a9f3b2e4',
  'at file:///srv/c++/node_modules/@scope/package/index.js:1:2',
  "['redis://cache:6379', 'ann@example.com']",
  'see https://example.com/errors#connection-refused. Is it up?',
])('the log line %j stays', (line) => {
  expect(mask(line, 'message')).toBe(line);
});

test('the words of an address stay, there and elsewhere', async () => {
  const word = fc.constantFrom(
    ...`disable verify-full recommendations productcatalogservice secondaryPreferred utf8mb4_unicode_ci SCRAM-SHA-256 v1beta1
      2024-02-15-preview shop_production_2024 orders-worker-1 openid-configuration text-embedding-3-small us-east-1 100000
      Europe%2FBerlin oauth2callback healthchecks notificationPreferences`.split(/\s+/),
  );
  const stay = fc.property(fc.array(word, { minLength: 1 }), word, word, (path, name, value) => {
    forgetSecrets();
    const variables = {
      API: `https://srv/api/v1/${path.join('/')}?mode=${value}`,
      DATABASE: `postgres://app:tr0ub4dor@srv/d8k2j4h5g6f7s1?sslmode=${value}&application_name=${name}`,
    };
    knownSecrets().learnVariables(variables, true);
    const text = `${variables.API} GET /${path.join('/')} ${name} ${value} d8k2j4h5g6f7s1`;
    assert.equal(mask(text), text);
  });
  await fc.assert(stay, RUNS);
});

test('a long segment of a path is masked in a log, whatever it reads like', async () => {
  const word = fc.constantFrom('correct', 'horse', 'battery', 'staple', 'Orange', 'window');
  const words = fc.tuple(fc.array(word, { minLength: 4, maxLength: 6 }), fc.constantFrom('', '-', '_'));
  const long = fc.oneof(
    words.map(([each, separator]) => each.join(separator)),
    randomText(LOWER, 20, 32),
  );
  const source = fc.constantFrom(...Object.values(SOURCES));
  const shapes = ['https://srv/§', 'https://srv.example.com/v2/§/send?a=b', 'https://srv/3f8b1c7e9d2a4f60/§'];
  const isMasked = fc.property(planted(shapes, long), source, logged, ({ address, secret }, learn, log) => {
    forgetSecrets();
    learn(address);
    for (const text of [address, new URL(address).pathname])
      assertHidden(secret, log(text), mask(log(text), 'message'));
  });
  await fc.assert(isMasked, RUNS);
});

test.each([
  ['NOTIFY', 'https://hooks.example.com', '/catch/bqakete', '/REDACTEDXXXXX'],
  ['CHAT_HOOK', 'http://chat:8080', '/in/open-sesame/', '/REDACTEDXXXXXX/'],
  ['CHAT_HOOK', 'http://chat:8080', '/in/sesame', '/REDACTEDX'],
  ['HEARTBEAT', 'https://ping.example.com', '/api/push/c2354d53', '/REDACTEDXXXXXXXXX'],
  ['ISSUER', 'http://login', '/.well-known/openid-configuration', '/.well-known/openid-configuration'],
  ['PAY', 'https://pay.example.com', '/v1beta1/oauth2/charges', '/v1beta1/oauth2/charges'],
])('of %s=%s%s, a log shows %s, and a report the whole path', (name, origin, path, shown) => {
  knownSecrets().learnVariables({ [name]: origin + path });
  expect(mask(`POST ${origin}${path} failed: ${path}`, 'message')).toBe(`POST ${origin}${shown} failed: ${shown}`);
  expect(mask(`POST ${path}`)).toBe(`POST ${path}`);
});

test("a webhook's path in a configuration file is masked in a log", () => {
  learnFileText('app.yml', 'webhook_url: https://chat.example.com/in/open-sesame');
  expect(mask('retries exceeded with url: /in/open-sesame', 'message')).toBe(
    'retries exceeded with url: /REDACTEDXXXXXX',
  );
});

test.each([
  ['http://api:3000/notifications', 'relation "notifications" does not exist: GET /api/notifications'],
  ['https://shop.example.com/webhooks/stripe', 'at handle (/app/src/webhooks/stripe.ts:12:3), /webhooks/stripe-test'],
  ['https://git.example.com/acme/payment-gateway-service', '{"service":"payment-gateway-service"}'],
  ['https://s3.example.com/k8s-logs/20240101', 'k8s-logs has app-20240101.log'],
])('the words of the webhook %s stay in the log line %j', (address, line) => {
  knownSecrets().learnVariables({ WEBHOOK: address });
  expect(mask(line, 'message')).toBe(line);
});

test('a segment of a path that is also a password is masked everywhere', () => {
  const secret = 'correct-horse-battery-staple';
  knownSecrets().learnVariables({ FEED: `https://srv/${secret}`, DB_PASSWORD: secret });
  expect(mask(secret)).toMatch(/^REDACTEDX+$/);
});

test('a short segment of a path is no key', () => {
  knownSecrets().learnVariables({ API: 'http://api:3000/apis/v1alpha1/l10n-i18n' }, true);
  expect(mask('GET /apis/v1alpha1/l10n-i18n is slow')).toBe('GET /apis/v1alpha1/l10n-i18n is slow');
});

test('the piece of a password that a parser quotes is masked', () => {
  knownSecrets().learnVariables({ DATABASE: 'postgres://app:u8Jq2Lx/Tz5Wn7@srv/orders' });
  expect(mask('invalid port ":u8Jq2Lx" after host')).toBe('invalid port ":XXXXXXX" after host');
});

test.each([
  ['alertmanager.yml', '- url: https://srv/hooks/§', true],
  ['app.toml', 'rpc_endpoint = "https://srv/v3/§"', true],
  ['server.mjs', "const WEBHOOK = 'https://srv/12/§';", true],
  ['server.mjs', "fetch('https://srv/geocode?key=§');", true],
  ['load.js', "const url = 'https://srv/items/§';", false],
  ['rules.yml', 'runbook_url: https://srv/document/§', false],
  ['yarn.lock', 'resolved "https://srv/a.tgz#§"', false],
])('in %s, the generated part of %j is a key: %s', (file, line, isKey) => {
  const part = '3f8b1c7e9d2a4f60';
  learnFileText(file, line.replace('§', part));
  expect(mask(part) !== part).toBe(isKey);
});

test.each([
  "connect('postgres://' + user + ':' + password + '@db')",
  "connect('postgres://app:'+password+'@db')",
  'DATABASE=postgres://app:${DB_PASSWORD}@db/orders?sslmode=disable&key=${MAPS_KEY}',
  'image: postgres:16-alpine@sha256:3f8b1c7e9d2a4f60',
])('the file %j still works after masking', (text) => {
  learnFileText('.env', text.replace('image: ', 'IMAGE='));
  expect([mask(text, 'text'), mask(text, 'record')]).toEqual([text, text]);
});

test('a folder stays, whatever its name', async () => {
  const name = fc.string({ unit: fc.constantFrom(...`${BASE62}+++ @#%&()[],=~!'é`), minLength: 1 });
  const stays = fc.property(name, name, (top, below) => {
    forgetSecrets();
    const variables = { PWD: `/${top}/${below}`, GOOGLE_APPLICATION_CREDENTIALS: `/Users/${top}/c++/${below}.json` };
    knownSecrets().learnVariables(variables);
    for (const path of Object.values(variables)) assert.equal(mask(`no run in ${path}`), `no run in ${path}`);
  });
  await fc.assert(stays, RUNS);
});

test('a key that reads as words is a secret in a variable, and data in a script', () => {
  learnFileText('load.js', "http.get('http://srv/read?key=user-12')");
  knownSecrets().learnVariables({ MAPS: 'https://srv/geocode?key=open-sesame' });
  expect(mask('user-12 open-sesame')).toBe('user-12 REDACTEDXXX');
});

test('in .env, a folder stays and Base64 does not', () => {
  learnFileText('.env', 'UPLOADS=data/c++17/uploads\nSEAL=Qm7xT2pL+w9Zr/4Vb8Nc');
  expect(mask('data/c++17/uploads Qm7xT2pL+w9Zr/4Vb8Nc')).toBe('data/c++17/uploads REDACTEDXXXXXXXXXXXX');
});

test('nearly all random keys of 16 characters look generated', async () => {
  const keys = await fc.sample(randomText(BASE62, 16, 16), { seed: 1, numRuns: 2000 });
  expect(keys.filter((each) => !looksGenerated(each)).length).toBeLessThan(10);
});
