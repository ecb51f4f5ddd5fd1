import { expect, test } from '@jest/globals';
import { folderForEachTest } from '../../../basics/testing/folders.ts';
import { losingWrites, writeLogs } from '../testing/logged_run.ts';
import { collectLogs } from './collect.ts';
import { findFailureTimes } from './failure_times.ts';

const directory = folderForEachTest();

test.each([
  ['cannot reach postgres://app:tr0ub4dor@db', 'cannot reach postgres://REDACTEDXXXXX@db'],
  [
    '{"msg":"GET https:\\/\\/maps\\/at?a=1\\u0026k=tr0ub4dor failed"}',
    'GET https://maps/at?REDACTEDXXXXXXXXXXXX failed',
  ],
  ['{"msg":"no login","password":"tr0ub4dor"}', 'no login  password=REDACTEDX'],
  ['cannot refresh token: connection refused', 'cannot refresh token: connection refused'],
])('the clue of %j has no password', async (line, text) => {
  const record = losingWrites(20, 30);
  writeLogs(directory, { 'node_0.log': [[20, line]] });
  expect((await collectLogs(record, directory, findFailureTimes(record))).clues).toMatchObject([{ text }]);
});
