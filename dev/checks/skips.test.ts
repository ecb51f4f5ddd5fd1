import { expect, test } from '@jest/globals';
import { judgeSkips } from './skips.ts';

const browser = [{ file: 'a.test.ts', title: 'the page [needs chromium]' }];

test('a skip is shown with what it needs', () => {
  expect(judgeSkips(browser, { strict: false, without: [] })).toEqual({
    ok: true,
    lines: ['skipped: a.test.ts: the page [needs chromium]'],
  });
});

test('with --strict it is an error, unless --without names its need', () => {
  expect(judgeSkips(browser, { strict: true, without: ['docker'] })).toEqual({
    ok: false,
    lines: [expect.stringContaining('provide it, or pass --without chromium')],
  });
  expect(judgeSkips(browser, { strict: true, without: ['chromium'] }).ok).toBe(true);
});

test('a skip that names no need is always an error', () => {
  expect(judgeSkips([{ file: 'a.test.ts', title: 'later' }], { strict: false, without: [] }).ok).toBe(false);
});
