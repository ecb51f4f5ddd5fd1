/** The public functions, through the entry. */
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { Readable } from 'node:stream';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../basics/testing/folders.ts';
import { type CheckOptions, check, checkJepsen, FINAL_READER, type Operation, readHistory } from './index.ts';
import { done, edn } from './jepsen/testing/judged.ts';
import { transaction } from './transactions/testing/notation.ts';

const directory = temporaryFolder();

type Brief = readonly [Operation['operation'], string | null, Partial<Operation>?];

/** Makes operations on the key `k` that follow each other. */
function inOrder(...briefs: Brief[]): Operation[] {
  return briefs.map(([operation, value, rest], index) => {
    const times = { start: 10 * index, end: 10 * index + 1 };
    return {
      process: 0,
      operation,
      key: 'k',
      value,
      ...times,
      outcome: value === null ? 'absent' : 'ok',
      node: 0,
      ...rest,
    };
  });
}

const FINAL = { process: FINAL_READER };
const UNANSWERED = { outcome: 'unknown', end: null } as const;
const A: Brief = ['create', 'a'];
const SENT: Brief = ['append', 'a'];

test.each<[CheckOptions['model'], Brief[], Brief[], Brief[], string[]]>([
  ['register', [A], [['read', 'a', FINAL]], [['read', null, FINAL]], ['linearizability', 'durability']],
  ['replicated', [A], [['read', null, { node: 1 }]], [['read', null]], ['reads']],
  ['counter', [['add', '2']], [['read', '2', FINAL]], [['read', '4', FINAL]], ['reads', 'durability']],
  ['set', [A], [['read', 'a', FINAL]], [['read', null, FINAL]], ['durability']],
  ['ledger', [A], [['read', 'a', FINAL]], [['read', 'b', FINAL]], ['durability']],
  ['queue', [SENT], [['take', 'a']], [['take', null, FINAL]], ['message_delivery']],
  [
    'log',
    [SENT],
    [
      ['read', 'a', FINAL],
      ['read', null, FINAL],
    ],
    [['read', null, FINAL]],
    ['message_delivery'],
  ],
])('tells a right history of the model %s from a wrong one', async (model, first, right, wrong, checkers) => {
  expect(await check(inOrder(...first, ...right), { model })).toMatchObject({ valid: true, findings: [] });
  const { valid, findings } = await check(inOrder(...first, ...wrong), { model });
  expect(valid).toBe(false);
  expect(findings.map(({ checker }) => checker)).toEqual(checkers);
});

test('holds transactions to the claimed level, and does not pass a history that cannot show a lost append', async () => {
  const skew = [transaction('x= y+1'), transaction('y= x+1')];
  const strict = await check(skew, { model: 'list-append', claims: { isolation: 'serializable' } });
  expect(strict.findings).toMatchObject([{ text: 'serializable is violated by 1 case of G2-item', count: 1 }]);
  expect(strict.results.transactions?.committed).toBe(2);
  expect(await check(skew, { model: 'list-append', claims: { isolation: 'snapshot-isolation' } })).toMatchObject({
    valid: 'unknown',
    reason: expect.stringContaining('a lost append would not show'),
  });
});

test.each<[CheckOptions['model'], Brief[], string]>([
  ['register', [], 'no operation'],
  ['set', [A], 'no final reads'],
  ['register', [['create', 'a', UNANSWERED]], 'no write of the load was acknowledged'],
  [
    'set',
    [A, ['create', 'b', { key: 'l' }], ['read', 'a', FINAL], ['read', null, { ...FINAL, key: 'l', ...UNANSWERED }]],
    'a final read at node 0 got no answer',
  ],
  ['queue', [SENT, ['take', null, UNANSWERED], ['take', null, FINAL]], 'or be lost'],
  ['queue', [SENT], 'was not drained'],
  ['log', [SENT], 'was not read'],
])('does not guess about a %s that shows too little', async (model, briefs, reason) => {
  const result = await check(inOrder(...briefs), { model });
  expect(result).toMatchObject({ valid: 'unknown', reason: expect.stringContaining(reason) });
});

test.each([
  ['is whole', '', false],
  ['is cut off', '{"operation":"ad', 'unknown'],
  ['has a step of the clock', '{"clockStep":{}}\n', 'unknown'],
])('judges an impossible read in a file that %s', async (_, end, valid) => {
  const file = join(directory, 'history.ndjson');
  writeFileSync(file, `{"header":{"version":1}}\n${JSON.stringify(inOrder(['read', '3'])[0])}\n${end}`);
  expect((await check(await readHistory(file), { model: 'counter' })).valid).toBe(valid);
});

test.each([
  ['graph', 'model graph: requires one of register, '],
  ['list-append', 'claims.isolation undefined: requires one of read-uncommitted, '],
  ['counter', 'operation create: the model counter requires one of add, read'],
])('refuses a create in the model %s', async (model, message) => {
  await expect(check(inOrder(A), { model } as CheckOptions)).rejects.toThrow(message);
});

test.each([
  ['counter', 'value x: the model counter requires a whole number'],
  ['log', 'read of process 0: the model log judges only final reads'],
] as const)('refuses a read that the model %s cannot judge', async (model, message) => {
  await expect(check(inOrder(['read', 'x']), { model })).rejects.toThrow(new RangeError(message));
});

test("checks a stream in Jepsen's form with the given settings, and refuses wrong ones", async () => {
  const stream = () =>
    Readable.from([Buffer.from(edn(done('read', 'nil', '7'), done('write', '1'), done('ping', '1')))]);
  expect((await checkJepsen(stream(), { ignore: [':ping'], initial: 'nil' })).valid).toBe(false);
  expect((await checkJepsen(stream(), { ignore: [':ping'], initial: ' +7' })).valid).toBe(true);
  await expect(checkJepsen(stream(), { initial: '[' })).rejects.toThrow('initial [: requires one value in EDN');
  await expect(checkJepsen(stream(), { model: 'graph' as 'set' })).rejects.toThrow('model graph: requires one of');
});
