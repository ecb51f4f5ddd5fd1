import { expect, test } from '@jest/globals';
import { routeNames, routeOf } from '../../model/requests/names.ts';
import { errorName } from './errors.ts';

function namesOf(...urls: string[]): string[] {
  const routes = urls.map((name) => routeOf('http', { method: 'GET', name }));
  return [...new Set(routeNames(routes, (host) => host.startsWith('node:')))];
}

test.each([
  ['http://bob:p@ss@shop/api/v1/items/7?token=secret', 'GET /api/v1/items/#'],
  ['http://shop/carts/0b1c2d3e-4f5a-6b7c-8d9e-0f1a2b3c4d5e/step2;jsessionid=secret', 'GET /carts/#/step2'],
  ['http://shop/users/bob@example.com', 'GET /users/#'],
  ['http://shop?key=secret', 'GET /'],
  [`\${}/items/\${}`, 'GET /items/#'],
  ['GET /top/10', 'GET /top/10'],
  ['login at https://bob:secret@shop/in?secret', 'GET login at https://shop/in'],
  ['a\u001b[31m\nb', 'GET a\\u001b[31m b'],
])('%j is named %s', (url, name) => {
  expect(namesOf(url)).toEqual([name]);
});

test('many slugs are one route, and as many resources are not', () => {
  const words = [...'abcdefghijklmnopqrstuvwxyz'];
  expect(namesOf(...words.map((word) => `http://shop/p/${word}/reviews`))).toEqual(['GET /p/#/reviews']);
  expect(namesOf(...words.map((word) => `http://shop/api/v2/${word}`))).toHaveLength(26);
});

test('the nodes count as one host', () => {
  expect(namesOf('http://node:1/a', 'http://node:2/a', 'http://auth/a')).toEqual(['GET /a', 'GET auth/a']);
});

test.each([
  ['http', { status: '503', error_code: '1503' }, '503 Service Unavailable'],
  ['http', { status: '200' }, 'unexpected 200 OK'],
  ['http', { status: '0', error_code: '1212' }, 'connection refused (k6 error 1212)'],
  ['http', { status: '0', error_code: '1633' }, 'HTTP/2 error (k6 error 1633)'],
  ['http', { status: '0', error_code: '1000', error: 'Get "http://a?secret": bad line' }, 'bad line (k6 error 1000)'],
  ['grpc', { status: '14' }, 'gRPC UNAVAILABLE'],
  ['ws', {}, 'no response'],
] as const)('%s %j is the error %s', (protocol, tags, name) => {
  expect(errorName(protocol, tags)).toBe(name);
});
