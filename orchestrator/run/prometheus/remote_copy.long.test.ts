/** A real Prometheus sends what it has to receivers that take it, and to those that do not. */
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { createServer, type Server } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, beforeAll, expect, test } from '@jest/globals';
import { parseDocument } from 'yaml';
import { until } from '../../../basics/until.ts';
import { obtain } from '../../../tools/obtain.ts';
import type { RunEvent } from '../../context/events.ts';
import type { Journal } from '../../context/journal.ts';
import type { RemoteWriteRecord } from '../../model/record.ts';
import { parseEndpoint } from '../../programs/prometheus/endpoint.ts';
import { exponentialHistogram } from '../../programs/prometheus/histogram.ts';
import { encodeWriteRequest, type WrittenSeries } from '../../programs/prometheus/remote_write.ts';
import { judgeConfiguration, type Prometheus, startPrometheus } from '../../programs/prometheus/server.ts';
import { drainCopy, endCopy } from './copy_end.ts';
import { missingSamples, RemoteCopy } from './remote_copy.ts';

let directory: string;
let binary: string;
const servers: Server[] = [];
beforeAll(async () => {
  directory = mkdtempSync(join(tmpdir(), 'copy-'));
  binary = (await obtain(['prometheus'])).get('prometheus')!.path;
});
afterAll(() => {
  for (const server of servers) {
    server.closeAllConnections();
    server.close();
  }
  rmSync(directory, { recursive: true, force: true });
});

