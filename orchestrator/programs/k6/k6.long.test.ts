import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { deferred } from '../../../basics/deferred.ts';
import { until } from '../../../basics/until.ts';
import { obtain } from '../../../tools/obtain.ts';
import { ProcessRegistry } from '../process/registry.ts';
import { K6 } from './k6.ts';

const SCRIPT = `
import { sleep } from 'k6';
export function setup() {
  console.log('setup');
}
export default () => sleep(600);
`;
const PAUSED_BEFORE_RUN = 4;

let directory: string;
let k6: K6;
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'k6-'));
});
afterEach(async () => {
  await k6.stop(0);
  rmSync(directory, { recursive: true });
});

const file = (name: string) => join(directory, name);
const printed = () => (existsSync(file('console.txt')) ? readFileSync(file('console.txt'), 'utf8') : '');

/** Resolves when k6 has run its init code, and waits. */
async function start(after: Promise<void>) {
  const registry = new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: directory });
  let apiPort = 0;
  writeFileSync(file('script.js'), SCRIPT);
  k6 = await K6.start({
    binary: (await obtain(['k6'])).get('k6')!.path,
    script: file('script.js'),
    environment: {},
    workingDirectory: directory,
    summaryFile: file('summary.json'),
    logFile: file('k6.log'),
    historyFile: file('console.txt'),
    registry,
    onApiPort: (port) => {
      apiPort = port;
    },
    after,
  });
  const running = k6.running(AbortSignal.timeout(60_000));
  const status = () => fetch(`http://127.0.0.1:${apiPort}/v1/status`).then((answer) => answer.text(), String);
  const isPaused = async () => (await status()).includes(`"status":${PAUSED_BEFORE_RUN}`);
  await until(isPaused);
  return { running, isPaused };
}

test('setup() and the load wait for `after`', async () => {
  const scraped = deferred<void>();
  const { running, isPaused } = await start(scraped.promise);
  // Each look is a round trip to k6, so a k6 that was told to run would show it in one of them.
  for (let looks = 0; looks < 100; looks += 1) expect(await isPaused()).toBe(true);
  expect(printed()).toBe('');
  scraped.resolve();
  await running;
  expect(printed()).toBe('setup\n');
});

test('if `after` rejects, nothing has run, and k6 ends when it is told to', async () => {
  const scraped = deferred<void>();
  const { running } = await start(scraped.promise);
  scraped.reject(new Error('a node cannot be scraped'));
  await expect(running).rejects.toThrow('a node cannot be scraped');
  expect((await k6.stop(60_000)).signal).toBeNull();
  expect(printed()).toBe('');
});
