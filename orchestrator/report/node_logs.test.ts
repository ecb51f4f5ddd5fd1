import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, expect, test } from '@jest/globals';
import { folderForEachTest } from '../../basics/testing/folders.ts';
import type { RunRecord } from '../model/record.ts';
import type { CriterionResult } from '../model/verdict.ts';
import { readNodeLogs } from './node_logs.ts';
import { START, syntheticRecord } from './testdata/synthetic.ts';

const directory = folderForEachTest();
beforeEach(() => {
  mkdirSync(join(directory, 'logs'));
});

const at = (seconds: number) => new Date(START + seconds * 1000).toISOString();

function log(node: number, lines: readonly string[]): void {
  writeFileSync(join(directory, `logs/node-${node}.log`), `${lines.join('\n')}\n`);
}

/** Its only criterion that is not met, the last one of the synthetic run, changed. */
function failing(change: Partial<CriterionResult>): RunRecord {
  const record = { ...syntheticRecord('fail'), checkers: { states: { odd: [2] } } } as unknown as RunRecord;
  const criteria = record.verdict!.criteria.map((it) => (it.result === 'fail' ? { ...it, ...change } : it));
  return { ...record, verdict: { ...record.verdict!, criteria } };
}

const firing = (labels: CriterionResult['labels']) => [{ from: START, to: START + 1000, labels, peak: null }];

test.each<[string, Partial<CriterionResult>, number[]]>([
  ['its label', { firing: firing({ node: '2' }) }, [2]],
  ['its address', { firing: firing({ instance: '127.0.0.1:41081' }) }, [1]],
  ['the operations that prove it', { firing: firing({}), provenBy: { from: 0, to: 1, nodes: [1, 2] } }, [1, 2]],
  ['the state that differs', { firing: firing({}), expr: 'x unless on () y{checker="states"}' }, [2]],
  ['the fault that was active', { firing: firing({}), faultsActive: ['leader-kill'] }, [0]],
  ['nothing', { firing: firing({}), faultsActive: [] }, []],
])('the node is found by %s', async (_, change, nodes) => {
  for (const node of [0, 1, 2]) log(node, ['ready']);
  expect((await readNodeLogs(failing(change), directory)).map(({ node }) => node)).toEqual(nodes);
});

test('lines of JSON are made readable, others stay, and what the node says while it is stopped is left out', async () => {
  log(1, [
    ...Array.from({ length: 20 }, (_, count) => `old ${count}`),
    `{"level":"error","time":"${at(3)}","node":1,"peer":2,"msg":"no answer"}`,
    `${at(4)} WARN\tslow disk`,
    '{"not": "closed',
    `{"level":30,"time":${START + 90_000},"msg":"stopping"}`,
    `time=${at(91)} level=INFO msg=stopped`,
  ]);
  const [found] = await readNodeLogs(failing({ firing: firing({ node: '1' }) }), directory);
  expect(found!.lines).toHaveLength(8);
  expect(found!.lines.slice(-4)).toEqual([
    'old 19',
    '03:00:08.000 error no answer  peer=2',
    `${at(4)} WARN\tslow disk`,
    '{"not": "closed',
  ]);
});

test('a coloured log is read as if it had no colours', async () => {
  log(1, [
    `\u001b[2m${at(3)}\u001b[0m \u001b[31mERROR\u001b[0m disk full\u001b]0;title\u0007`,
    '\u001b[0m',
    JSON.stringify({ msg: '\u001b[33mslow\u001b[39m' }),
    '\u001b[32m{"msg":"in green"}\u001b[0m',
    '10 %\r100 %',
  ]);
  const [found] = await readNodeLogs(failing({ firing: firing({ node: '1' }) }), directory);
  expect(found!.lines).toEqual([`${at(3)} ERROR disk full\\u001b]0;title\\u0007`, 'slow', 'in green', '10 %', '100 %']);
});

test('a node without a log, and a run that passed, have none', async () => {
  expect(await readNodeLogs(failing({ firing: firing({ node: '1' }) }), directory)).toEqual([]);
  log(1, ['ready']);
  expect(await readNodeLogs(syntheticRecord('pass'), directory)).toEqual([]);
});
