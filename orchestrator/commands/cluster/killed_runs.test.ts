import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { afterEach, beforeEach, expect, jest, test } from '@jest/globals';
import { commandLine } from '../testing/command_line.ts';

const ID = '20260101T000000Z-kv-smoke-abcd';
const { PATH } = process.env;
let base: string;

beforeEach(() => {
  base = mkdtempSync(join(tmpdir(), 'gameday-down-'));
  // This Docker has the containers a and b, and notes what it is asked.
  const script = `#!/bin/sh\necho "$@" >> ${base}/asked\ncase "$*" in *' ps '*) printf 'a\\nb\\n';; esac\n`;
  writeFileSync(join(base, 'docker'), script, { mode: 0o755 });
  jest.replaceProperty(process.env, 'PATH', `${base}${delimiter}${PATH}`);
});

afterEach(() => {
  jest.restoreAllMocks();
  rmSync(base, { recursive: true });
});

async function down(fields: object, containers?: string) {
  const path = join(base, 'runs', ID);
  mkdirSync(path, { recursive: true });
  const scenario = { id: 'kv-smoke', load: {}, objectives: {}, faults: [], criteria: [] };
  const record = {
    version: 1,
    id: ID,
    system: 'kv',
    scenario,
    scenarioPath: 'a.yaml',
    seed: 1,
    startedAt: 1,
    tools: {},
    runtime: {},
    phases: [],
    nodes: [],
    faults: [],
    load: null,
    inconclusive: [],
  };
  writeFileSync(join(path, 'run.json'), JSON.stringify({ ...record, ...fields }));
  if (containers !== undefined) writeFileSync(join(path, 'containers.txt'), containers);
  const result = await commandLine(['down', '--all'], { base });
  const asked = existsSync(join(base, 'asked')) ? readFileSync(join(base, 'asked'), 'utf8') : '';
  return { ...result, hasRemoved: asked.includes('down --volumes') };
}

test('the containers of a killed run are removed', async () => {
  expect(await down({ backend: 'compose' }, 'a\nb')).toMatchObject({
    code: 0,
    hasRemoved: true,
    stdout: `${ID}: removed its containers\n`,
  });
});

test('the containers of a later run stay', async () => {
  expect(await down({ backend: 'compose' }, 'x\ny')).toMatchObject({
    code: 0,
    hasRemoved: false,
    stdout: 'nothing was running\n',
  });
});

test('containers whose owner is unknown stay, and the command says how to remove them', async () => {
  expect(await down({ backend: 'compose' }, '')).toMatchObject({
    code: 4,
    hasRemoved: false,
    stderr: expect.stringContaining('docker compose -p gameday-run down'),
  });
});

test('a runner that was kept for its results stays', async () => {
  const kubernetes = { context: 'c', namespace: 'n', cleanUp: 'kubectl delete namespace n' };
  expect(await down({ kubernetes })).toMatchObject({
    code: 0,
    stdout: expect.stringMatching(/not removed.*kubectl delete namespace n/),
  });
});
