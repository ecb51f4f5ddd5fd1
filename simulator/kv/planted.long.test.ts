import { expect, test } from '@jest/globals';
import { isSoonNoticed, testPlantedBugs } from '../testing/seeds.ts';
import { generateKvPlan } from './plan.ts';
import { plantedBugs } from './planted.ts';
import { kvSystem } from './system.ts';

testPlantedBugs('kv', plantedBugs.filter(isSoonNoticed));

test('there are twelve planted bugs, each with a name of its own', () => {
  expect(new Set(plantedBugs.map(({ name }) => name)).size).toBe(12);
});

test('a lease is no bug while clocks are true and no process stands still', async () => {
  let reads = 0;
  for (let seed = 1; seed <= 20; seed++) {
    const whole = generateKvPlan(seed);
    const faults = whole.faults.filter(({ kind }) => kind !== 'skewClock' && kind !== 'pause');
    const plan = { ...whole, faults, weather: { ...whole.weather, clocks: [] } };
    const { failure, stats } = await kvSystem.run(plan, { bug: 'lease-read' });
    expect({ seed, failure }).toEqual({ seed, failure: null });
    reads += stats['checked.reads'] ?? 0;
  }
  expect(reads).toBeGreaterThan(1000);
});
