// @needs time

/** `loadtests/avalanche/overload.ts` under the real k6, against a server that gives the answers of the test. */
import { execFile } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { promisify } from 'node:util';
import { expect, test } from '@jest/globals';
import { temporaryFolder } from '../../basics/testing/folders.ts';
import { obtain } from '../../tools/obtain.ts';

const SCRIPT = join(import.meta.dirname, '../../loadtests/avalanche/overload.ts');
const directory = temporaryFolder();

/** @param statuses of the answers, over and over @returns the transactions that arrived, and k6's counts */
async function load(statuses: readonly number[], shape: object) {
  const arrived: string[] = [];
  const server = createServer(async (request, response) => {
    const place = arrived.push(await text(request)) - 1;
    const status = statuses[place % statuses.length]!;
    const body = status === 503 ? { error: { definite: true } } : { id: 'a', status: 'accepted' };
    response.writeHead(status).end(JSON.stringify(body));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const transactions = join(directory, 'transactions');
  const summary = join(directory, 'summary.json');
  writeFileSync(transactions, Array.from({ length: 1000 }, (_, line) => line).join('\n'));
  const input = {
    runId: 'test',
    targets: [`http://127.0.0.1:${(server.address() as AddressInfo).port}`],
    seed: 1,
    history: false,
    ...shape,
  };
  const env = { GAMEDAY_LOAD: JSON.stringify(input), AVALANCHE_TRANSACTIONS: transactions };
  const k6 = (await obtain(['k6'])).get('k6')!.path;
  const words = [
    'run',
    '--quiet',
    '--no-usage-report',
    '--address',
    '127.0.0.1:0',
    '--summary-export',
    summary,
    SCRIPT,
  ];
  try {
    await promisify(execFile)(k6, words, { env });
  } finally {
    server.close();
  }
  const { metrics } = JSON.parse(readFileSync(summary, 'utf8'));
  return { arrived, operations: metrics.operations.count, succeeded: metrics.operations_succeeded.count };
}

test('a refused transaction is sent again, and a process that had taken it gets no credit', async () => {
  const oneClient = { profile: 'count', closed: { count: 5, concurrency: 1 } };
  expect(await load([503, 202, 503, 200, 202], oneClient)).toEqual({
    arrived: ['0', '0', '2', '2', '4'],
    operations: 5,
    succeeded: 2,
  });
});

test('at a rate at which most operations are counted briefly, each is still counted once', async () => {
  const fast = { profile: 'steady', ratePerSecond: 600, durationSeconds: 1, deadlineSeconds: 20 };
  const { arrived, operations, succeeded } = await load([202, 503], fast);
  expect(operations).toBe(arrived.length);
  expect(succeeded).toBe(Math.ceil(arrived.length / 2));
});
