// @needs quiet-machine

import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { K6 } from '../../programs/k6/k6.ts';
import { Child } from '../../programs/process/child.ts';
import { reservePorts } from '../../programs/process/ports.ts';
import { ProcessRegistry } from '../../programs/process/registry.ts';

const directory = mkdtempSync(join(tmpdir(), 'k6-'));
afterAll(() => rmSync(directory, { recursive: true }));

const SCRIPT = `
import { sleep } from 'k6';
import http from 'k6/http';
export function setup() {
  console.log(/NumGC = \\d+/.exec(http.get(__ENV.API + '/debug/pprof/heap?debug=1').body)[0]);
}
export default () => sleep(2);
`;

test('a k6 that collects no garbage during the load collects it once before', async () => {
  const tools = await obtain(['k6']);
  const file = (name: string) => join(directory, name);
  const registry = new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: directory });
  const api = await reservePorts(1);
  await api.release();
  const apiPort = api.ports[0]!;
  writeFileSync(file('script.js'), SCRIPT);
  const k6 = await K6.start({
    binary: tools.get('k6')!.path,
    script: file('script.js'),
    environment: { API: `http://127.0.0.1:${apiPort}`, NO_PROXY: '127.0.0.1' },
    workingDirectory: directory,
    summaryFile: file('summary.json'),
    logFile: file('k6.log'),
    historyFile: file('console.txt'),
    apiPort,
    spawn: (options) => Child.start(options, registry),
    collectsFirst: true,
  });
  try {
    await k6.running(AbortSignal.timeout(60_000));
    expect(await k6.exited).toEqual({ code: 0, signal: null });
  } finally {
    await k6.stop(0);
  }
  expect(readFileSync(file('console.txt'), 'utf8')).toBe('NumGC = 1\n');
});
