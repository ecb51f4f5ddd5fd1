import { expect, test } from '@jest/globals';
import { patternOfLine } from './line_pattern.ts';

test.each([
  ['2027/01/08 10:00:00.123 INFO: installed the snapshot at index 512', 'INFO: installed the snapshot at index'],
  [
    '{"level":"info","ts":"2027-01-08T10:00:00Z","caller":"raft.go:9","msg":"8e9e05c5 became leader at term 2"}',
    'became leader at term',
  ],
  [
    '7:S 08 Jan 2027 10:00:00.123 * MASTER <-> REPLICA sync: 120 bytes (done)',
    'MASTER <-> REPLICA sync.*bytes \\(done',
  ],
  ['Tue Jan 12 loading a snapshot from /home/alice/data/snap again', 'loading a snapshot from.*again'],
  ['1234 5678', undefined],
])('the pattern of %s', (line, pattern) => {
  expect(patternOfLine(line)).toBe(pattern);
});
