import { expect, test } from '@jest/globals';
import { mask } from '../../../basics/secrets/mask.ts';
import { isBaseUrl } from '../../inputs/manifest/targets.ts';
import { baseUrl, instanceOf, withCredentials } from '../../model/node_address.ts';
import { memberTarget } from './scrape.ts';

test.each([
  ['HTTP://LocalHost:80/', 'http://localhost', 'localhost'],
  ['https://[0:0::1]:443', 'https://[::1]', '[::1]'],
  ['http://me:p%40ss@[::1]:8080/Shop/a//', 'http://[::1]:8080/Shop/a', '[::1]:8080/Shop/a'],
])('%s', (text, url, instance) => {
  expect([isBaseUrl(text), baseUrl(text), instanceOf(url)]).toEqual([true, url, instance]);
});

test.each(['http://h/?key=s3cret', 'http://me:1/s3cret@h', 'http://me:s3cret%@h', 'http://me:s3cret#@h'])(
  '%s is refused, and its secret is not shown',
  (text) => {
    expect(isBaseUrl(text)).toBe(false);
    expect(mask(text, 'address')).not.toContain('s3cret');
  },
);

test('each node has its own credentials', () => {
  const manifest = { elsewhere: { targets: ['http://a:$&@H/x/', { url: 'http://h/y' }] } };
  expect(withCredentials(manifest, 'http://h/x')).toBe('http://a:$&@h/x');
  expect(withCredentials(manifest, 'http://h/y')).toBe('http://h/y');
});

test("the path of a node's URL comes before that of its metrics, unless they have a port of their own", () => {
  const node = { index: 0, url: 'http://[::1]/shop', place: { ports: { http: 80, metrics: 9100 } } };
  const target = (port?: string) => memberTarget(node, { name: 'x', metrics: { path: '/m', port } } as never)!;
  expect(target()).toMatchObject({ targets: ['[::1]'], labels: { __metrics_path__: '/shop/m' } });
  expect(target('http').labels.__metrics_path__).toBe('/shop/m');
  expect(target('metrics')).toMatchObject({ targets: ['[::1]:9100'], labels: { __metrics_path__: '/m' } });
});

test('a password with a slash and a space is hidden, too', () => {
  expect(mask('http://me:m/y s3cret@host:80/', 'address')).toBe('http://REDACTEDXXXXX@host:80/');
});

test.each(['http:/me:s3cret@host:80/?q', 'http:me:s3cret@host:80/?q', 'HTTP:\\\\me:s3cret@host:80/?q'])(
  'the password of %s is hidden, although the URL lacks its two slashes',
  (text) => {
    expect(mask(text, 'address')).toMatch(/^http:\W*REDACTEDX@host:80\/\?X$/i);
  },
);
