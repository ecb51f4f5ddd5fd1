import { expect, test } from '@jest/globals';
import { isSerious, LogPatterns } from './patterns.ts';
import { readableLine } from './readable.ts';

function patternCount(lines: readonly string[]): number {
  const patterns = new LogPatterns();
  const ids = lines.map((line) => patterns.add(line));
  return new Set(ids.map((id) => patterns.resolve(id))).size;
}

test.each([
  ['peer 10.0.0.1:80 sent 12 bytes', 'peer [::1]:8080 sent 500 bytes', 1],
  ['request 3f2a9c1e-aaaa-4bbb-8ccc-0123456789ab', 'request deadbeef', 1],
  ['voters 1, 2', 'voters 1, 2, 3', 1],
  ['node 1 became leader', 'node 1 became follower', 2],
  ['+down main', '-down main', 2],
  ['"GET /a HTTP/1.1" 200 512', '"GET /a HTTP/1.1" 502 12', 2],
  ['запись потеряна', 'запись сохранена', 2],
])('"%s" and "%s" are %i patterns', (one, other, count) => {
  expect(patternCount([one, other])).toBe(count);
});

test('a word with many values is no part of the pattern, but an error among them stands out', () => {
  const logins = [...'ghijklmnopqrstuvwxyz'].map((name) => `user ${name} logged in`);
  expect(patternCount(logins)).toBe(1);
  expect(patternCount([...logins, 'user error logged in'])).toBe(2);
});

test.each([
  ['TypeError: x is undefined', true],
  ['E1230 12:00:00.1 lease gone', true],
  ['done status=503', true],
  ['done failed=0 error=null bytes=503', false],
])('"%s" is serious: %s', (line, expected) => {
  expect(isSerious(line)).toBe(expected);
});

test.each([
  [
    '{"level":50,"time":1,"msg":"no answer","peer":2,"err":{"message":"gone","stack":"…"}}',
    'error no answer  err=gone peer=2',
  ],
  ['{"msg":"\\u001b[33mslow\\u001b[39m\\n\\u0007"}', 'slow \\u0007'],
  ['{"not": "closed', '{"not": "closed'],
  ['71:M 30 Dec 2026 12:00:01.123 * ready', '* ready'],
  ['2026-12-30T12:00:01.123Z ERROR no', 'ERROR no'],
  ['[2026-12-30 12:00:01,123] WARN no', 'WARN no'],
  ['the lease ends at 12:00:01 today', 'the lease ends at 12:00:01 today'],
])('%s reads as %s', (line, expected) => {
  expect(readableLine(line)).toBe(expected);
});
