import { randomUUID } from 'node:crypto';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';
import { ask } from './database.mjs';

const BUCKETS = [0.01, 0.05, 0.1, 0.25, 0.5, 1, 2.5, Number.POSITIVE_INFINITY];
const requests = { 200: 0, 201: 0, 404: 0, 503: 0 };
const durations = { counts: BUCKETS.map(() => 0), sum: 0 };

function metrics() {
  return [
    '# TYPE http_requests_total counter',
    ...Object.entries(requests).map(([code, count]) => `http_requests_total{code="${code}"} ${count}`),
    '# TYPE http_request_duration_seconds histogram',
    ...BUCKETS.map((bound, index) => {
      const le = Number.isFinite(bound) ? bound : '+Inf';
      return `http_request_duration_seconds_bucket{le="${le}"} ${durations.counts[index]}`;
    }),
    `http_request_duration_seconds_sum ${durations.sum}`,
    `http_request_duration_seconds_count ${durations.counts.at(-1)}`,
    '',
  ].join('\n');
}

function count(code, seconds) {
  requests[code]++;
  durations.sum += seconds;
  for (const [index, bound] of BUCKETS.entries()) if (seconds <= bound) durations.counts[index]++;
}

/** A receipt is kept for five seconds, so memory grows with the rate of orders, up to 256 MiB. */
const receipts = [];

function keepReceipt(order) {
  const isOld = receipts.length > 0 && Date.now() - receipts[0].at > 5000;
  const page = isOld || receipts.length === 256 ? receipts.shift().page : Buffer.alloc(2 ** 20, ' ');
  page.write(order);
  receipts.push({ page, at: Date.now() });
}

async function serve(request) {
  if (request.method === 'POST' && request.url === '/orders') {
    const id = randomUUID();
    const order = await text(request);
    await ask('PUT', `/orders/${id}`, order);
    keepReceipt(order);
    return [201, JSON.stringify({ id })];
  }
  if (request.url === '/') return [200, '{"name":"shop"}'];
  const order = /^\/orders\/[\w-]+$/.test(request.url) ? await ask('GET', request.url) : undefined;
  return order === undefined ? [404, '{}'] : [200, order];
}

function unavailable(error) {
  console.error(`cannot reach the database: ${error.cause?.message ?? error.message}`);
  return [503, '{"error":"try again"}'];
}

const server = createServer(async (request, response) => {
  const send = ([code, body]) => response.writeHead(code, { 'content-type': 'application/json' }).end(body);
  if (request.url === '/metrics') return response.setHeader('content-type', 'text/plain').end(metrics());
  if (request.url === '/live' || request.url === '/ready') return send([200, '{}']);
  if (request.url === '/health') return send(await ask('GET', '/').then(() => [200, '{}'], unavailable));
  const startedAt = performance.now();
  const answer = await serve(request).catch(unavailable);
  count(answer[0], (performance.now() - startedAt) / 1000);
  send(answer);
}).listen(8080, () => console.log('listening on 8080'));

process.on('SIGTERM', () => server.close(() => process.exit()));
