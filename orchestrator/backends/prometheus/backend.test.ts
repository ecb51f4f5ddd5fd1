import { expect, test } from '@jest/globals';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { prometheus, windowOf } from './backend.ts';

const NOW = Date.UTC(2026, 0, 31, 12);
const MINUTE = 60_000;

test('the window is the last ten minutes, the last so many, or the one that was given', () => {
  expect(windowOf({}, NOW)).toEqual({ from: NOW - 10 * MINUTE, to: NOW });
  expect(windowOf({ since: MINUTE }, NOW)).toEqual({ from: NOW - MINUTE, to: NOW });
  expect(windowOf({ since: MINUTE, to: NOW - MINUTE }, NOW)).toEqual({ from: NOW - 2 * MINUTE, to: NOW - MINUTE });
  expect(windowOf({ from: NOW - 3 * MINUTE, to: NOW - MINUTE }, NOW)).toEqual({
    from: NOW - 3 * MINUTE,
    to: NOW - MINUTE,
  });
});

test.each([
  [{ since: 1, from: 1 }, /either --since or --from/],
  [{ to: NOW + 1 }, /in the future/],
  [{ from: NOW }, /must be before --to/],
])('%j is refused', (flags, message) => {
  expect(() => windowOf(flags, NOW)).toThrow(
    expect.objectContaining({ code: 'USAGE', message: expect.stringMatching(message) }),
  );
});

test('a scenario that asks about faults only has nothing to judge', async () => {
  const refusal = (criteria: object[]) =>
    prometheus.refusal!(
      { scenario: { criteria, faults: [{ name: 'f' }] } } as unknown as LoadedScenario,
      {},
      {} as never,
    );
  const during = { alert: 'A', expect: 'firing', during: 'f' };
  expect(await refusal([during])).toMatch(/^nothing to judge: .*A firing during f/);
  expect(await refusal([during, { alert: 'B', expect: 'silent' }])).toBeUndefined();
});
