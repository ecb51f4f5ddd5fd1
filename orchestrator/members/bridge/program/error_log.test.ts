import { expect, test } from '@jest/globals';
import { ErrorLog } from './error_log.ts';

test('each kind of error is logged at once, and then once a second for each node', () => {
  const lines: string[] = [];
  let now = 0;
  const log = new ErrorLog(
    (line) => lines.push(line.slice(17)),
    () => now,
  );
  for (; now < 1500; now += 1) log.add('node 0', `key-${now} is locked`);
  log.add('node 0', 'READONLY');
  log.add('node 1', 'READONLY');
  expect(lines).toEqual([
    '00.000Z node 0: key-0 is locked',
    '01.000Z node 0: key-1000 is locked',
    '01.500Z node 0: READONLY',
    '01.500Z node 1: READONLY',
  ]);
  for (const letter of 'abcdefghij') log.add('node 2', letter);
  expect(lines).toHaveLength(4 + 5);
});