async function serve(answer: (authorization: string | undefined) => { status: number; body: string }): Promise<string> {
  const server = createServer((request, response) => {
    const { status, body } = answer(request.headers.authorization);
    request
      .resume()
      .on('end', () => response.writeHead(status, { 'content-type': 'text/plain; version=0.0.4' }).end(body));
  });
  servers.push(server);
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  return `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
}

interface Outcome {
  readonly record: RemoteWriteRecord;
  readonly stored: number;
  /** The warnings from ending the series. */
  readonly events: readonly RunEvent[];
  /** Everything that was written to disk in text. */
  readonly texts: string;
  readonly path: string;
}

/** A small run: one target, scraped five times a second until 200 samples are in, whose copy goes to `url`. */
async function run(
  id: string,
  url: string,
  timeoutMs: number,
  look: (own: Prometheus, sentUntil: number) => Promise<void> = async () => undefined,
): Promise<Outcome> {
  const path = join(directory, id);
  for (const folder of ['logs', 'prometheus']) mkdirSync(join(path, folder), { recursive: true });
  const target = await serve(() => ({
    status: 200,
    body: `${exposition()}\nown{run_id="mine"} 1\nk6{run_id="${id}"} 1\n`,
  }));
  const copy = (await RemoteCopy.start(parseEndpoint(url, '--remote-write', 'GAMEDAY_REMOTE_WRITE', {}), {
    id,
    path,
  }))!;
  const document = parseDocument(`
global: { scrape_interval: 200ms, scrape_timeout: 200ms, evaluation_interval: 200ms, external_labels: { dashboard_base: 'https://grafana/' } }
rule_files: [rules.yml]
scrape_configs: [{ job_name: node, static_configs: [{ targets: ['${new URL(target).host}'] }] }]
`);
  copy.configure(document);
  writeFileSync(join(path, 'prometheus/rules.yml'), 'groups: [{ name: g, rules: [{ alert: Always, expr: up }] }]');
  const configFile = join(path, 'prometheus/prometheus.yml');
  writeFileSync(configFile, document.toString());
  const logFile = join(path, 'logs/prometheus.log');
  const own = await startPrometheus({ binary, configFile, logFile, directory: join(path, 'tsdb'), mode: 'run' });
  try {
    await until(async () => (await own.api.query('ALERTS')).length > 0);
    await until(async () => ((await own.api.query('sum(count_over_time(x[1m]))'))[0]?.value ?? 0) >= 200);
    // Remote write skips samples from before its own start, which can be later than readiness. A run's k6 starts after the first scrapes, too.
    await own.api.write(encodeWriteRequest([latency(id)]));
    const stored = (await own.api.query('sum(count_over_time(x[1m]))'))[0]!.value;
    // The queue drains what is stored by now. A later scrape may still be under way afterwards.
    const lastScrape = (await own.api.query('max(timestamp(x))'))[0]!.value;
    const record = await copy.drain(own.url, timeoutMs);
    await look(own, Math.round(lastScrape * 1000));
    expect(await own.stop()).toBe('clean');
    const events: RunEvent[] = [];
    const listener = { signal: new AbortController().signal, emit: (event: RunEvent) => void events.push(event) };
    await endCopy(copy, { binary, runDirectory: path }, listener);
    copy.remove();
    return { record, stored, events, path, texts: readFileSync(configFile, 'utf8') + readFileSync(logFile, 'utf8') };
  } finally {
    await own.stop();
  }
}

/** A native histogram, as k6 pushes it. */
function latency(id: string): WrittenSeries {
  const histogram = exponentialHistogram({ count: '1', sum: '2', buckets: [[0, '1', '2', '1']] });
  return { labels: { __name__: 'latency', run_id: id }, samples: [{ timeMs: Date.now(), histogram }] };
}

function exposition(): string {
  return Array.from({ length: 20 }, (_, i) => `x{i="${i}"} ${Date.now()}`).join('\n');
}

test('a receiver that takes it has every sample, with the run’s id and without the bases of links, and none after the run', async () => {
  const configFile = join(directory, 'receiver.yml');
  writeFileSync(configFile, judgeConfiguration());
  const receiver = await startPrometheus({
    binary,
    configFile,
    mode: 'judge' as const,
    directory: join(directory, 'receiver'),
    logFile: join(directory, 'receiver.log'),
  });
  try {
    const compare = async (own: Prometheus, sentUntil: number): Promise<void> => {
      const count = 'count by (i, instance, run_id, dashboard_base) (count_over_time(x[1m]))';
      const samples = 'sum by (i) (count_over_time(x[1m]))';
      const here = await own.api.query(samples, sentUntil);
      const there = await receiver.api.query(samples, sentUntil);
      expect(there).toEqual(here);
      expect(here.length).toBe(20);
      for (const { labels } of await receiver.api.query(count, sentUntil))
        expect(labels).toEqual({ ...labels, run_id: 'run-1' });
      const kept = await receiver.api.query('{exported_run_id!=""}');
      expect(kept).toMatchObject([{ labels: { __name__: 'own', run_id: 'run-1', exported_run_id: 'mine' } }]);
      expect((await receiver.api.query('count({dashboard_base!=""})')).length).toBe(0);
      expect(await receiver.api.query('{__name__=~"ALERTS|latency"}')).toHaveLength(2);
      // A series may begin after the queue has drained.
      await own.api.write(
        encodeWriteRequest([{ labels: { __name__: 'late' }, samples: [{ timeMs: Date.now(), value: 1 }] }]),
      );
      await until(async () => (await receiver.api.query('late')).length > 0);
    };
    const { record, stored, events } = await run('run-1', `${receiver.url}/api/v1/write`, 20_000, compare);
    expect(record).toEqual({ url: `${receiver.url}/api/v1/write`, missing: 0, sent: expect.any(Number) });
    expect(record.sent).toBeGreaterThanOrEqual(stored);
    expect([missingSamples(record), events]).toEqual([null, []]);
    expect(await receiver.api.query('{__name__=~".+"}')).toEqual([]);
  } finally {
    await receiver.stop();
  }
});

test('who sends it is said and left nowhere; a receiver that is gone or refuses is a warning: how many samples it lacks, and why', async () => {
  const refusing = (status: number, body: string) => serve(() => ({ status, body }));
  const receivers = [
    ['run-401', await refusing(401, 'who is there'), /401 Unauthorized: who is there/],
    ['run-400', await refusing(400, 'out of bounds'), /400 Bad Request: out of bounds/],
    ['run-429', await refusing(429, 'later'), /429 Too Many Requests: later/],
    ['run-gone', 'http://127.0.0.1:2', /does not answer: .*ECONNREFUSED/],
  ] as const;
  await Promise.all([
    saysWhoItIs(),
    refusesTheEnd(),
    ...receivers.map(async ([id, url, reason]) => {
      const { record, stored } = await run(id, `${url}/write`, 2000);
      expect([id, record]).toEqual([
        id,
        { url: `${url}/write`, sent: 0, missing: expect.any(Number), reason: expect.stringMatching(reason) },
      ]);
      expect(record.missing).toBeGreaterThanOrEqual(stored);
      expect(missingSamples(record)).toMatch(
        new RegExp(`^${record.missing} of ${record.missing} samples did not arrive at ${url}/write \\(`),
      );
    }),
  ]);
});

test('Ctrl-C ends the wait for a receiver that hangs, for the queue and for the markers', async () => {
  let interruption = new AbortController();
  // Prometheus sends the queue, and the orchestrator the markers.
  const hanging = createServer(({ headers }) => {
    if (!headers['user-agent']?.startsWith('Prometheus')) interruption.abort();
  });
  servers.push(hanging);
  await new Promise<void>((resolve) => hanging.listen(0, '127.0.0.1', resolve));
  const url = `http://127.0.0.1:${(hanging.address() as AddressInfo).port}`;
  const events: RunEvent[] = [];
  const listener = () => ({ signal: interruption.signal, emit: (event: RunEvent) => void events.push(event) });
  const newCopy = () =>
    new RemoteCopy(parseEndpoint(url, '--remote-write', 'GAMEDAY_REMOTE_WRITE', {}), {
      id: 'run-hangs',
      path: directory,
    });
  const [ofQueue, ofMarkers] = [newCopy(), newCopy()];
  const { path } = await run('run-hangs', url, 0, async (own) => {
    const drained = drainCopy(ofQueue, own, { update: () => undefined } as unknown as Journal, listener());
    const interruptedAt = performance.now();
    interruption.abort();
    await drained;
    expect(performance.now() - interruptedAt).toBeLessThan(15_000);
  });
  interruption = new AbortController();
  let interruptedAt = 0;
  interruption.signal.addEventListener('abort', () => {
    interruptedAt = performance.now();
  });
  await endCopy(ofMarkers, { binary, runDirectory: path }, listener());
  expect(performance.now() - interruptedAt).toBeLessThan(9000);
  expect(events).toMatchObject([
    { message: expect.stringContaining('samples did not arrive') },
    { message: expect.stringContaining('the end of the run did not reach') },
  ]);
  for (const copy of [ofQueue, ofMarkers]) copy.remove();
});

async function refusesTheEnd(): Promise<void> {
  let status = 200;
  const url = await serve(() => ({ status, body: '' }));
  const { record, events } = await run('run-3', `${url}/write?key=k3y`, 20_000, async () => {
    status = 400;
  });
  expect(record.missing).toBe(0);
  const message = expect.stringContaining(`did not reach the remote-write copy (${url}/write answered with 400)`);
  expect(events).toEqual([{ type: 'warning', message }]);
}

async function saysWhoItIs(): Promise<void> {
  const heard = new Set<string | undefined>();
  const url = await serve((authorization) => {
    heard.add(authorization);
    return { status: 200, body: '' };
  });
  const { record, texts, path } = await run(
    'run-2',
    `${url.replace('http://', 'http://me:s3cret@')}/write?key=k3y`,
    20_000,
  );
  expect([...heard]).toEqual([`Basic ${Buffer.from('me:s3cret').toString('base64')}`]);
  expect(record).toMatchObject({ url: `${url}/write`, missing: 0 });
  expect(texts).not.toMatch(/s3cret|k3y/);
  expect(readdirSync(path).filter((name) => name.startsWith('.remote-write'))).toEqual([]);
  expect(existsSync(join(path, 'tsdb'))).toBe(true);
}
