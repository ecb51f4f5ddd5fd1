/** Runs the wrapper on the k6 of the tests, and on a stand-in for later ones. */
import { chmodSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from '@jest/globals';
import { obtain } from '../../../tools/obtain.ts';
import { writeNewerK6 } from '../../../tools/testing/k6_stand_in.ts';
import { ProcessRegistry } from '../process/registry.ts';
import { entryFor } from './entry.ts';
import { fittedLoad, inspect } from './own_load.ts';
import { runK6 } from './run.ts';
import { parseLoadSummary, totalOf } from './summary.ts';

const root = join(import.meta.dirname, '../../..');
const top = mkdtempSync(join(tmpdir(), 'k6-entry-'));
const binaries = { real: '', newer: '' };
beforeAll(async () => {
  binaries.real = (await obtain(['k6'])).get('k6')!.path;
  binaries.newer = writeNewerK6(join(top, 'bin'), binaries.real);
}, 600_000);
afterAll(() => rmSync(top, { recursive: true }));

const FILES = {
  'shared.ts': "export const word: string = 'imported';",
  'k6/data.txt': 'opened',
  'k6/shop.proto': 'syntax = "proto3"; message Item {} service Shop { rpc Buy(Item) returns (Item); }',
  'k6/load.ts': `
import grpc from 'k6/net/grpc';
import { word } from '../shared.ts';
const text: string = open('./data.txt');
const methods = new grpc.Client().load([], 'shop.proto');
export default () => console.log(word, text, methods.length);
export const handleSummary = () => ({ 'handled.txt': 'handled' });`,
};

function homeWith(name: string, files: Readonly<Record<string, string>>): string {
  const home = join(mkdtempSync(join(top, 'home-')), name);
  mkdirSync(join(home, 'k6'), { recursive: true });
  for (const [path, text] of Object.entries(files)) writeFileSync(join(home, path), text);
  return home;
}

/** Resolves with the script's console output. */
async function run(binary: string, home: string, script: string, entry: string | undefined): Promise<string> {
  const file = (name: string) => join(home, name);
  const registry = new ProcessRegistry({ file: file('processes.json'), runId: 'k6', runDirectory: home });
  const { failure } = await runK6({
    binary,
    script,
    entry,
    environment: {},
    workingDirectory: home,
    summaryFile: file('summary.json'),
    logFile: file('k6.log'),
    historyFile: file('console.txt'),
    registry,
    signal: AbortSignal.timeout(60_000),
  });
  expect(failure).toBeUndefined();
  return readFileSync(file('console.txt'), 'utf8');
}

describe.each(['real', 'newer'] as const)('on the %s k6', (kind) => {
  test.each(['plain', 'my shöp', 'feature%2Fx', '100% #1?'])(
    'a wrapped script in the folder "%s" finds its files, and nothing is written beside it',
    async (name) => {
      const home = homeWith(name, FILES);
      const script = join(home, 'k6/load.ts');
      chmodSync(join(home, 'k6'), 0o555);
      const entry = entryFor(script, root, home, { isRouted: true });
      const printed = await run(binaries[kind], home, script, entry).finally(() => chmodSync(join(home, 'k6'), 0o755));
      expect(printed).toBe('imported opened 1\n');
      expect(readFileSync(join(home, 'handled.txt'), 'utf8')).toBe('handled');
      expect(readdirSync(join(home, 'k6')).sort()).toEqual(['data.txt', 'load.ts', 'shop.proto']);
    },
  );

  async function loadOf(options: object) {
    const source = `export const options = ${JSON.stringify(options)};\nexport default () => console.log('once');`;
    const home = homeWith('users', { 'k6/load.js': source });
    const script = join(home, 'k6/load.js');
    const binary = binaries[kind];
    const load = fittedLoad(
      await inspect({ binary, script, environment: {}, workingDirectory: home }),
      { durationMs: 0 },
      1,
    );
    const entry = entryFor(script, root, home, { scenarios: load.own?.scenarios });
    return { load, iterations: async () => (await run(binary, home, script, entry)).match(/once/g)?.length };
  }

  test('`vus` alone is no load, so the script gets a rate', async () =>
    expect((await loadOf({ vus: 10 })).load).toMatchObject({ ratePerSecond: 10, durationMs: 30_000 }));

  test.each([
    [{ vus: 4, iterations: 4 }, 4],
    [{ vus: 10, scenarios: { few: { executor: 'per-vu-iterations', vus: 1, iterations: 3 } } }, 3],
  ])('%j makes %d iterations', async (options, count) =>
    expect(await (await loadOf(options)).iterations()).toBe(count),
  );
});

test('only the iterations that reach their end are completed, and those that k6 interrupts are in no count', async () => {
  const source = `
import { sleep } from 'k6';
const times = (iterations, exec, more) => ({ executor: 'shared-iterations', iterations, exec, ...more });
export const options = { scenarios: {
  plain: times(1), pays: times(2, 'pays', { env: { WHO: 'Ann' } }), throws: times(4, 'throws'), rejects: times(8, 'rejects'),
  waits: times(16, 'waits'), sleeps: times(1, 'sleeps', { maxDuration: '1s', gracefulStop: '0s' }),
} };
export const setup = () => 'token';
export default () => {};
export const pays = async (data) => console.log(await data, __ENV.WHO);
export const throws = () => null.id;
export const rejects = () => Promise.reject('no');
export const waits = () => new Promise(() => {});
export const sleeps = () => sleep(30);`;
  const home = homeWith('counts', { 'k6/load.js': source });
  const script = join(home, 'k6/load.js');
  expect(await run(binaries.real, home, script, entryFor(script, root, home))).toBe('token Ann\n'.repeat(2));
  const summary = parseLoadSummary(readFileSync(join(home, 'summary.json'), 'utf8'))!;
  expect([totalOf(summary, 'iterations'), totalOf(summary, 'gameday_iterations_completed')]).toEqual([31, 3]);
});
