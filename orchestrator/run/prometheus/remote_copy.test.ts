import { once } from 'node:events';
import { mkdtempSync, readdirSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { buffer } from 'node:stream/consumers';
import { expect, jest, test } from '@jest/globals';
import { uncompress } from 'snappyjs';
import { Document } from 'yaml';
import { forgetSecrets, knownSecrets } from '../../../basics/secrets/mask.ts';
import { parseEndpoint } from '../../programs/prometheus/endpoint.ts';
import { encodeWriteRequest } from '../../programs/prometheus/remote_write.ts';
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

test('the receiver gets masked labels and the credentials, which the configuration lacks, also after a resume', async () => {
  const requests: { url: string; body: Buffer }[] = [];
  const receiver = createServer(async (request, response) => {
    const body = Buffer.from(uncompress(await buffer(request)));
    if (request.url!.startsWith('/old')) return void response.writeHead(308, { location: '/new' }).end();
    requests.push({ url: `${request.url} ${request.headers.authorization}`, body });
    response.writeHead(204).end();
  });
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const given = `http://me:pw@127.0.0.1:${(receiver.address() as AddressInfo).port}/old?key=k3y`;
  const run = { id: 'run', path: mkdtempSync(join(tmpdir(), 'copy-')) };
  const urlOf = (copy: RemoteCopy) => {
    const document = new Document({});
    copy.configure(document);
    expect(String(document)).not.toMatch(/k3y|pw/);
    return document.getIn(['remote_write', 0, 'url']) as string;
  };
  const bodyWith = (...urls: string[]) =>
    encodeWriteRequest(urls.map((url) => ({ labels: { __name__: 'a', url }, samples: [{ timeMs: 1, value: 2 }] })));
  const copy = (await RemoteCopy.start(parseEndpoint(given, '--remote-write', 'GAMEDAY_REMOTE_WRITE', {}), run))!;
  const warn = jest.fn();
  const resumed = (await RemoteCopy.start(undefined, run, warn))!;
  try {
    knownSecrets().add('API_KEY', 'open-sesame');
    const body = bodyWith(
      'http://a/open-sesame',
      'http://a/?token=Zq8xK2vLp0',
      'http://a/?token=Rt7YwB4nHs',
      '/?q=tea',
    );
    for (const each of [copy, resumed]) await fetch(urlOf(each), { method: 'POST', body: new Uint8Array(body) });
    const masked = bodyWith(
      'http://a/REDACTEDXXX',
      'http://a/?token=REDACTEDX1',
      'http://a/?token=REDACTEDX2',
      '/?q=tea',
    );
    const expected = { url: `/new Basic ${btoa('me:pw')}`, body: Buffer.from(uncompress(masked)) };
    const guessed = await fetch(new URL('/write', urlOf(copy)), { method: 'POST', body: new Uint8Array(body) });
    expect(guessed.status).toBe(404);
    expect(requests).toEqual([expected, expected]);
    expect(new URL(urlOf(resumed)).pathname).toBe(new URL(urlOf(copy)).pathname);
    expect(warn.mock.calls).toEqual([[expect.stringContaining(`port ${new URL(urlOf(copy)).port} is taken`)]]);
  } finally {
    for (const each of [copy, resumed]) each.remove();
    receiver.close().closeAllConnections();
    forgetSecrets();
  }
  expect(readdirSync(run.path)).toEqual([]);
  rmSync(run.path, { recursive: true });
});

test('a label is masked by its name, in the samples and in the stale markers', async () => {
  const bodies: string[] = [];
  const receiver = createServer(async (request, response) => {
    bodies.push(Buffer.from(uncompress(await buffer(request))).toString('latin1'));
    response.writeHead(204).end();
  });
  await once(receiver.listen(0, '127.0.0.1'), 'listening');
  const url = `http://127.0.0.1:${(receiver.address() as AddressInfo).port}`;
  const run = { id: 'run', path: mkdtempSync(join(tmpdir(), 'copy-')) };
  const copy = (await RemoteCopy.start({ url, shown: url, credentials: null }, run))!;
  try {
    const document = new Document({});
    copy.configure(document);
    const labels = { __name__: 'a', a: 'k3yQ9zL0pW7mN2xA', api_key: 'k3yQ9zL0pW7mN2xA', token: 'ETH' };
    const body = new Uint8Array(encodeWriteRequest([{ labels, samples: [{ timeMs: 1, value: 2 }] }]));
    await fetch(document.getIn(['remote_write', 0, 'url']) as string, { method: 'POST', body });
    const stored = { queryRange: async () => [{ labels, points: [], histograms: [] }] };
    await copy.end(stored, 5000, new AbortController().signal);
    const masked = expect.stringMatching(/api_key..REDACTEDX{8}.*token..ETH/s);
    expect(bodies).toEqual([masked, masked]);
  } finally {
    copy.remove();
    receiver.close().closeAllConnections();
    forgetSecrets();
    rmSync(run.path, { recursive: true });
  }
});
