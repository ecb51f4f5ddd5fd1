import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { text } from 'node:stream/consumers';
import { expect, test } from '@jest/globals';
import { PromApi } from './api.ts';

/** Asks a Prometheus that refuses more than `stepsMax` steps at once for so many seconds. */
async function ask(expr: string, seconds: number, stepsMax: number) {
  const answered: number[] = [];
  const server = createServer(async (request, response) => {
    const form = new URLSearchParams(await text(request));
    const start = Number(form.get('start'));
    const steps = Number(form.get('end')) - start + 1;
    const error = 'query processing would load too many samples into memory in query execution';
    if (steps > stepsMax) return void response.writeHead(422).end(JSON.stringify({ status: 'error', error }));
    answered.push(steps);
    const values = Array.from({ length: steps }, (_, step) => [start + step, '1']);
    response.end(JSON.stringify({ status: 'success', data: { result: [{ metric: { a: 'b' }, values }] } }));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const api = new PromApi(`http://127.0.0.1:${(server.address() as AddressInfo).port}`);
  try {
    const series = await api.queryRange(expr, { fromMs: 0, toMs: (seconds - 1) * 1000, stepMs: 1000 });
    return { answered, times: series.map(({ points }) => points.map(([time]) => time / 1000)) };
  } finally {
    await api.close();
    server.close();
  }
}

const upTo = (length: number) => Array.from({ length }, (_, second) => second);

test('a long range is asked for in pieces, and comes back as one', async () => {
  expect(await ask('x', 2500, 11_000)).toEqual({ answered: [1000, 1000, 500], times: [upTo(2500)] });
});

test('a range with more samples than Prometheus holds is halved until it fits', async () => {
  expect(await ask('x', 101, 30)).toEqual({ answered: [26, 25, 25, 25], times: [upTo(101)] });
});

test.each([
  ['one step is too much', 'x', 0],
  ['each point depends on the whole range', 'x @ end()', 30],
])('the refusal stands if %s', async (_, expr, stepsMax) => {
  await expect(ask(expr, 101, stepsMax)).rejects.toMatchObject({ code: 'QUERY_FAILED' });
});
