// @needs time

import { expect, test } from '@jest/globals';
import { crash } from './testing/crashes.ts';

test('a hundred times SIGKILL at a random moment: what was promised is there, and nothing is damaged', async () => {
  const { lost, problems, promised } = await crash(100);
  expect({ lost, problems }).toEqual({ lost: [], problems: [] });
  expect(promised).toBeGreaterThan(500);
}, 600_000);
