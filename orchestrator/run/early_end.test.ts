import { afterEach, expect, jest, test } from '@jest/globals';
import { earlyEndText } from '../model/early_end.ts';
import type { RunRecord } from '../model/record.ts';
import { EarlyEnd } from './early_end.ts';

afterEach(() => void jest.useRealTimers());

test.each([
  [true, undefined, '--fail-fast stopped the run after 3s of 20s, when worker had failed'],
  [true, true, undefined],
  [false, undefined, undefined],
])('with --fail-fast %s, an exit that is allowed: %s', (failFast, isAllowed, text) => {
  jest.useFakeTimers({ now: 2500 });
  const exits = [{ name: 'worker', at: 2000, isAllowed }];
  const scenario = { load: { durationMs: 20_000 } };
  const record = { scenario, exits, faults: [], phases: [], load: { from: 0 } } as unknown as RunRecord;
  using end = new EarlyEnd({ failFast, emit() {} }, { record, update: (change) => Object.assign(record, change) });
  end.follow({ type: 'phase', phase: 'loading' } as never);
  jest.advanceTimersByTime(2000);
  expect([end.signal.aborted, earlyEndText(record)]).toEqual([text !== undefined, text]);
});
