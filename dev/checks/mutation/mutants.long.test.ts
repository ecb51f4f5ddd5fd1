// @needs time

import { join } from 'node:path';
import { beforeAll, expect, test } from '@jest/globals';
import { projectFiles } from '../project_files.ts';
import type { Mutant } from './report.ts';
import { CORE, installStryker, mutate } from './stryker.ts';
import { SURVIVORS } from './survivors.ts';

const TIMEOUT_MS = 1_800_000;

const ofVoter = projectFiles(join(import.meta.dirname, '../../..', CORE), 'voter/**/*.ts');
const FILES = [...ofVoter.filter((file) => !file.endsWith('.test.ts')), 'agreement.ts', 'signed.ts'];
const TESTS = [...ofVoter.filter((file) => file.endsWith('.test.ts')), 'agreement.test.ts', 'signed.test.ts'];

let byFile: Map<string, Mutant[]>;

beforeAll(async () => {
  await installStryker();
  byFile = await mutate(FILES, TESTS);
}, TIMEOUT_MS);

test.each(FILES)('each mutant of %s fails a test, or has a reason in survivors.ts', (file) => {
  const mutants = byFile.get(file)!;
  const outdated = (SURVIVORS[file] ?? []).flatMap(({ changes }) => changes);
  const unexplained: string[] = [];
  for (const { line, change } of mutants.filter(({ isNoticed }) => !isNoticed)) {
    if (outdated.includes(change)) outdated.splice(outdated.indexOf(change), 1);
    else unexplained.push(`line ${line}: ${change}`);
  }
  expect({ unexplained, outdated }).toEqual({ unexplained: [], outdated: [] });
  expect(mutants.some(({ isNoticed }) => isNoticed)).toBe(true);
});
