import { expect, test } from '@jest/globals';
import { sampledText } from '../../model/record.ts';
import type { FaultPlan, Scenario } from '../../model/scenario.ts';
import { inVirtualTime } from './virtual_time.ts';

const MINUTE = 60_000;

function scenario(nodes: number, minutes: number, faults: readonly Partial<FaultPlan>[] = []): Scenario {
  const load = { profile: 'steady', ratePerSecond: 10, durationMs: minutes * MINUTE };
  return { nodes, load, faults, objectives: {} } as Scenario;
}

test('small runs are exact, large and long ones scaled', () => {
  const modes = [scenario(100, 1), scenario(1000, 1), scenario(100, 600)].map(
    (each) => inVirtualTime(each, {}).simulator,
  );
  expect(modes.map((each) => each!.mode)).toEqual(['exact', 'scaled', 'scaled']);
  expect(modes[0]).toEqual({ network: 'region', mode: 'exact' });
});

test('a sample keeps each fault whole, with 10 s before and 30 s after it', () => {
  const faults = [
    { atMs: 1_010_000, healAfterMs: MINUTE },
    { atMs: 1_020_000, healAfterMs: 1000 },
  ];
  const sampled = inVirtualTime(scenario(1000, 35, faults), { sample: 0.1 });
  expect(sampled.faults).toMatchObject([
    { atMs: 110_000, healAfterMs: MINUTE },
    { atMs: 120_000, healAfterMs: 1000 },
  ]);
  expect([sampled.load.durationMs, sampledText(sampled)]).toEqual([300_000, 'sampled 14 %']);
});

test('the injections of a repeated fault move closer together', () => {
  const kills = { atMs: 210_000, healAfterMs: MINUTE, repeat: { everyMs: 5 * MINUTE, count: 12 } };
  const { faults, load } = inVirtualTime(scenario(1000, 60, [kills]), { sample: 0.1 });
  expect(faults).toMatchObject([{ atMs: 30_000, repeat: { everyMs: 120_000, count: 12 } }]);
  expect(load.durationMs).toBe(12 * 120_000);
});
