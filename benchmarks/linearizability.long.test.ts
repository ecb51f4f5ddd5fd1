// @needs time

import { expect } from '@jest/globals';
import { testWith } from '../basics/testing/needs.ts';
import { buildGoModule } from './build.ts';
import { compareAnswers } from './linearizability.ts';

const binary = await buildGoModule('porcupine');

testWith('go', binary !== null)(
  'our checker and Porcupine agree on 10,000 small histories, half of them wrong',
  async () => {
    const { histories, wrong, different } = await compareAnswers(binary!, 10_000);
    expect(different).toEqual([]);
    expect(histories).toBe(10_000);
    expect(wrong).toBeGreaterThan(4_500);
    expect(wrong).toBeLessThan(5_500);
  },
  60_000,
);
