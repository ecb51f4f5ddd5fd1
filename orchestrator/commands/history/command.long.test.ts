import { spawnSync } from 'node:child_process';
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, it } from '@jest/globals';
import { temporaryFolder } from '../../../basics/testing/folders.ts';
import { done, edn } from '../../../checkers/jepsen/testing/judged.ts';
import { commandLine, root } from '../testing/command_line.ts';

const workingDirectory = temporaryFolder();

/** `history check -` in a process of its own. */
function check(input: string, ...flags: string[]) {
  const words = [join(root, 'bin/gameday.mjs'), 'history', 'check', '-', ...flags];
  const { status, stdout, stderr } = spawnSync(process.execPath, words, { input, encoding: 'utf8' });
  return { status, output: stdout + stderr };
}

const answer = (status: number, text: string) => ({ status, output: expect.stringContaining(text) });

describe('history check', () => {
  const writes = (count: number) =>
    Array.from({ length: count }, (_, value) => edn(done('write', `${value}`))).join('');

  it('judges a large history on a thread', () => {
    const stale = writes(15_000) + edn(done('read', 'nil', '7'));
    // The file is large for this limit.
    expect(check(stale, '--memory-limit', '80')).toEqual(answer(1, 'process 0 (lines 30001–30002) read 7'));
  });

  it('says unknown at its limits', () => {
    const large = edn(done('write', '1')).repeat(160_000);
    expect(check(large, '--memory-limit', '16')).toEqual(answer(3, 'not decided within 16 MB: raise --memory-limit'));
    expect(check(large.repeat(4), '--time-limit', '0.1')).toEqual(answer(3, 'raise --time-limit'));
  });

  it('leaves a mistake to the whole program, which names the choices', () => {
    expect(check('', '--model', 'graph')).toEqual(answer(2, 'cas-register, register, mutex, list-append'));
  });
});

describe('history export', () => {
  const operation = (kind: string, value: string, start: number) => ({
    ...{ process: 0, operation: kind, key: 'k', value },
    ...{ start, end: start + 1, outcome: 'ok', node: 0 },
  });

  /** Stores a run with a stale read, and exports it. */
  function exported(id: string, checkers: object | undefined, ...flags: string[]) {
    const path = join(workingDirectory, id);
    mkdirSync(join(path, 'history'), { recursive: true });
    const operations = [operation('create', 'a', 0), operation('update', 'b', 5), operation('read', 'a', 9)];
    const lines = [{ header: { version: 1, segment: 0, runId: id } }, ...operations];
    writeFileSync(join(path, 'history/0.ndjson'), lines.map((line) => `${JSON.stringify(line)}\n`).join(''));
    const scenario = { load: {}, objectives: {}, criteria: [], faults: [] };
    const lists = { phases: [], nodes: [], faults: [], inconclusive: [] };
    const record = { version: 1, id, scenario, startedAt: 0, load: null, ...lists, checkers };
    writeFileSync(join(path, 'run.json'), JSON.stringify(record));
    return commandLine(['history', 'export', path, ...flags], { workingDirectory });
  }

  const judged = { model: 'register', history: { operations: 3 }, linearizability: { violatingKeys: 1 } };

  it.each(['edn', 'json'])("writes %s that gets the run's answer", async (format) => {
    const { code, stdout } = await exported(format, judged, '--format', format);
    expect(code).toBe(0);
    writeFileSync(join(workingDirectory, 'exported'), stdout);
    expect(await commandLine(['history', 'check', 'exported'], { workingDirectory })).toMatchObject({
      code: 1,
      stdout: expect.stringContaining('key "k": process 0 (lines 6–7) read "a"'),
    });
  });

  it.each([
    ['the clock jumped', { ...judged, linearizability: null, problems: { linearizability: 'the clock jumped' } }],
    ['only 3 of its 5 operations are still stored', { ...judged, history: { operations: 5 } }],
  ])('passes on that %s', async (doubt, checkers) => {
    const { stdout, stderr } = await exported('open', checkers);
    expect(stderr).toContain(doubt);
    expect(check(stdout)).toEqual(answer(3, `the run has no result: ${doubt}`));
  });

  it.each([
    ['its model is counter, and its reads may lag', { ...judged, model: 'counter' }],
    ['its system has no checkers', undefined],
  ])('refuses a run if %s', async (reason, checkers) => {
    expect(await exported('refused', checkers)).toEqual({
      code: 2,
      stdout: '',
      stderr: expect.stringContaining(reason),
    });
  });
});
