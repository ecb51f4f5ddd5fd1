import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { ProcessRegistry } from '../process/registry.ts';
import { type K6RunOptions, runK6 } from './run.ts';

let directory: string;
let registry: ProcessRegistry;
const file = (name: string) => join(directory, name);
beforeEach(() => {
  directory = mkdtempSync(join(tmpdir(), 'k6-'));
  registry = new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: directory });
});
afterEach(() => rmSync(directory, { recursive: true }));

async function run(source: string, options: Partial<K6RunOptions> = {}) {
  writeFileSync(file('script.js'), source);
  return runK6({
    binary: (await obtain(['k6'])).get('k6')!.path,
    script: file('script.js'),
    environment: {},
    workingDirectory: directory,
    summaryFile: file('summary.json'),
    logFile: file('k6.log'),
    registry,
    signal: AbortSignal.timeout(60_000),
    ...options,
  });
}

test('a crossed threshold is a result, with the summary', async () => {
  const { failure, summary } = await run(
    "export const options = { iterations: 3, thresholds: { iterations: ['count<2'] } }; export default () => {};",
  );
  expect(failure).toBe('threshold');
  expect(summary.metrics.find(({ name }) => name === 'iterations')?.values.count).toBe(3);
});

test.each(['raw', 'json'] as const)('a script that does not load is an error that quotes the %s log', (logFormat) =>
  expect(run("throw new Error('no such page');", { logFormat })).rejects.toThrow(
    /^k6 exited with code \d+; the end of its log:\n(.*\n)*Error: no such page/,
  ),
);

test('an interruption stops k6', async () => {
  const interruption = new AbortController();
  const source = `import { sleep } from 'k6';
    export const options = { vus: 1, duration: '1m' };
    export default () => sleep(0.05);`;
  const ended = run(source, {
    signal: interruption.signal,
    onProgress: ({ operations }) => operations > 0 && interruption.abort(new Error('interrupted')),
  });
  await expect(ended).rejects.toThrow('interrupted');
  expect(registry.processes).toEqual([]);
});
