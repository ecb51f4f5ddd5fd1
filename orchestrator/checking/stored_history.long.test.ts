import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, test } from '@jest/globals';
import { FINAL_READER } from '../../checkers/index.ts';
import type { RunRecord } from '../model/record.ts';
import { FINAL_FILE, writeFinalReads } from './final_reads.ts';
import { recheckHistory } from './stored_history.ts';

const directory = mkdtempSync(join(tmpdir(), 'stored-history-'));
afterAll(() => rmSync(directory, { recursive: true }));

test("a manifest's checker gets no entries of a log, as in the run", async () => {
  const file = join(directory, 'system.mjs');
  writeFileSync(file, 'export default { ownCheckers: { keys: ({ entries }) => [...entries.keys()] } };');
  const read = { process: FINAL_READER, operation: 'read', key: 'events', start: 1, end: 2, node: 0 } as const;
  writeFinalReads(join(directory, FINAL_FILE), 'r', [
    { ...read, value: 'a', outcome: 'ok' },
    { ...read, value: null, outcome: 'absent' },
  ]);
  const record = { checkers: { model: 'log', own: { operations: 2, checks: [] } } } as unknown as RunRecord;
  const own = { file, names: ['keys'], parameters: {} };
  expect(await recheckHistory(directory, record, new AbortController().signal, own)).toMatchObject([{ same: true }]);
});
