// @needs quiet-machine

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { Playground } from '../../orchestrator/testing/cli.ts';

const SCENARIO = `version: 2
id: silent
title: The load falls silent while the next k6 waits
system: kv
nodes: 1
load: { script: kv/steady.ts, rate: 5/s, duration: 50s, segment: 45s }
faults:
  - { name: silence, at: 15s, silence: load, heal_after: 25s }
criteria:
  - { alert: LoadMetricsMissing, expect: firing, during: silence }
  - { alert: others, not_judged: the test needs one alert }
`;

const playground = new Playground();
afterAll(() => playground.remove());

test('a k6 that waits for its turn does not hide that the load is silent', async () => {
  const file = join(playground.directory, 'silent.yaml');
  writeFileSync(file, SCENARIO);
  await playground.run('run', file);
  const { criteria } = playground.record().verdict!;
  expect(criteria.find(({ alert }) => alert === 'LoadMetricsMissing')!.alertsSeries).toHaveLength(1);
}, 240_000);
