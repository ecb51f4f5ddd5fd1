import { appendFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { FAULTS_FILE, faultsByHand, noteFault } from './faults_by_hand.ts';

const directory = temporaryFolder();

test('a command heals its own fault, `fault heal` all that are in force, and a damaged line is skipped', () => {
  const inject = (injectedAt: number) =>
    noteFault(directory, { fault: { name: 'kill', kind: 'kill', target: 'any', injectedAt } });
  expect(faultsByHand(directory)).toEqual([]);
  inject(1);
  inject(2);
  noteFault(directory, { healedAt: 3, of: 2 });
  appendFileSync(join(directory, FAULTS_FILE), '{"heal\n');
  noteFault(directory, { healedAt: 4 });
  inject(5);
  expect(faultsByHand(directory).map(({ healedAt }) => healedAt)).toEqual([4, 3, undefined]);
});
