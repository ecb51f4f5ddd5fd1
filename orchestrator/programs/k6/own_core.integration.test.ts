import { execFileSync, spawn } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, test } from '@jest/globals';
import { testWith } from '../../../basics/testing/needs.ts';
import type { ChildOptions } from '../process/child.ts';
import { onOwnCore, splitCores } from './own_core.ts';

test.each([
  ['0-3', { load: 3, others: [0, 1, 2] }],
  ['2,4-5,9', { load: 9, others: [2, 4, 5] }],
  ['7', undefined],
])('of the cores %s, k6 gets the last', (list, split) => {
  expect(splitCores(`Name:\tnode\nCpus_allowed_list:\t${list}\n`)).toEqual(split);
});

test.each(['', 'Cpus_allowed_list:\t7\n'])('where no core can be set aside, k6 starts as it is: %j', async (status) => {
  const k6 = { command: 'k6' } as ChildOptions;
  expect(await onOwnCore(k6, [], status)).toBe(k6);
});

const split = splitCores();

testWith('2-cores', split !== undefined)('a node leaves the core on which k6 runs', async () => {
  const node = spawn('sleep', ['60']);
  try {
    const k6 = { command: 'cat', arguments: ['/proc/self/status'] } as unknown as ChildOptions;
    const { command, arguments: words } = await onOwnCore(k6, [node.pid!]);
    expect(execFileSync(command, words, { encoding: 'utf8' })).toContain(`Cpus_allowed_list:\t${split!.load}\n`);
    const left = /^Cpus_allowed_list:\s*(\S+)/m.exec(readFileSync(`/proc/${node.pid}/status`, 'utf8'))![1];
    expect(splitCores(`Cpus_allowed_list: ${left},${split!.load}`)).toEqual(split);
  } finally {
    node.kill();
  }
});
