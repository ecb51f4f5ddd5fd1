/** Ends a real k6 early, as a run with `judge: recovery` does, and reads what the verdict needs of it. */
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import { obtain } from '../../tools/obtain.ts';
import type { SampledThreshold } from '../model/k6_thresholds.ts';
import { entryFor } from '../programs/k6/entry.ts';
import { K6 } from '../programs/k6/k6.ts';
import { readLoadSummary, totalOf } from '../programs/k6/summary.ts';
import { ProcessRegistry } from '../programs/process/registry.ts';
import { keepThresholdSamples } from './threshold_samples.ts';

const directory = folderForEachTest();
const file = (name: string) => join(directory, name);

const scriptWith = (ending: string) => `
import execution from 'k6/execution';
import http from 'k6/http';
import { Counter } from 'k6/metrics';
const lost = new Counter('lost');
export const options = { vus: 1, duration: '10m', thresholds: { lost: ['count==0'] } };
export const setup = () => 7;
export default function () {
  http.get(__ENV.ADDRESS + '/' + __ITER);
  lost.add(__ITER, { part: 'load' });
}
export function teardown(count) {
  lost.add(count);
  ${ending}
}`;

/** The server refuses the first request, serves the second, and leaves the third waiting until k6 is ended. */
async function endEarly(ending: string): Promise<void> {
  const waiting = Promise.withResolvers<void>();
  const server = createServer(({ url }, response) =>
    url === '/2' ? waiting.resolve() : response.writeHead(url === '/0' ? 503 : 200).end(),
  );
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const script = file('load.js');
  writeFileSync(script, scriptWith(ending));
  const k6 = await K6.start({
    binary: (await obtain(['k6'])).get('k6')!.path,
    script,
    entry: entryFor(script, join(import.meta.dirname, '../..'), directory, { endsAtRecovery: true }),
    environment: { K6_NO_THRESHOLDS: 'true', ADDRESS: `http://127.0.0.1:${(server.address() as AddressInfo).port}` },
    workingDirectory: directory,
    summaryFile: file('k6-summary.json'),
    logFile: file('k6.log'),
    samplesFile: file('samples'),
    registry: new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: directory }),
  });
  try {
    await Promise.race([waiting.promise, k6.exited]);
    await k6.follow({ signal: AbortSignal.timeout(60_000), everyMs: 100, onPoll: () => k6.end() });
    expect(await k6.testFailure()).toBeUndefined();
  } finally {
    await k6.stop(0);
    server.close().closeAllConnections();
  }
}

async function kept(known?: { metric: string; expression: string }[]): Promise<SampledThreshold[]> {
  await keepThresholdSamples(file('samples'), file('kept'), known);
  return JSON.parse(readFileSync(file('kept'), 'utf8'));
}

const inTeardown = async () => totalOf((await readLoadSummary(directory))!, 'gameday_in_teardown', 'value');

test('each sample says what its iteration met, and the exception of teardown() is logged', async () => {
  await endEarly("throw new Error('7 are gone');");
  const number = expect.any(Number);
  const [failed, served] = [
    [number, 0, number, null],
    [number, 1, number, number],
  ];
  const [all] = await kept();
  expect(all).toMatchObject({ metric: 'lost', expression: 'count==0', type: 'counter' });
  expect([all!.samples[0], all!.samples[1], all!.samples.at(-1)]).toEqual([failed, served, [number, 7]]);
  const [tagged] = await kept([{ metric: 'lost{part:load}', expression: 'count==0' }]);
  expect(tagged!.samples).toEqual(all!.samples.slice(0, -1));
  expect(readFileSync(file('k6.log'), 'utf8')).toContain('test marked as failed: teardown() threw Error: 7 are gone');
  expect(await inTeardown()).toBe(0);
}, 600_000);

test('a teardown() that does not end shows in the summary', async () => {
  await endEarly('execution.test.abort();');
  expect(await inTeardown()).toBe(1);
}, 600_000);
