import { expect, test } from '@jest/globals';
import { describeParameters } from '../../model/scenario.ts';
import { parseLoneFault } from './lone_fault.ts';
import { manifest } from './testing/scenario.ts';

const parse = (fault: object) =>
  parseLoneFault({ name: 'a', heal_after: '1s', ...fault }, { ...manifest, faults: ['kill', 'pause'] }, 3);

test.each([
  [{ kill: 'any', before_call: 'rename' }, 'before rename'],
  [
    { power_failure: 'all', after_call: 'fsync', file: 'wal/*', nth: 3, during: 'start' },
    'after fsync 3 of wal/* during the start',
  ],
  [{ io_error: 'any', call: 'unlink', file: '.' }, 'unlink of .'],
])('%j waits for a call', (fault, text) => {
  const lone = parse(fault);
  expect(lone.ok ? describeParameters(lone.plan.parameters) : lone.mistakes).toBe(text);
});

test.each([
  [{ kill: 'any', before_call: 'rename', after_call: 'fsync' }, 'keep either `before_call` or `after_call`'],
  [{ kill: 'any', file: 'wal/*' }, '`file` of kill needs `before_call` or `after_call`'],
  [{ power_failure: 'any', during: 'start' }, '`during` of power_failure needs `before_call` or `after_call`'],
  [{ kill: 'any', before_call: 'write' }, 'fsync'],
  [{ kill: 'any', before_call: 'fsync', nth: 0 }, 'nth'],
  [{ kill: 'any', before_call: 'fsync', file: '/var/log' }, "expected a pattern inside the node's data directory"],
  [{ kill: 'any', before_call: 'fsync', file: 'wal/[9-0]' }, 'has a range that runs backwards'],
  [{ kill: 'any', call: 'fsync' }, 'kill has no `call`: it has before_call, after_call'],
  [{ pause: 'any', before_call: 'fsync' }, 'pause has no `before_call`'],
  [{ kill: 'any', process: 'caller' }, '`process` of kill needs `before_call` or `after_call`'],
  [{ power_failure: 'any', before_call: 'fsync', process: 'caller' }, 'power_failure has no `process`'],
  [{ io_error: 'any' }, 'io_error needs `call`'],
])('%j is refused', (fault, mistake) => {
  expect(parse(fault)).toEqual({ ok: false, mistakes: [expect.stringContaining(mistake)] });
});
