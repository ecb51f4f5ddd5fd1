import { writeFile } from 'node:fs/promises';
import { join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { operation as op } from '../algorithms/testing/operation.ts';
import type { Operation } from '../types/findings.ts';
import { type History, operationAt } from './history.ts';
import { HistoryError, readHistory } from './read_history.ts';

const HEADER = '{"header":{"version":1,"segment":0,"runId":"r"}}';
const line = (operation: Operation) => JSON.stringify(operation);
const transaction = (steps: unknown, outcome = 'ok') =>
  ({ ...op('create a 5-8'), operation: 'transaction', key: null, value: null, steps, outcome }) as Operation;
const all = (history: History) => Array.from({ length: history.length }, (_, row) => operationAt(history, row));

describe('readHistory', () => {
  const directory = temporaryFolder();
  let files = 0;

  async function written(text: string): Promise<string> {
    const file = join(directory, `${files++}.ndjson`);
    await writeFile(file, text);
    return file;
  }

  async function complaint(text: string): Promise<string> {
    const error = await readHistory(await written(text)).catch((reason: unknown) => reason);
    expect(error).toBeInstanceOf(HistoryError);
    return (error as HistoryError).message.replace(`${directory}/`, '').replace(/^\d+\.ndjson/, 'file');
  }

  test('gives back every operation as it was written', async () => {
    const operations = ['create a 5-8', 'update ü 9-12', 'read absent 9-10', 'delete 11-?', 'read 12-?'].map(op);
    const keyless: Operation = { ...op('create z 1-?'), key: null };
    const file = await written([HEADER, ...[...operations, keyless].map(line), ''].join('\n'));
    expect(all(await readHistory(file))).toEqual([...operations, keyless]);
  });

  test('gives back comparisons, messages and transactions', async () => {
    const lists = [['1', '2', '3'], ['1'], ['2', '1'], [], ['1', '2', '3', '4'], ['1', '1'], ['1', '3'], null];
    const operations = [
      ...['swap a b 1-2', 'refused a c 3-4', 'swap absent d 5-?'].map(op),
      transaction([['append', 'x', '1'], ...lists.map((list) => ['read', 'x', list]), ['read', 'y', ['1']]]),
      ...['append m 1-2', 'take m 3-4', 'take absent 5-6', 'take 7-?'].map(op),
      transaction([['append', 'y', '2']], 'refused'),
    ];
    const file = await written([HEADER, ...operations.map(line), ''].join('\n'));
    expect(all(await readHistory(file))).toEqual(operations);
  });

  test('keeps a list that many transactions read once, and takes numbers for texts', async () => {
    const reads = [[1, 2, 3], ['1', '2'], [2], ['1', '2', '3']].map((list) => transaction([['read', 7, list]]));
    const history = await readHistory(await written([HEADER, ...reads.map(line)].join('\n')));
    expect([...history.steps.items]).toEqual([3, 2, 4, 3]);
    expect([...history.steps.listLengths]).toEqual([0, 1, 2, 3, 1]);
    expect(all(history)[0]!.steps).toEqual([['read', '7', ['1', '2', '3']]]);
  });

  test('takes several files for one history', async () => {
    const first = await written(`${HEADER}\n${line(op('create a 5-8'))}\n`);
    const second = await written(`${HEADER}\n${line(op('read a 9-10'))}\n`);
    const history = await readHistory([first, second]);
    expect(all(history)).toEqual([op('create a 5-8'), op('read a 9-10')]);
    expect({ files: history.files, keys: history.keyCount }).toEqual({ files: 2, keys: 1 });
  });

  test('reads lines longer than one piece of the file, and letters that lie across two', async () => {
    const long: Operation = { ...op('create a 5-8'), value: 'ü'.repeat(1 << 20) };
    const history = await readHistory(await written([HEADER, line(long), line(op('read b 9-10'))].join('\n')));
    expect(all(history)[0]).toEqual(long);
    expect({ length: history.length, truncated: history.truncatedLines }).toEqual({ length: 2, truncated: 0 });
  });

  test('leaves out and counts a last line that was cut off', async () => {
    const cut = line(op('read a 9-10')).slice(0, -9);
    const history = await readHistory(await written([HEADER, line(op('create a 5-8')), cut].join('\n')));
    expect({ length: history.length, truncated: history.truncatedLines }).toEqual({ length: 1, truncated: 1 });
  });

  test('passes over what the script prints', async () => {
    const printed = ['started', HEADER, '', '7', 'null', line(op('create a 5-8')), '{"a":1}', 'INFO {', ''];
    expect(all(await readHistory(await written(printed.join('\n'))))).toEqual([op('create a 5-8')]);
  });

  test('keeps the steps of the clock, with their place', async () => {
    const file = await written([HEADER, line(op('create a 5-8')), '{"clockStep":{"byMs":-12}}', ''].join('\n'));
    expect((await readHistory(file)).clockSteps).toEqual([{ file, line: 3, detail: '{"byMs":-12}' }]);
  });

  test.each([
    ['', 'file:1: the file has no header'],
    ['INFO hello\n', 'file:1: the file has no header'],
    ['{"head', 'file:1: the only line is cut off'],
    [`${line(op('create a 5-8'))}\n`, 'file:1: no header before the first operation'],
    ['{"header":{"version":2}}\n', 'file:1: history of version 2, and this Gameday reads version 1'],
    [`${HEADER}\n{"operation": "cre\n`, 'file:2: Unterminated string'],
    [`${HEADER}\n${line({ ...op('create a 5-8'), end: 4 })}\n`, 'file:2: start 5, end 4: requires start ≤ end'],
    [`${HEADER}\n${line({ ...op('create a 5-8'), end: null })}\n`, 'file:2: start 5, end null: requires start ≤ end'],
    [`${HEADER}\n${line({ ...op('create a 5-?'), end: 8 })}\n`, 'file:2: end 8 with outcome unknown: requires null'],
    [`${HEADER}\n${line({ ...op('create a 5-8'), key: null })}\n`, 'file:2: key null: requires a string'],
    [`${HEADER}\n${line({ ...op('read a 5-8'), value: null })}\n`, 'file:2: value null of a read with outcome ok'],
    [`${HEADER}\n${line(op('create absent 5-8'))}\n`, 'file:2: a create cannot find its entry absent'],
    [`${HEADER}\n${line({ ...op('read a 5-8'), outcome: 'refused' })}\n`, 'file:2: a read cannot be refused'],
    [`${HEADER}\n${line({ ...op('swap a b 5-8'), expected: undefined })}\n`, 'file:2: expected undefined of a compare'],
    [`${HEADER}\n${line({ ...op('update b 5-8'), expected: 'a' })}\n`, 'file:2: only a compare_and_set has `expected`'],
    [`${HEADER}\n${line({ ...op('update b 5-8'), steps: [] })}\n`, 'file:2: only a transaction has `steps`'],
    [`${HEADER}\n${line(transaction(undefined))}\n`, 'file:2: steps undefined of a transaction: requires a list'],
    [`${HEADER}\n${line(transaction([['write', 'x', '1']]))}\n`, 'file:2: step 1, ["write","x","1"]: requires'],
    [`${HEADER}\n${line(transaction([['read', 'x', [null]]]))}\n`, 'file:2: step 1, ["read","x",[null]]: requires'],
    [`${HEADER}\n${line({ ...transaction([]), key: 'k' })}\n`, 'file:2: key k of a transaction: requires null'],
    [`${HEADER}\n{"operation":"increment"}\n`, 'file:2: operation increment: requires one of create, update'],
  ])('%j is refused', async (text, message) => {
    expect(await complaint(text)).toContain(message);
  });

  test('a complaint says what to do', async () => {
    expect(await complaint(`${HEADER}\n{INFO\n`)).toContain('repeat the run, or remove the line');
  });

  test('an abort while the file is opened rejects with its reason, and throws nothing else', async () => {
    const controller = new AbortController();
    const reading = readHistory(await written(`${HEADER}\n`), controller.signal);
    controller.abort(new Error('interrupted'));
    await expect(reading).rejects.toThrow('interrupted');
    // A stream emits its error a tick later.
    await setImmediate();
  });

  test('a file that is not there is named', async () => {
    await expect(readHistory(join(directory, 'none.ndjson'))).rejects.toThrow(/none\.ndjson: ENOENT/);
  });
});
