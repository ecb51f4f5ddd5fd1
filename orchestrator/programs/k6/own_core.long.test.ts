// @needs quiet-machine

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { ProcessRegistry } from '../process/registry.ts';
import { runK6 } from './run.ts';

const directory = mkdtempSync(join(tmpdir(), 'k6-'));
afterAll(() => rmSync(directory, { recursive: true }));

const SCRIPT = `
import { sleep } from 'k6';
import http from 'k6/http';
const api = open('./api.txt');
export function setup() {
  console.log(/NumGC = \\d+/.exec(http.get(api + '/debug/pprof/heap?debug=1').body)[0]);
}
export default () => sleep(2);
`;

test('a k6 that collects no garbage during the load collects it once before', async () => {
  const tools = await obtain(['k6']);
  const file = (name: string) => join(directory, name);
  const registry = new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: directory });
  writeFileSync(file('script.js'), SCRIPT);
  const { failure } = await runK6({
    binary: tools.get('k6')!.path,
    script: file('script.js'),
    environment: { NO_PROXY: '127.0.0.1' },
    workingDirectory: directory,
    summaryFile: file('summary.json'),
    logFile: file('k6.log'),
    historyFile: file('console.txt'),
    registry,
    onApiPort: (port) => writeFileSync(file('api.txt'), `http://127.0.0.1:${port}`),
    hasOwnCore: true,
    signal: AbortSignal.timeout(60_000),
  });
  expect(failure).toBeUndefined();
  expect(readFileSync(file('console.txt'), 'utf8')).toBe('NumGC = 1\n');
});
