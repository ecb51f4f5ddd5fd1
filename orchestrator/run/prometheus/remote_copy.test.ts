import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, jest, test } from '@jest/globals';
import { parseEndpoint } from '../../programs/prometheus/endpoint.ts';
import { RemoteCopy } from './remote_copy.ts';

type Counters = Partial<Record<'total' | 'retried_total' | 'failed_total' | 'pending', number>>;

/** Drains 100 samples from a Prometheus that shows these counters in turn, and then keeps the last ones. */
async function drain(...pages: Counters[]) {
  jest.spyOn(globalThis, 'fetch').mockImplementation(async () => {
    const counters = Object.entries({ in_total: 100, ...(pages.length > 1 ? pages.shift() : pages[0]) });
    return new Response(
      counters.map(([name, value]) => `prometheus_remote_storage_samples_${name} ${value}\n`).join(''),
    );
  });
  const path = mkdtempSync(join(tmpdir(), 'copy-'));
  try {
    const endpoint = parseEndpoint('http://127.0.0.1:1/write', '--remote-write', 'GAMEDAY_REMOTE_WRITE', {});
    return await new RemoteCopy(endpoint, { id: 'run', path }).drain('http://127.0.0.1:2', 0);
  } finally {
    jest.restoreAllMocks();
    rmSync(path, { recursive: true });
  }
}

const UNDER_WAY = { total: 100, pending: 100 };

test('a batch that is accepted counts as sent', async () => {
  expect(await drain(UNDER_WAY, { total: 100 })).toMatchObject({ sent: 100, missing: 0 });
});

test('a batch that is refused while the metrics are read does not count as sent', async () => {
  const record = await drain(UNDER_WAY, { total: 100 }, { total: 100, failed_total: 100 });
  expect(record).toMatchObject({ sent: 0, missing: 100 });
});

test('a batch that is retried while the metrics are read does not count as sent', async () => {
  const retrying = { total: 200, pending: 100 };
  expect(await drain(UNDER_WAY, retrying, { ...retrying, retried_total: 100 })).toMatchObject({
    sent: 0,
    missing: 100,
  });
});
