import { expect, test } from '@jest/globals';
import { fenced } from './hosts.ts';

const COPY = '127.0.0.1:20000';
const fence = { hosts: { '*': 'sink', '*:8080': COPY, '192.0.2.7:8080': COPY }, open: [], openPorts: [], sink: 'sink' };
const redirected = (target: string, open: string[] = []) =>
  fenced({ hosts: { 'Shop.test': target } }, { ...fence, open }).hosts!;

test.each(['127.0.0.2', '0.0.0.0', '[::]', '[::1]', '[::ffff:127.0.0.1]', '192.0.2.7', 'name', ''])(
  'a published port at "%s" is replaced by that of the copy, also under an allowed name',
  (host) => {
    for (const open of [[], ['shop.test']]) expect(redirected(`${host}:8080`, open)['shop.test:80']).toBe(COPY);
  },
);

test.each(['192.0.2.8:81', '[2001:db8::8]:81', '127.0.0.1:9000'])('%s stays only under an allowed name', (target) => {
  expect(redirected(target)).toMatchObject({ 'shop.test:80': 'sink', 'shop.test:443': 'sink' });
  expect(redirected(target)['shop.test']).toBeUndefined();
  expect(redirected(target, ['*.test'])).toMatchObject({ 'shop.test': target, 'shop.test:443': target });
});

test.each(['127.0.0.1', '::1', '127.0.0.1:0'])('a name for %s gets the ports that the run redirects', (target) =>
  expect(redirected(target)).toMatchObject({ 'shop.test:8080': COPY, 'shop.test:80': 'sink' }),
);

test("the script's address for a host that is allowed on one port replaces its usual one", () => {
  const hosts = { ...fence.hosts, 'shop.test:443': '192.0.2.1:443' };
  const merged = fenced({ hosts: { 'shop.test': '192.0.2.8' } }, { ...fence, hosts, openPorts: ['shop.test:443'] });
  expect(merged.hosts).toMatchObject({ 'shop.test:443': '192.0.2.8:443', 'shop.test:80': 'sink' });
});

test('a browser is not sent to the real host of a name that the script redirects', () => {
  const merge = (name: string) =>
    fenced({ hosts: { [name]: '192.0.2.8' } }, { ...fence, open: ['*.shop.test'], exempt: ['*.shop.test'] });
  expect(() => merge('www.shop.test')).toThrow('www.shop.test in `hosts` while *.shop.test is allowed');
  expect(() => merge('*.test:443')).toThrow('*.test in `hosts`');
  expect(() => merge('www.workshop.test')).not.toThrow();
});

test("the script's own blocks stay", () => {
  const own = { blockHostnames: ['mine.test'], blacklistIPs: ['192.0.2.0/24'] };
  expect(fenced(own, { ...fence, blockHostnames: ['*1'] })).toMatchObject({
    ...own,
    blockHostnames: ['mine.test', '*1'],
  });
});
