import { expect, test } from '@jest/globals';
import { PROFILES, plannedOperations } from '../../loadtests/profiles.ts';
import type { RunRecord } from '../model/record.ts';
import { offeredIn } from './periods.ts';

test.each(Object.keys(PROFILES))('each k6 process is offered what the profile %s plans for it', (profile) => {
  const ends = [100_000, 200_000, 250_000];
  const load = { profile, ratePerSecond: 30, durationMs: 250_000, segmentMs: 100_000 };
  const record = { scenario: { load }, load: { from: 0, segmentEnds: ends } } as unknown as RunRecord;
  for (const [segment, durationSeconds] of [100, 100, 50].entries()) {
    const span = { from: ends[segment - 1] ?? 0, to: ends[segment]! };
    const planned = plannedOperations({ profile, ratePerSecond: 30, durationSeconds, segment });
    expect(offeredIn(record, span)).toBeCloseTo((1000 * planned) / (span.to - span.from), 1);
  }
});
