import { mkdtempDisposableSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { codeOfSource } from '../../files/javascript/testing/code.ts';
import { addressValues, addressVariablesIn, writtenAddresses } from './address_variables.ts';

const NODE = 'http://127.0.0.1:20480';
const valuesFor = (source: string, url = NODE) =>
  addressValues(addressVariablesIn(codeOfSource(source, 'load.ts')), url);
/** An expression in a template literal. */
const put = (expression: string) => `$\{${expression}}`;

test.each<[string, Record<string, string>]>([
  ['http.get(__ENV.BASE_URL)', { BASE_URL: NODE }],
  ["const base = __ENV.BASE_URL || 'https://staging.example.org/v1';", { BASE_URL: `${NODE}/v1` }],
  ['const base = __ENV["API_URL"] ?? "http://localhost:3000/";', { API_URL: `${NODE}/` }],
  ["const base = __ENV.SHOP ? __ENV.SHOP : 'http://localhost:3000';", { SHOP: NODE }],
  ["const { USERS = '5', TARGET_URL: url = 'http://api/v2' } = __ENV;", { TARGET_URL: `${NODE}/v2` }],
  [`http.get(\`http://${put('__ENV.MY_HOSTNAME')}/\`)`, { MY_HOSTNAME: '127.0.0.1:20480' }],
  ["const host = __ENV.HOST; http.get('http://' + host)", { HOST: '127.0.0.1:20480' }],
  [`http.get(\`${put('__ENV.HOST')}/items\`)`, { HOST: NODE }],
  [
    "const host = __ENV.API_HOST || 'localhost', port = __ENV.API_PORT || '80';",
    { API_HOST: '127.0.0.1', API_PORT: '20480' },
  ],
  ["import grpc from 'k6/net/grpc'; client.connect(__ENV.GRPC_ADDR)", { GRPC_ADDR: '127.0.0.1:20480' }],
  [
    "[__ENV.WS_URL || 'ws://localhost:80/feed', __ENV.BASE_URL || 'http://localhost:80']",
    { BASE_URL: NODE, WS_URL: 'ws://127.0.0.1:20480/feed' },
  ],
  ["[__ENV.AUTH_URL || 'http://localhost:9000', __ENV.SHOP_URL]", { SHOP_URL: NODE }],
  ["[__ENV.TARGET || '100', __ENV.ENDPOINT || '/items', __ENV.SERVER]", { SERVER: NODE }],
  ['[Number(__ENV.TARGET) || 100, __ENV.HOST]', { HOST: NODE }],
  ['[__ENV.API_HOST || "localhost", __ENV.API_PORT || 80]', { API_HOST: '127.0.0.1', API_PORT: '20480' }],
  ["const host = __ENV.HOST!; http.get('http://' + host.trim() + '/')", { HOST: '127.0.0.1:20480' }],
  ["const base = (__ENV.BASE_URL as string) || 'http://api' + '/v1';", { BASE_URL: `${NODE}/v1` }],
  ["__ENV.BASE_URL || origin + '/v1'", { BASE_URL: `${NODE}/v1` }],
  ["fail('set __ENV.BASE_URL'); http.get(__ENV.SHOP_URL)", { SHOP_URL: NODE }],
  ['const base = path.replace(/^\\//, __ENV.BASE_URL);', { BASE_URL: NODE }],
  ['[__ENV.SLACK_WEBHOOK_URL, __ENV.VUS]', {}],
  ['__ENV.BASE_URL || JSON.parse(__ENV.GAMEDAY_LOAD).targets[0]', {}],
])('%s', (source, values) => {
  expect(valuesFor(source)).toEqual(values);
});

test("a node's own path takes the place of the default's", () => {
  expect(valuesFor("__ENV.BASE_URL || 'http://localhost/v1'", `${NODE}/v2`)).toEqual({ BASE_URL: `${NODE}/v2` });
});

test.each([
  ["'http://api' + path", ['http://api']],
  [`\`http://localhost:8080${put('path')}\``, ['http://localhost:8080']],
  [`\`https://shop${put('n')}.example.com/\``, []],
  ["'https://api.' + domain", []],
])('the addresses written in %s', (source, addresses) => {
  using folder = mkdtempDisposableSync(join(tmpdir(), 'addresses-'));
  writeFileSync(join(folder.path, 'load.js'), source);
  expect(writtenAddresses(join(folder.path, 'load.js'))).toEqual(addresses);
});
