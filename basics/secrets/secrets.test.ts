// biome-ignore-all lint/suspicious/noTemplateCurlyInString: These are the variables of users' files.
import { beforeEach, expect, test } from '@jest/globals';
import { forgetSecrets, hasMask, knownSecrets, mask } from './mask.ts';

const VALUE = 'tr0ub4dor';

beforeEach(forgetSecrets);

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
  '--wsrep-sst-auth=backup:%',
  'wsrep_sst_auth = "backup:%"',
  'primaryauth %',
  'sentinel sentinel-pass %',
  'sentinel auth-pass shop.main %',
  'user app on ~* &* +@all >%',
  'ACL SETUSER app >% on',
  'valkey-cli -a % ping',
  '[0 127.0.0.1:5000] "AUTH" "app" "%"',
  'Server {\n  DigestLoginModule required\n  user_admin="%";\n};',
  'ssl.keystore.password=%',
  'basic.auth.user.info=app:%',
  'addauth digest app:%',
  "primary_conninfo = 'host=a password=''%'' user=b'",
  'db:5432:*:app:%',
  "CREATE USER a IDENTIFIED WITH caching_sha2_password BY '%';",
  "CHANGE MASTER TO MASTER_PASSWORD='%';",
  "SET PASSWORD FOR a = PASSWORD('%');",
  'db.createUser({ user: "a", pwd: "%" })',
  'mongosh -u root -p % --quiet',
  'sqlcmd -U sa -P %',
  'nats-server --auth %',
  'authorization { user: a, pass: % }',
  'erl -setcookie %',
  '{default_pass, <<"%">>}',
  'rabbitmqctl add_user app %',
  'etcdctl --user root:% get a',
  'ETCDCTL_USER=root:%',
  'stats auth admin:%',
  '<name>ssl.password</name>\n<value>%</value>',
  'password: >-\n  %',
  'user admin insecure-password %',
  'machine db login app password %',
  '  password "%"',
  'jdbc:oracle:thin:app/%@db:1521',
  '<property name="password" value="%"/>',
  'initial_management = "%"',
  'Authorization: ApiKey %',
  'proxy_set_header X-Api-Key %;',
  'VAULT_DEV_ROOT_TOKEN_ID=%',
  'KAFKA_CLIENT_PASSWORDS=%',
  'client-key-data: %',
  'couchbase-cli cluster-init -u admin -p %',
  'influx -password %',
  'keytool -storepass %',
  'openssl rsa -passin pass:%',
  'curl -su elastic:% localhost',
  'htpasswd -bc /etc/nginx/users admin %',
  'htpasswd -Bbn admin % 2>/dev/null',
  'htpasswd -Bbn admin % # for nginx',
  'mc alias set --insecure local http://minio:9000 admin %',
  'ldapsearch -x -D cn=admin -w % -b dc=shop',
  '[admins]\nadmin = %',
])('the secret in %j is masked there, and wherever else it turns up', (form) => {
  const text = form.replace('%', VALUE);
  const secrets = knownSecrets();
  expect(mask(text, 'text')).toBe(form.replace('%', 'REDACTEDX'));
  secrets.learnText(text);
  expect(mask(`login with ${VALUE} failed`)).toBe('login with REDACTEDX failed');
});

test.each([
  ['text', 'initdb --auth scram-sha-256 --no-password orders'],
  ['text', 'docker run --user app:staff -p 27017:27017'],
  ['message', 'user_id="17" user ann logged in >home'],
  ['message', 'stale fencing token=41233, current token=41234'],
  ['message', 'wrong password: permission denied'],
  ['output', '--token needs a value; up{token=~"a"}'],
  ['output', 'has_token==0 or up{token=~\\"a\\"}'],
  ['output', 'gameday run smoke --set fencing_token=disabled'],
  ['text', 'expr: trades_total{job="a", token="usd-coin"} and kube_secret_info{secret!="shop-tls"}'],
  ['text', 'etcd --initial-cluster-token=etcd-cluster'],
  ['text', 'proxy_set_header Cookie $http_cookie;'],
  ['message', '{"msg":"enter password:","url":"/a?token=","level":"info"}'],
  ['values', '{"value":"password=1234"}'],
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
  expect(mask(text, kind)).toBe(text);
});

test('a password that is also a name is masked only where it is a password', () => {
  const text = 'image: postgres\nPASSWORD: postgres\nurl: postgres://postgres:postgres@db';
  const secrets = knownSecrets();
  secrets.learnText(text);
  expect(mask(text, 'text')).toBe('image: postgres\nPASSWORD: REDACTED\nurl: postgres://postgres:REDACTED@db');
  expect([...secrets.common]).toContain('PASSWORD');
});

test('a private key in a configuration is masked line by line', () => {
  const key = (line: string) =>
    `key: |\n  -----BEGIN PRIVATE KEY-----\n  ${line}\n  ${line}\n  -----END PRIVATE KEY-----`;
  expect(mask(key('MIIEvQIBAD'))).toBe(key('REDACTEDXX'));
});

