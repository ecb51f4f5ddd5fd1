// @needs fast-machine

/** Every alert silent on a healthy run. */
import { afterAll, expect, test } from '@jest/globals';
import { systems } from '../../../services/index.ts';
import { Playground } from '../../testing/cli.ts';

const playground = new Playground();
afterAll(() => playground.remove());

test.each(Object.keys(systems))('%s/drills/healthy', async (system) => {
  const { code, stdout } = await playground.run('run', `${system}/drills/healthy`);
  expect(stdout).toContain('PASS');
  expect(code).toBe(0);
});
