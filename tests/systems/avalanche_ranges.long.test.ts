import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { Systems } from '../../orchestrator/inputs/manifest/systems.ts';
import { scenarioLoader } from '../../orchestrator/inputs/project.ts';
import { root } from '../../orchestrator/testing/cli.ts';
import { folderForAllTests } from '../../tools/testing/folders.ts';

const directory = folderForAllTests();

const VALID = `version: 2
id: ranges
title: Ranges
system: avalanche
nodes: 100
host_nodes: 50
load: { script: avalanche/transactions.ts, rate: 20/s, duration: 60s }
faults:
  - { name: lies, at: 5s, misbehave: all, as: votes_reject, share: 10%, heal_after: 5s }
`;

async function load(text: string) {
  const file = join(directory, 'ranges.yaml');
  writeFileSync(file, text);
  return scenarioLoader(root, await Systems.project(root)).load(file, { ci: false, timeScale: 1 });
}

test.each([
  ['nodes: 100', 'nodes: 1050', '1050 nodes: avalanche can have 1 to 1000'],
  ['host_nodes: 50', 'host_nodes: 30', 'expected a multiple of 30'],
  ['share: 10%', 'share: 0%', 'the share is 0%: expected more than 0% and at most 100%'],
  ['share: 10%', 'share: 110%', 'the share is 110%: expected more than 0% and at most 100%'],
  ['rate: 20/s', 'rate: 200000/s', 'expected more than 0/s and at most 100000/s'],
])('instead of %s, %s is refused with its range', async (right, wrong, message) => {
  await load(VALID);
  await expect(load(VALID.replace(right, wrong))).rejects.toThrow(message);
});
