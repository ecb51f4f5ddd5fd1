import type { CpuInfo } from 'node:os';
import { expect, test } from '@jest/globals';
import { watchProcessors } from './processors.ts';

const processor = (user: number, idle: number): CpuInfo => ({
  model: '',
  speed: 0,
  times: { user, nice: 0, sys: 0, idle, irq: 0 },
});

test.each([
  ['busy', [processor(198, 102), processor(197, 103)], 'the CPUs were busy 97% of the time'],
  ['one of two busy', [processor(200, 100), processor(150, 150)], undefined],
  ['no processor can be seen', [], undefined],
])('%s', (_, later, warning) => {
  const readings = [later.length > 0 ? [processor(100, 100), processor(100, 100)] : [], later];
  const warn = watchProcessors(() => readings.shift()!);
  expect(warn()).toEqual(warning && expect.stringContaining(warning));
});
