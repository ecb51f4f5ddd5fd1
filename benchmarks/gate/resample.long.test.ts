import { expect, test } from '@jest/globals';
import { measuresOf } from '../../orchestrator/gate/index.ts';
import { recordedPairs } from '../gate.ts';
import { NOISES } from './noise.ts';
import { resample } from './resample.ts';

const recorded = recordedPairs();

test('the gate hardly ever fails an unchanged version', async () => {
  expect(recorded.head.length).toBeGreaterThanOrEqual(40);
  expect((await resample(recorded, 500)).fail).toBeLessThanOrEqual(0.01);
});

test.each(Object.keys(NOISES))('%s coarse figures do not fail it, and add few pairs', async (name) => {
  const { fail, pairs } = await resample(recorded, 1000, undefined, NOISES[name]);
  expect(fail).toBeLessThanOrEqual(0.001);
  expect(pairs).toBeLessThan(6);
});

test.each(measuresOf(recorded))('it finds a fifth more time in $name', async (measure) => {
  expect((await resample(recorded, 300, { measure, factor: 1.2 })).fail).toBeGreaterThanOrEqual(0.95);
});

test('beside a neighbour it decides on the shop, and finds a route that is a quarter slower', async () => {
  const shop = recordedPairs('shop_busy');
  const same = await resample(shop, 300);
  expect(same.fail).toBeLessThanOrEqual(0.01);
  expect(same.inconclusive).toBeLessThanOrEqual(0.1);
  expect((await resample(shop, 300, { measure: measuresOf(shop).at(-1)!, factor: 1.25 })).fail).toBeGreaterThanOrEqual(
    0.9,
  );
});
