import { expect, test } from '@jest/globals';
import { meets, missingLines, parseExpectations } from './expectations.ts';

test.each([
  [['b', 'a 1'], ' a    1\nc\nb\n', []],
  [['full 1'], 'full 10\nnot full 1', ['full 1']],
  [['...: no answer', '...: no answer'], 'x: no answer\n', ['...: no answer']],
  [['node ...', 'node 1'], 'node 1\nnode 2', []],
  [['a...b...c'], 'a-c-b', ['a...b...c']],
  [['ab...bc'], 'abc', ['ab...bc']],
  [['{"a":[...]}'], '{"a":[1]}', []],
  [['...'], '\n', ['...']],
])('of %j, the output %j lacks %j', (expected, output, missing) => {
  expect(missingLines(expected, output)).toEqual(missing);
});

test.each([
  ['1', [0, 1], true],
  ['only 1', [0, 1], false],
  ['{node="$NODE"} 1', [0, 1], true],
  ['{node="$NODE"} 1', [1, 0], false],
  ['only {node="7"} 0', [0, 0], false],
  ['> 1', [0, 1], false],
  ['>= 1 and < 1', [0, 1], true],
  ['1 and 2', [0, 1], false],
])('"%s" of %j is %s', (comment, values, isMet) => {
  const result = values.map((value, node) => ({ value, labels: { node: String(node) } }));
  expect(meets(result, parseExpectations(comment)!, (text) => text.replace('$NODE', '1'))).toBe(isMet);
});

test('a query without a comment needs a value', () => {
  const shows = (...values: number[]) =>
    meets(
      values.map((value) => ({ value, labels: {} })),
      [],
      String,
    );
  expect([shows(), shows(Number.NaN), shows(0)]).toEqual([false, false, true]);
});
