import { expect, test } from '@jest/globals';
import { RateCap, type RateCapOptions } from './rate_cap.ts';
import { runBlocking } from './steps.ts';

/** When one of four clients at 8/s begins its operations, which take these times, in a load of 3 s. */
function starts(...seconds: number[]): (number | 'over')[] {
  return startsWith({}, seconds);
}

function startsWith(options: Partial<RateCapOptions>, seconds: number[]): (number | 'over')[] {
  let time = 100;
  const sleep = (length: number) => {
    time += length;
  };
  const cap = new RateCap({ clients: 4, ratePerSecond: 8, durationSeconds: 3, now: () => time, sleep, ...options });
  return seconds.map((length) => {
    const start = runBlocking(cap.untilDue(100)) ? time - 100 : 'over';
    sleep(length);
    return start;
  });
}

test('a client keeps to its share of the rate, and begins nothing after the end', () => {
  expect(starts(0, 0, 0, 0, 0, 0, 0)).toEqual([0, 0.5, 1, 1.5, 2, 2.5, 'over']);
});

test('a client that was held up goes on at once, and does not make up for it', () => {
  expect(starts(1.75, 0, 0, 0)).toEqual([0, 1.75, 2, 2.5]);
});

test('a client begins nothing in an idle time, with or without a rate', () => {
  const idle = [{ from: 0.75, to: 2 }];
  expect(startsWith({ idle }, [0, 0, 0, 0, 0])).toEqual([0, 0.5, 2, 2.5, 'over']);
  expect(startsWith({ idle }, [0.875, 0])).toEqual([0, 2]);
  expect(startsWith({ idle, ratePerSecond: 0 }, [0.5, 0.5, 1, 0])).toEqual([0, 0.5, 2, 'over']);
});

test('16 clients at 2/s begin two operations in every second', () => {
  const slow = { clients: 16, ratePerSecond: 2, durationSeconds: 16 };
  const all = Array.from({ length: 16 }, (_, place) => startsWith({ ...slow, place }, [0, 0])).flat();
  expect(all.sort((a, b) => Number(a) - Number(b))).toEqual(all.map((_, place) => Math.floor(place / 2)));
});
