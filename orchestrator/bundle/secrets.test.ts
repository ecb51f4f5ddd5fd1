// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are the variables of users' files.
import { expect, test } from '@jest/globals';
import { Secrets } from './secrets.ts';

const VALUE = 'tr0ub4dor';

test.each([
  'postgres://app:%@db:5432/app',
  'redis://:%@cache',
  'GET /cart?user=1&api_key=%&page=2',
  'Authorization: Basic %',
  'headers: { Authorization: "Bearer %" }',
  'server --db-password % --port 1',
  'server --token=%',
  "['server', '--requirepass', '%']",
  'sentinel auth-pass main %',
  'environment: { POSTGRES_PASSWORD: % }',
  '- DB_PASS=%',
  'password = %',
  '  admin_password %',
  'x: ${DB_PASSWORD:-%}',
  "const key = process.env.API_KEY || '%';",
  '{"msg":"{\\"clientSecret\\":\\"%\\"}"}',
  "CREATE USER app PASSWORD '%';",
  '<password>%</password>',
  'app:%@tcp(db:3306)/app',
  'user app on >% ~* +@all',
  '{ user: "app", pass: "%" }',
  'curl -u admin:% localhost',
])('the secret in %j is masked there, and wherever else it turns up', (form) => {
  const text = form.replace('%', VALUE);
  const secrets = new Secrets();
  expect(secrets.mask(text)).toBe(form.replace('%', 'REDACTEDX'));
  secrets.learnText(text);
  expect(secrets.mask(`login with ${VALUE} failed`)).toBe('login with REDACTEDX failed');
});

test.each([
  ['text', 'proxy_pass http://api;'],
  ['text', 'POSTGRES_PASSWORD: ${DB_PASSWORD:?required}'],
  ['text', 'password_file: /run/secrets/db'],
  ['text', 'FATAL: password authentication failed for user "app"'],
  ['text', 'level=info key=k17 max_tokens=100000'],
  ['code', 'createClient({ password: secret, token: "", name: "x" })'],
  ['code', '`requirepass ${secret}\\nmasterauth ${secret}`'],
  ['code', '"jsonwebtoken": "^9.0.2", "cookie": "0.7.1"'],
  ['code', "if (typeof token === 'string') return 'a token: ' + token + '.';"],
] as const)('the %s %j stays', (kind, text) => {
  expect(new Secrets().mask(text, kind)).toBe(text);
});

test('a password that is also a name is masked only where it is a password', () => {
  const text = 'image: postgres\nPASSWORD: postgres\nurl: postgres://postgres:postgres@db';
  const secrets = new Secrets();
  secrets.learnText(text);
  expect(secrets.mask(text)).toBe('image: postgres\nPASSWORD: REDACTED\nurl: postgres://postgres:REDACTED@db');
  expect([...secrets.common]).toContain('PASSWORD');
});

test('a private key in a configuration is masked line by line', () => {
  const key = (line: string) =>
    `key: |\n  -----BEGIN PRIVATE KEY-----\n  ${line}\n  ${line}\n  -----END PRIVATE KEY-----`;
  expect(new Secrets().mask(key('MIIEvQIBAD'))).toBe(key('REDACTEDXX'));
});

test.each(['correct horse, battery', '(x7;Tq]9', '$2b$10$abcdef'])('the password %j is masked as a whole', (value) => {
  expect(new Secrets().mask(`  password: ${value} # of the database`)).toMatch(/^ {2}password: REDACTEDX* # of/);
});
