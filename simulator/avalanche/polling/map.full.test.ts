import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { drawChoices, drawConfidence, drawPreference } from './map.ts';

const guide = readFileSync('services/avalanche/core/parameters.md', 'utf8');

test.each([drawChoices, drawConfidence, drawPreference])(
  'the guide shows what %p draws',
  (draw) => {
    expect(guide).toContain(draw());
  },
  600_000,
);
