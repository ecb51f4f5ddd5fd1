/** What scenarios with version 1 have always meant. These two were run as they are; they must never change. */
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { parse } from 'yaml';
import { Systems } from '../manifest/systems.ts';
import { PROJECT_ROOT, scenarioLoader } from '../project.ts';
import type { CriterionSource } from './document.ts';

test.each([
  ['leader-kill', 27, ['KvFsyncSlow', 'CheckersMissing']],
  ['game-day', 19, ['GraphRelayAway', 'CheckersMissing']],
])('%s judges the alerts that it names, and no other', async (name, count, unnamed) => {
  const file = join(import.meta.dirname, 'testdata', `${name}.v1.yaml`);
  const loader = scenarioLoader(PROJECT_ROOT, await Systems.project(PROJECT_ROOT));
  const { scenario, warnings } = await loader.load(file, { ci: false, timeScale: 1 });
  const { criteria } = parse(readFileSync(file, 'utf8')) as { criteria: CriterionSource[] };
  expect(warnings).toEqual([]);
  expect(criteria).toHaveLength(count);
  // No field of theirs has another name in the file.
  expect(scenario.criteria).toEqual(criteria);
  expect(scenario).toMatchObject({ version: 2 });
  expect(scenario).not.toHaveProperty('others');
  expect(scenario).not.toHaveProperty('notJudged');
  expect(scenario.criteria.filter(({ alert }) => unnamed.includes(alert))).toEqual([]);
});
