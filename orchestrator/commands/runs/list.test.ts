import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { storeEntry } from '../../report/testing/entries.ts';
import { commandLine } from '../testing/command_line.ts';

const base = folderForEachTest();

function addRun(id: string, record: object | string): void {
  const directory = join(base, 'runs', id);
  mkdirSync(directory, { recursive: true });
  writeFileSync(join(directory, 'run.json'), typeof record === 'string' ? record : JSON.stringify(record));
}

const startedAt = Date.parse('2026-03-04T03:00:05.250Z');
const record = (id: string, more: object) => ({
  version: 1,
  id,
  system: 'kv',
  startedAt,
  load: null,
  nodes: [],
  faults: [],
  inconclusive: [],
  scenario: { id: 'kv-smoke', load: {}, objectives: {}, criteria: [], faults: [] },
  phases: [{ name: 'loading', from: startedAt, to: startedAt + 61_400 }],
  ...more,
});

test('the newest run comes first, with what came out; a record that cannot be read hides no other', async () => {
  addRun('20260304T030005Z-kv-smoke-0001', record('a', { verdict: { result: 'fail' } }));
  storeEntry(base, { id: '20260304T030005Z-kv-smoke-0001' });
  addRun('20260305T030005Z-kv-smoke-0002', record('b', {}));
  addRun('20260306T030005Z-kv-smoke-0003', '{"version": 1, "id":');
  const { code, stdout } = await commandLine(['list', '--runs'], { base });
  expect(code).toBe(0);
  expect(stdout.trimEnd().split('\n')).toEqual([
    'verdict     started (UTC)        took  served  p50    p95    errors  id                              scenario',
    'unreadable  –                    –     –       –      –      –       20260306T030005Z-kv-smoke-0003  –',
    'none        2026-03-04 03:00:05  61 s  –       –      –      –       20260305T030005Z-kv-smoke-0002  kv-smoke',
    'fail        2026-03-04 03:00:05  61 s  100/s   20 ms  40 ms  0 %     20260304T030005Z-kv-smoke-0001  kv-smoke',
  ]);
});

test('--json has the same for programs', async () => {
  addRun('20260304T030005Z-kv-smoke-0001', record('a', { verdict: { result: 'pass' } }));
  storeEntry(base, { id: '20260304T030005Z-kv-smoke-0001' });
  const { stdout } = await commandLine(['list', '--runs', '--json'], { base });
  expect(JSON.parse(stdout)).toEqual({
    runs: [
      {
        id: '20260304T030005Z-kv-smoke-0001',
        scenario: 'kv-smoke',
        system: 'kv',
        verdict: 'pass',
        seconds: 61.4,
        startedAt: '2026-03-04T03:00:05.250Z',
        directory: join(base, 'runs/20260304T030005Z-kv-smoke-0001'),
        figures: { throughput: 100, p50: 0.02, p95: 0.04, p99: null, errors: 0, memoryBytes: null },
      },
    ],
  });
});

test('without runs it says how to make one', async () => {
  expect(await commandLine(['list', '--runs'], { base })).toMatchObject({
    code: 0,
    stdout: '',
    stderr: 'There are no runs yet: `npx gameday start` makes one.\n',
  });
});
