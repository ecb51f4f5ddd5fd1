import { expect, test } from '@jest/globals';
import { createMetrics } from '../../basics/metrics.ts';
import type { Impact, Outage } from '../model/impact.ts';
import type { FaultRecord } from '../model/record.ts';
import type { Scenario } from '../model/scenario.ts';
import { createRecoveryMetrics } from './recovery_metrics.ts';

const READY: FaultRecord = {
  name: 'dies',
  kind: 'kill',
  target: 'any',
  injectedAt: 0,
  healedAt: 12_000,
  recoveredAt: 13_000,
};
const impact = (...outages: Outage[]): Impact => ({ outages, failed: 0, counted: 'requests' });

test.each<[string, Partial<FaultRecord>, number[]]>([
  ['no outage', { impact: impact() }, [1, 1]],
  ['a long outage that is known only when it is over', { impact: impact({ from: 0, to: 12_000 }) }, [12, 1]],
  ['an outage that is allowed', { impact: { ...impact({ from: 0, to: 12_000 }), countsFromHeal: true } }, [1, 1]],
  ['an outage that returns', { impact: impact({ from: 20_000, to: 24_000 }) }, [12, 12]],
  ['an outage that goes on', { impact: impact({ from: 0, to: 21_000, isOpen: true }) }, [21, 21]],
  ['clients that never came back', { impact: impact(), notBack: { result: 'fail', text: '' } }, [18, 28]],
])('the seconds that RecoveryTooSlow sees at 30 s and at 40 s, after %s', async (_, change, expected) => {
  const metrics = createMetrics({ info: { system: 'gameday', node: '0', version: '1' }, runtime: false });
  const scenario = { objectives: { recovery: { unit: 'seconds', value: 10 } } } as unknown as Scenario;
  let now = 0;
  const faults = [READY];
  createRecoveryMetrics(metrics, { scenario, probed: true, now: () => now }, () => faults);
  const seenAt = async (time: number) => {
    now = time;
    return Number(/^gameday_recover(?:y|ing)_seconds\S+ (.*)$/m.exec((await metrics.exposition()).body)![1]);
  };
  expect(await seenAt(14_000)).toBe(1);
  faults[0] = { ...READY, ...change };
  expect([await seenAt(30_000), await seenAt(40_000)]).toEqual(expected);
});
