import { expect, test } from '@jest/globals';
import { originOf } from './request_origin.ts';

const hosts = { 'shop.test': '127.0.0.1', 'api.test:443': '127.0.0.1:8443', 'cart.test': '[::1]:81' };

test.each<[unknown, string]>([
  ['http://127.0.0.1:8080/items?next=http://other', 'http://127.0.0.1:8080'],
  ['https://user:p%40ss@example.test?a=b@c', 'https://example.test'],
  ['http://[::1]:8080', 'http://[::1]:8080'],
  [{ url: { url: 'http://localhost:1/a' } }, 'http://localhost:1'],
  ['http://shop.test:8080/', 'http://127.0.0.1:8080'],
  ['https://api.test/', 'https://127.0.0.1:8443'],
  ['http://cart.test:80/', 'http://[::1]:81'],
  ['undefined/items', ''],
])('%j goes to "%s"', (url, origin) => expect(originOf(url, hosts)).toBe(origin));
