import { expect, test } from '@jest/globals';
import type { PeakStep } from '../../model/peak.ts';
import { findPeak } from './peak.ts';

/** @param served what the system makes of a rate that it gets */
const system =
  (served: (rate: number) => number, offeredMax = Number.POSITIVE_INFINITY) =>
  async (ratePerSecond: number): Promise<PeakStep> => {
    const offered = Math.min(ratePerSecond, offeredMax);
    const succeeded = 8 * served(offered);
    return { ratePerSecond, planned: 8 * ratePerSecond, succeeded, failed: 8 * offered - succeeded, seconds: 8 };
  };

test.each([120, 300, 799, 2000])('a system that serves at most %d a second has that peak', async (most) => {
  const { perSecond } = await findPeak(
    200,
    system((rate) => Math.min(rate, most)),
  );
  expect(perSecond).toBe(most);
});

test('of a system that collapses beyond its peak, the peak is found within a fifth', async () => {
  const { perSecond } = await findPeak(
    200,
    system((rate) => (rate > 700 ? 100 : rate)),
  );
  expect(perSecond).toBeGreaterThan(700 / 1.2);
  expect(perSecond).toBeLessThanOrEqual(700);
});

test('a step that fails only the first time is not taken for the peak', async () => {
  let isCold = true;
  const served = (rate: number) => {
    const most = isCold && rate >= 400 ? 300 : 900;
    isCold &&= rate < 400;
    return Math.min(rate, most);
  };
  expect((await findPeak(200, system(served))).perSecond).toBe(900);
});

test('a step in which the machine was fast does not set the peak', async () => {
  const speeds = [100, 100, 100, 130, 70, 100];
  const offer = async (rate: number) => {
    const speed = speeds.shift() ?? 100;
    return { ...(await system((offered) => Math.min(offered, 5 * speed))(rate)), speed };
  };
  expect(await findPeak(200, offer)).toMatchObject({ perSecond: 500, speed: 100 });
});

test.each([
  ['the system served 51200 operations a second', system((rate) => rate)],
  ['k6 could not offer', system((rate) => rate, 500)],
  ['the system did not even serve 50 operations a second', system(() => 0)],
])('no peak is found if %s', async (why, offer) => {
  await expect(findPeak(200, offer)).rejects.toThrow(`no peak was found: ${why}`);
});
