import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, afterEach, expect, jest, test } from '@jest/globals';
import { Playground } from './cli.ts';

const BUSY = 'ReadLatencyHigh fired; but other programs used 60 % of the CPU: repeat it on a quiet machine';
const playground = new Playground();
afterEach(() => {
  jest.restoreAllMocks();
});
afterAll(() => playground.remove());

test.each([
  ['a run that the machine decided is repeated once', 3, 'inconclusive', [BUSY], 2],
  ['a run with another reason too is not repeated', 3, 'inconclusive', [BUSY, 'no request reached a node'], 1],
  ['a failure is never repeated', 1, 'fail', [BUSY], 1],
])('%s', async (_, code, result, reasons, runs) => {
  const run = jest.spyOn(playground, 'run').mockResolvedValue({ code, stdout: '', stderr: '' });
  jest.spyOn(playground, 'record').mockReturnValue({ verdict: { result, reasons } } as never);
  jest.spyOn(playground, 'runDirectory', 'get').mockReturnValue(mkdtempSync(join(playground.directory, 'run-')));
  const write = jest.spyOn(process.stderr, 'write').mockReturnValue(true);
  expect((await playground.runScenario('kv/smoke')).code).toBe(code);
  expect(run).toHaveBeenCalledTimes(runs);
  expect(write.mock.calls).toEqual(runs === 2 ? [[`\nrepeated: kv/smoke: ${BUSY}\n`]] : []);
});
