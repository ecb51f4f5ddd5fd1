import { expect, test } from '@jest/globals';
import type { LoadedScenario } from '../../inputs/scenario/load.ts';
import { unsentFile } from './limits.ts';

test.each([
  [['rules/a.yml'], 'k6/load.js', undefined],
  [['../a.yml'], undefined, expect.stringContaining('move ../a.yml into it')],
  [[], '../k6/load.js', expect.stringContaining('move ../k6/load.js into it')],
])('the runner gets the rules %j and the script %s only from the home', (rules, scriptPath, reason) => {
  const loaded = { home: '/shop/gameday', manifest: { files: { rules } }, scenario: { load: { scriptPath } } };
  expect(unsentFile(loaded as unknown as LoadedScenario)).toEqual(reason);
});
