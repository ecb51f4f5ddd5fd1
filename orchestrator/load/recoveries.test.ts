import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test } from '@jest/globals';
import { RequestWriter } from '../inputs/requests/file.ts';
import type { Unready } from '../model/clients.ts';
import type { RunRecord } from '../model/record.ts';
import { RequestTally } from '../model/requests/tally.ts';
import { recheckRecoveries } from './recoveries.ts';

const FAULT = { name: 'dies', kind: 'kill', target: 'db', injectedAt: 5000, healedAt: 8000 };
const SERVED_LATE = { nodesReadyAt: 8500, clientsServedAt: 15_000, recoveredAt: 15_000 };

let runDirectory: string;
beforeEach(() => {
  runDirectory = mkdtempSync(join(tmpdir(), 'gameday-recoveries-'));
});
afterEach(() => rmSync(runDirectory, { recursive: true }));

/** Records ten requests a second, of 0.4 ms each. */
function writeLoad(failsUntil: number, end = 20_000): void {
  const writer = new RequestWriter(runDirectory);
  for (let to = 100; to <= end; to += 100) {
    const tally = new RequestTally(1, Number(to > FAULT.injectedAt && to <= failsUntil), 0.0004).addDuration(0.0004);
    writer.add({ kind: 'http', tags: { name: '/' }, startedAt: to - 0.4, from: to, to, tally });
  }
  writer.flush({});
}

function rechecked(stored: object, { members = [] as Unready['members'], endsAtRecovery = false, batches = 200 } = {}) {
  const record = {
    faults: [{ ...FAULT, ...stored }],
    load: { from: 0, to: 20_000 },
    scenario: { load: { durationMs: 20_000, endsAtRecovery }, objectives: {} },
    recoveryWait: { loadedUntil: 20_000, batches, earlierBatches: 10, unready: { at: 28_000, members } },
  } as unknown as RunRecord;
  return recheckRecoveries({ record, runDirectory });
}

test('the record of the load overrules a stored recovery', async () => {
  writeLoad(20_000);
  const notBack = { result: 'fail', text: '12 s later, 100 % of the requests failed' };
  expect((await rechecked(SERVED_LATE)).faults).toEqual([{ ...FAULT, recoveredAt: 8500, notBack }]);
});

test('a second recheck changes nothing', async () => {
  writeLoad(9000);
  const record = await rechecked(SERVED_LATE);
  expect(record.faults).toEqual([{ ...FAULT, nodesReadyAt: 8500, clientsServedAt: 9100, recoveredAt: 9100 }]);
  expect(await recheckRecoveries({ record, runDirectory })).toEqual(record);
});

test('a member that was not ready still fails the run', async () => {
  writeLoad(9000);
  const { faults } = await rechecked({}, { members: [{ name: 'worker', reason: '503' }] });
  expect(faults[0]!.notBack).toEqual({ result: 'fail', text: '20 s later, worker (503) had not become ready' });
});

test('a record that is missing or cut off is no outage', async () => {
  expect((await rechecked(SERVED_LATE)).faults).toEqual([{ ...FAULT, ...SERVED_LATE }]);
  writeLoad(9000, 10_000);
  expect((await rechecked(SERVED_LATE)).faults).toEqual([{ ...FAULT, ...SERVED_LATE }]);
});

test('a load that ends at the recovery is judged by the rows up to that end', async () => {
  writeLoad(9000);
  const { clients } = await rechecked({}, { endsAtRecovery: true, batches: 70 });
  expect(clients).toMatchObject({ before: { requests: 40, p95Ms: expect.closeTo(0.4, 1) }, during: { failed: 10 } });
});
