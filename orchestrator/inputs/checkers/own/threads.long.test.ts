import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../../../basics/testing/folders.ts';
import { historyOf } from '../../../../checkers/history/history.ts';
import { FINAL_READER } from '../../../../checkers/index.ts';
import { type OwnInput, own } from './checker.ts';

const directory = temporaryFolder();

const file = join(directory, 'system.mjs');
writeFileSync(
  file,
  `export default { ownCheckers: {
    clean: () => [],
    tells: async ({ operations, finalReads, entries, parameters }) => [
      \`\${operations.map(({ value }) => value)} became \${entries.get('a')}\`,
      \`\${finalReads.length} final read with sync \${parameters.sync}\`,
    ],
    names: ({ operations: [, last], finalReads }) => [{ text: 'it is gone', operations: [last, { ...last, start: 0 }, ...finalReads] }],
    throws: () => { throw new Error('no such row'); },
    forgets: () => {},
    exits: () => process.exit(0),
    loops: () => { for (;;); },
  } };`,
);

const operation = { key: 'a', outcome: 'ok', node: 0 } as const;
const history = historyOf([
  { ...operation, process: 1, operation: 'update', value: 'second', start: 3, end: 4 },
  { ...operation, process: 2, operation: 'create', value: 'first', start: 1, end: 2 },
  { ...operation, process: FINAL_READER, operation: 'read', value: 'first', start: 5, end: 6 },
]);
const finalStates = [{ node: 0, entries: new Map([['a', 'first']]) }];

async function run(names: string[], withinMs?: number, signal = new AbortController().signal) {
  const source = { file, names, parameters: { sync: 'off' }, withinMs };
  return own.check({ own: source, history, finalStates, signal } as unknown as OwnInput);
}

test('findings count, also beside a checker that has no result', async () => {
  const result = await run(['clean', 'tells', 'throws']);
  expect(own.tally(result)).toMatchObject({ found: 2, undecided: null });
  expect(own.finding(result)?.text).toBe('tells: first,second became first (and 1 more finding)');
  expect(own.examples!(result).items[1]).toBe('tells: 1 final read with sync off');
  expect(own.summary(result).line).toBe(
    '3 recorded calls: tells has 2 findings; `ownCheckers.throws` failed: no such row; clean found nothing wrong',
  );
});

test('without a finding, one checker without a result leaves all undecided', async () => {
  expect(own.tally(await run(['clean', 'forgets', 'exits'])).undecided).toBe(
    '`ownCheckers.forgets` returned undefined: expected a list of sentences, or [] if nothing is wrong; `ownCheckers.exits` exited without a result',
  );
});

test('an endless loop ends with its time, or with the run', async () => {
  expect(own.tally(await run(['loops'], 1000)).undecided).toBe('`ownCheckers.loops` has not finished after 1 s');
  await expect(run(['loops'], undefined, AbortSignal.timeout(100))).rejects.toMatchObject({ name: 'TimeoutError' });
});

test("a finding is dated by the clients' operations that it names, and by nothing else", async () => {
  expect(own.finding(await run(['names']))).toMatchObject({
    text: 'names: it is gone',
    dated: { subject: 'this involves 1 operation', occurrences: { from: 3, to: 4 } },
  });
});
