import { expect, test } from '@jest/globals';
import pc from 'picocolors';
import { printableLine, withoutColors } from './printable.ts';
import { CLEAR_LINE, createColors, TextStream } from './text_stream.ts';

function written(text: string): string {
  let all = '';
  const stream = TextStream.of({ write: (part: string) => (all += part) });
  TextStream.of(stream).write(text);
  return all;
}

test.each([
  ['the title of the window', '\u001b]0;owned\u0007', '\\u001b]0;owned\\u0007'],
  ['a link', '\u001b]8;;http://x\u001b\\', '\\u001b]8;;http://x\\u001b\\'],
  ['a colour, which can hide text', '\u001b[8m', '\\u001b[8m'],
  ['the sequence that clears a live line', '\r\u001b[2K', '\\u000d\\u001b[2K'],
  ['C1 and DEL', '\u009b2J\u009d0;x\u009c\u007f', '\\u009b2J\\u009d0;x\\u009c\\u007f'],
  ['backspace and NUL', 'fail\b\0', 'fail\\u0008\\u0000'],
  ['a change of direction', '\u202eliaf\u2066', '\\u202eliaf\\u2066'],
])('%s stays text', (_, text, shown) => {
  expect(written(text)).toBe(shown);
  expect(written(createColors(true).red(text))).toBe(`\u001b[31m${shown}\u001b[39m`);
});

test.each([
  ['log:\n  ::error file=a::b', 'log:\n  \\u003a:error file=a::b'],
  ['::STOP-COMMANDS::x\n::add-mask::FAIL', '\\u003a:STOP-COMMANDS::x\n\\u003a:add-mask::FAIL'],
  ['node 1: ##[group]hidden', 'node 1: ##\\u005bgroup]hidden'],
  ['::1 is std::error::Error\n::setup::login ##[1]', '::1 is std::error::Error\n::setup::login ##[1]'],
])('GitHub Actions finds no command in %j', (text, shown) => {
  expect(written(text)).toBe(shown);
});

test('tabs, line endings and all scripts pass', () => {
  expect(written('a\tb\nc\r\n✔ größe שלום 👩‍💻')).toBe('a\tb\nc\n✔ größe שלום 👩‍💻');
});

test('own colours, also nested ones, and own cursor movements arrive as picocolors writes them', () => {
  const paint = ({ red, green, bold }: ReturnType<typeof createColors>) => red(`a ${green('b')} ${bold('c')} d`);
  const expected = paint(pc.createColors(true)).replace('\u001b[31m ', '\u001b[39m\u001b[31m ');
  expect(written(CLEAR_LINE + paint(createColors(true)))).toBe(`\r\u001b[2K${expected}`);
  expect(paint(createColors(false))).toBe('a b c d');
});

test('JSON keeps its value', () => {
  const value = { title: '\u001b]0;x\u0007 \\\u009b \u202e \r\n \u007f ##[error]\n::error::' };
  const text = written(JSON.stringify(value));
  expect(text).toMatch(/^[ -~]+$/);
  expect(JSON.parse(text)).toEqual(value);
});

test('a line has no line break', () => {
  expect(printableLine('a\nb\r\nc\td\re')).toBe('a b c d\\u000de');
});

test('a log loses its colours and nothing else', () => {
  const log = '\u001b[1;31mERROR\u001b[m\u001b[K \u001b[38:5:208mdisk\u001b(B\u001b[0m [31m \u001b[2J';
  expect(withoutColors(log)).toBe('ERROR disk [31m \u001b[2J');
});
