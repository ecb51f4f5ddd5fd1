import { expect, test } from '@jest/globals';
import { allowAdvice, covers, placeOf, placesOf, plainHost } from './allow.ts';

test.each([
  'https://pay.example',
  'pay.example/v1',
  '*',
  '*example',
  'a b',
  'db:0',
  'db:65536',
  '10.0.0.0/8',
  '[zz]',
  '',
])('"%s" is no entry', (entry) => expect(placeOf(entry)).toBeUndefined());

test.each([
  ['Pay.Example', 'pay.example', 443, true],
  ['pay.example', 'www.pay.example', 443, false],
  ['pay.example:443', 'pay.example', 80, false],
  ['*.pay.example', 'a.b.pay.example', 443, true],
  ['*.pay.example', 'repay.example', 443, false],
  ['10.0.0.5:5432', '0000:0000:0000:0000:0000:ffff:0a00:0005', 5432, true],
  ['fd00::5', '[FD00:0::5]', 1, true],
  ['[fd00::5]:1', 'fd00::5', 2, false],
])('%s covers %s on port %d: %s', (entry, host, port, expected) =>
  expect(covers(placesOf([entry]), { host: plainHost(host), port })).toBe(expected),
);

test('the line keeps what is allowed, and opens only one port of an address or of this machine', () => {
  const wanted = ['pay.example', '10.0.0.5', 'localhost', 'fd00::5'].map((host) => ({ host, port: 81 }));
  expect(allowAdvice(['a.example'], wanted)).toContain(
    "`allow: ['a.example', 'pay.example', '10.0.0.5:81', 'localhost:81', '[fd00::5]:81']`",
  );
});
