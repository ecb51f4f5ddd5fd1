import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import type { RunRecord } from '../model/record.ts';
import { recheckHistory, withCompletedCheckers } from './stored_history.ts';

test('what is found again is compared, and half a history says nothing', async () => {
  const directory = mkdtempSync(join(tmpdir(), 'stored-history-'));
  mkdirSync(join(directory, 'history'));
  const operation = {
    process: 1,
    operation: 'create',
    key: 'a',
    value: 'a1',
    start: 10,
    end: 20,
    outcome: 'ok',
    node: 0,
  };
  const read = { ...operation, operation: 'read', start: 30, end: 40 };
  const stale = { ...read, value: 'a0', start: 50, end: 60 };
  const recheck = async (lines: readonly object[], operations: number, violatingKeys = 0) => {
    const header = { header: { version: 1, segment: 0, runId: 'r' } };
    const text = [header, ...lines].map((line) => `${JSON.stringify(line)}\n`).join('');
    writeFileSync(join(directory, 'history/0.ndjson'), text);
    const checkers = { model: 'register', linearizability: { operations, violatingKeys }, durability: null };
    const [result] = await recheckHistory(
      directory,
      { checkers } as unknown as RunRecord,
      new AbortController().signal,
    );
    return result!;
  };
  try {
    expect(await recheck([operation, read], 2)).toMatchObject({ same: true });
    const half = await recheck([operation], 2);
    expect(half).toEqual({
      text: expect.stringMatching(/the run had 2 operations: the others are gone$/),
      same: false,
    });
    expect(await recheck([operation, stale], 3)).toMatchObject({ same: false, result: 'fail' });
    // The record is of a version that did not date its findings.
    const older = { checkers: { linearizability: { violatingKeys: 1 }, durability: null } } as unknown as RunRecord;
    expect(withCompletedCheckers(older, [await recheck([operation, stale], 2, 1)]).checkers).toMatchObject({
      linearizability: { violatingKeys: 1, occurrences: { from: 50, to: 60 } },
      durability: null,
    });
    expect(await recheck([operation, read], 2, 1)).toMatchObject({ same: false, result: 'inconclusive' });
    const stepped = await recheck([operation, read, { clockStep: { process: 1, at: 1, milliseconds: -9 } }], 2);
    expect(stepped).toEqual({ text: expect.stringContaining('could not be checked again'), same: false });
  } finally {
    rmSync(directory, { recursive: true });
  }
});
