import { expect, test } from '@jest/globals';
import { codeLines } from '../../print/monospace.ts';
import { deadEndCode } from './dead_ends.ts';

test('the carets stay under their part across lines, cuts and control characters', () => {
  const deadEnd = { before: 'a{b="\u001b"} /\n  sum(', part: 'failed_total', after: ') > 1\n', cause: '' };
  expect(codeLines(deadEndCode(deadEnd)[0]!, 15)).toEqual([
    'a{b="\\u001b"} /',
    '  sum(failed_to',
    '      ^^^^^^^^^',
    'tal) > 1',
    '^^^',
  ]);
});
