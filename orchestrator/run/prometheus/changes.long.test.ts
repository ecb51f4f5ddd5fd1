import { rmSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Homes } from '../../testing/bare/home.ts';
import { Playground } from '../../testing/cli.ts';

const playground = new Playground();
const homes = new Homes();

afterAll(async () => {
  await playground.remove();
  homes.remove();
});

test('a rule file that is removed during the load does not cost the verdict', async () => {
  const system = homes.with('home', '');
  const run = playground.start('run', 'calm', '--system', system);
  await run.says('load ');
  rmSync(join(dirname(system), 'rules'), { recursive: true });
  await run.ended;
  const { error, verdict } = playground.record();
  expect(error).toBeUndefined();
  expect(verdict!.criteria.map(({ alert }) => alert)).toContain('BareManyLeaders');
});
