import { expect, test } from '@jest/globals';
import { Prng } from '../../basics/prng.ts';
import { findFlaw } from './exact_json.ts';

const flaw = (text: string) => findFlaw(text, JSON.parse(text));
const nested = (depth: number) => '['.repeat(depth) + ']'.repeat(depth);

test.each([
  ['colons, digits and quotes in strings', String.raw`{"a:\"1e999":"\\","b\\\"":"9007199254740993:"}`],
  ['one name in two objects', '{"a":{"a":1},"b":[{"a":1},{"a":2}]}'],
  ['a surrogate pair', String.raw`"\ud83d\ude00"`],
  ['the deepest list', nested(32)],
  ['usual numbers', '[0,-0,1.50,-1E+3,0e999,9007199254740991,100000000000000000000,1e308,5e-324,true,false]'],
  ['a double with 17 digits', '0.10000000000000001'],
])('%s: no flaw', (_, text) => {
  expect(flaw(text)).toBeUndefined();
});

test('every double passes as JavaScript writes it', () => {
  const random = new Prng(1);
  const numbers = Array.from({ length: 2000 }, (_, at) => random.float() * 10 ** ((at % 600) - 300));
  expect(flaw(JSON.stringify(numbers))).toBeUndefined();
});

test.each([
  ['1e999', 'Infinity'],
  ['1e-999', '0'],
  ['9007199254740993', '9007199254740992'],
  ['9223372036854775808', '9223372036854776000'],
  ['1.0000000000000001', '1'],
  ['3.14159265358979323846', '3.141592653589793'],
])('the number %s would become %s', (sent, kept) => {
  expect(flaw(`{"a":[1,${sent}]}`)).toContain(`body has the number ${sent}, which would become ${kept}:`);
});

test.each([
  ['half of a pair', String.raw`{"a":{"b":["\ud800"]}}`, 'body.a.b holds half of a surrogate pair'],
  ['half of a pair in a name', String.raw`{"\udc00":1}`, 'body has a name with half of a surrogate pair'],
  ['a field twice', String.raw`{"a":1,"\u0061":2}`, 'body has a duplicate field'],
  ['one level too many', nested(33), 'body is nested too deeply: requires at most 32 levels'],
  ['more levels than the stack has', `{"a":${nested(100_000)}}`, 'body.a is nested too deeply'],
  ['those levels in a field that comes twice', `{"a":${nested(100_000)},"a":{"b":1,"b":1}}`, 'a duplicate field'],
])('%s is a flaw', (_, text, sentence) => {
  expect(flaw(text)).toContain(sentence);
});
