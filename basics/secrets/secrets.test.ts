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
  "os.getenv('DB_PASSWORD', '%')",
  "headers.set('X-Api-Key', '%')",
  "const password: string = '%';",
  "const TOKEN =\n  '%';",
  "const dbPass = '%';",
  "{ Authorization: '%' }",
  "encoding.b64encode('admin:%')",
  '- name: DB_PASSWORD\n  value: %',
  '- --requirepass\n- %',
  '["CMD", "redis-cli", "-a", "%", "ping"]',
  'mysqladmin ping -uroot -p%',
  'nats://%@host',
  'Server=db;Pwd=%;',
  'STRIPE_KEY: %',
  'DB_PASSWORD_PROD=%',
  'REDISCLI_AUTH=%',
  'NEO4J_AUTH=neo4j/%',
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
  ['code', "const CACHE_KEY = 'products'; pick(user, ['password', 'email']); has('token', 'expires');"],
  ['code', 'connect(host=host, password=password2, user="app")'],
  ['code', "'UPDATE users SET password=? WHERE id=1'"],
  ['text', 'postgres://orders_app@db/orders'],
  ['text', 'bypass: everything\nDB_PASSWORD_FILE: db_password1.txt'],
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

test.each(["connect('host=db password=% user=app')", "['env', 'PGPASSWORD=%']"])(
  'a string in the code %j is masked',
  (form) => {
    expect(new Secrets().mask(form.replace('%', VALUE), 'code')).toBe(form.replace('%', 'REDACTEDX'));
  },
);

test('every cookie of a header is masked', () => {
  expect(new Secrets().mask(`Cookie: theme=dark; session=${VALUE}`)).not.toContain(VALUE);
});

test('of many secrets the longest wins, and a word matches only as a whole', () => {
  const secrets = new Secrets();
  for (let user = 0; user < 2000; user++) secrets.add('password', `s3cret-${user}`);
  secrets.add('password', 'monkey');
  expect(secrets.maskKnown('s3cret-1999, monkeys, monkey')).toBe('REDACTEDXXX, monkeys, XXXXXX');
});
