import { expect, test } from '@jest/globals';
import { assertStopped } from './nodes.ts';

test('a process that could not be stopped is named, with the command for it', () => {
  const left = [
    { name: 'node 1', pid: 4711, started: '1', runId: 'r' },
    { name: 'k6', pid: 4712, started: '2', runId: 'r' },
  ];
  expect(() => assertStopped(left)).toThrow('node 1 (process 4711), k6 (process 4712)');
  expect(() => assertStopped(left)).toThrow('`kill -9 4711 4712`');
});