test.each(['correct horse, battery', '(x7;Tq]9', '$2b$10$abcdef'])('the password %j is masked as a whole', (value) => {
  expect(mask(`  password: ${value} # of the database`, 'text')).toMatch(/^ {2}password: REDACTEDX* # of/);
});

test.each(["connect('host=db password=% user=app')", "['env', 'PGPASSWORD=%']"])(
  'a string in the code %j is masked',
  (form) => {
    expect(mask(form.replace('%', VALUE), 'code')).toBe(form.replace('%', 'REDACTEDX'));
  },
);

test('every cookie of a header is masked', () => {
  expect(mask(`Cookie: theme=dark; session=${VALUE}`, 'message')).not.toContain(VALUE);
});

test('of many secrets the longest wins, and a word matches only as a whole', () => {
  const secrets = knownSecrets();
  for (let user = 0; user < 2000; user++) secrets.add('password', `s3cret-${user}`);
  secrets.add('password', 'monkey');
  expect(mask('s3cret-1999, monkeys, monkey')).toBe('REDACTEDXXX, monkeys, XXXXXX');
});

const AWKWARD = `Tr0 "ub'4<d&ö/r@x`;

test.each([
  encodeURIComponent(AWKWARD),
  new URLSearchParams({ a: AWKWARD }).toString().slice(2),
  Object.assign(new URL('http://a@b'), { password: AWKWARD }).password,
  JSON.stringify(AWKWARD).slice(1, -1),
  String.raw`Tr0 \"ub'4\u003cd\u0026ö/r@x`,
  'Tr0 &quot;ub&#39;4&lt;d&amp;ö/r@x',
  AWKWARD.slice(0, 9),
])('a secret is masked in the form %s', (form) => {
  knownSecrets().add('password', AWKWARD);
  expect(mask(`got ${form}…`)).toMatch(/^got REDACTEDX*…$/);
});

test.each(['a', 'an', 'ann'])('the Base64 of %s and a password is masked, and teaches the password', (user) => {
  const encoded = btoa(`${user}:${VALUE}`);
  knownSecrets().add('password', VALUE);
  expect(mask(encoded)).toMatch(/^.{3,6}REDACTEDX+=*$/);
  forgetSecrets();
  knownSecrets().learnData({ headers: { Authorization: `Basic ${encoded}` } });
  expect(mask(VALUE)).toBe('REDACTEDX');
});

test.each(['1', 'pass', 'postgres', 'cassandra', 'inconclusive', 'orders-db', 'shopuser', '123456', 'segment'])(
  'the password %s leaves names, numbers and results as they are',
  (password) => {
    knownSecrets().learnVariables({ DB_PASSWORD: password, DB_USER: 'shopuser' });
    knownSecrets().keepReadable(['orders-db']);
    const data = {
      results: ['pass', 'inconclusive'],
      segment: 123456,
      text: 'orders-db-1 postgres cassandra-driver shopuser 0.123456',
    };
    expect(mask(data)).toEqual(data);
    expect(JSON.parse(mask(JSON.stringify(data), 'values'))).toEqual(data);
  },
);

test("a number that is also a password stays as a rule's threshold", () => {
  knownSecrets().learnVariables({ DB_PASSWORD: '123456', PASSWORD_ITERATIONS: '100000' });
  expect(mask('queued > 123456, 100000 rows, login with 123456')).toBe(
    'queued > 123456, 100000 rows, login with 999999',
  );
});

test('a short password is masked beside its name', () => {
  knownSecrets().learnWords(['--set', 'password=kiwi']);
  expect(mask({ password: 'kiwi', text: 'a kiwi: --password kiwi' })).toEqual({
    password: 'XXXX',
    text: 'a kiwi: --password XXXX',
  });
});

test('a declared setting is a secret as a variable, as a flag and in a file', () => {
  const secrets = knownSecrets();
  secrets.declareSetting('JOIN_CODE');
  secrets.learnVariables({ JOIN_CODE: 'one1' });
  secrets.learnWords(['--join-code', 'second2']);
  secrets.learnText('port 80\njoin_code third33');
  expect(mask('one1 second2 third33 join_code=other')).toBe('XXXX XXXXXXX XXXXXXX join_code=XXXXX');
});

test("a declared name leaves Gameday's own fields, flags and labels as they are", () => {
  for (const name of ['SEED', 'code', '--key']) knownSecrets().declareSetting(name);
  const data = { code: 'USAGE', key: 'k1', repeat: 'gameday run --seed 1234567890', expr: 'a_total{code="5.."}' };
  expect([mask(data), mask(data, 'values')]).toEqual([data, data]);
});

test('the values of a history stay equal or different', () => {
  const accounts = Array.from({ length: 30 }, (_, index) => `account-${index + 10}`);
  for (const account of accounts) knownSecrets().learnVariables({ FROM_KEY: account });
  const masks = mask(accounts, 'history');
  expect(new Set(masks).size).toBe(30);
  expect(masks.filter((each) => !/^REDACTED\w\w$/.test(each))).toEqual([]);
  expect(mask(accounts.toReversed(), 'history')).toEqual(masks.toReversed());
});

test('lists and numbers are masked by the names of their fields', () => {
  const masked = mask({ token: [VALUE], password: 12345678, pass: 1200 }, 'message');
  expect(masked).toEqual({ token: ['REDACTEDX'], password: 99999999, pass: 1200 });
});

test('keys that differ only in a secret keep their entries', () => {
  expect(mask({ '/?token=aaaa': 1, '/?token=bbbb': 2 })).toEqual({ '/?token=XXXX': 1, '/?token=XXXX (1)': 2 });
});

test('an object still finds its entry in a map', () => {
  const criterion = { alert: 'Slow' };
  const { criteria, charts } = mask({ criteria: [criterion], charts: new Map([[criterion, 'chart']]) });
  expect(charts.get(criteria[0]!)).toBe('chart');
});

test("a token of digits, and a part of a server's name, are secrets", () => {
  knownSecrets().learnVariables({ DB_PASSWORD: 'sandra' });
  expect(mask('GET /reset?token=48151623 with sandra')).toBe('GET /reset?token=99999999 with XXXXXX');
});

test.each([
  ['url', 'postgres://app:REDACTEDX@db', true],
  ['password', '9999', true],
  ['port', '9999', false],
  ['header', 'X-Request-Id', false],
])('%s=%s has a mask: %s', (name, value, expected) => {
  expect(hasMask(name, value)).toBe(expected);
});
