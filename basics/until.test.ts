import { expect, test } from '@jest/globals';
import { until } from './until.ts';

test('returns the first truthy value', async () => {
  let looks = 0;
  expect(await until(() => (++looks < 3 ? null : `look ${looks}`), { everyMs: 1 })).toBe('look 3');
});

test('says at the deadline what did not happen', async () => {
  await expect(until(() => false, { withinMs: 5, everyMs: 1, what: 'an election' })).rejects.toThrow(
    'an election did not happen within 5 ms',
  );
});

test('says at the deadline what was seen last', async () => {
  let looks = 0;
  const look = () => {
    looks += 1;
    return false;
  };
  const ended = until(look, { withinMs: 20, everyMs: 1, what: () => `an end after look ${looks}` });
  await expect(ended).rejects.toThrow(/^an end after look [1-9]\d* did not happen within 20 ms$/);
});
