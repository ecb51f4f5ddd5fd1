import { expect, test } from '@jest/globals';
import { lacksOfLoad, methodsOfLoad } from './workload_needs.ts';

const ENTRIES = ['write', 'read', 'readAll'];

test.each<[Parameters<typeof lacksOfLoad>[0], string[], string]>([
  [
    { workload: 'register' },
    ['write', 'readAll'],
    "needs `read`, which the connection does not have: add it in the manifest's `connect`, or use the workload set",
  ],
  [
    { workload: 'set' },
    ['transaction'],
    'set needs `readAll` and `write`, which the connection does not have: add them',
  ],
  [{ workload: 'register', mix: { compare_and_set: 1 } }, ENTRIES, 'but the connection has no `compareAndSet`'],
  [
    { workload: 'register', mix: { bach: 1 } },
    [...ENTRIES, 'writes.batch'],
    'has read, write and batch — did you mean "batch"?',
  ],
  [{ workload: 'set', mix: { scan: 1 } }, [...ENTRIES, 'reads.scan'], 'the workload set has write'],
])('%j with %j is refused', (load, calls, message) => {
  expect(lacksOfLoad(load, calls)).toEqual([expect.stringContaining(message)]);
});

test('a kind without weight needs no method, and a script needs none', () => {
  expect(lacksOfLoad({ workload: 'register' }, ENTRIES)).toEqual([]);
  expect(lacksOfLoad({ workload: 'register', mix: { read: 1, compare_and_set: 0 } }, ENTRIES)).toEqual([]);
  expect(lacksOfLoad({}, [])).toEqual([]);
});

test('a load calls the methods of its mix, and those that its workload always needs', () => {
  const calls = [...ENTRIES, 'compareAndSet', 'writes.batch'];
  expect(methodsOfLoad({ workload: 'set', mix: { batch: 1 } }, calls)).toEqual(['readAll', 'writes.batch']);
});
