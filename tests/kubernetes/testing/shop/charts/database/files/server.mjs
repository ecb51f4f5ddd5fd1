import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { text } from 'node:stream/consumers';

const LOG = '/data/rows.jsonl';

/** By path: `/orders` is a table, and `/orders/1` is one of its rows. */
const rows = new Map([['/', '']]);
if (existsSync(LOG))
  for (const line of readFileSync(LOG, 'utf8').split('\n').slice(0, -1)) rows.set(...JSON.parse(line));

async function serve(request) {
  const { method, url, headers } = request;
  if (headers.authorization !== process.env.PASSWORD) return [401, 'wrong password'];
  if (method === 'GET') return rows.has(url) ? [200, rows.get(url)] : [404, ''];
  const table = url.slice(0, url.lastIndexOf('/')) || '/';
  if (!rows.has(table)) return [409, `there is no table ${table}`];
  const row = await text(request);
  appendFileSync(LOG, `${JSON.stringify([url, row])}\n`);
  rows.set(url, row);
  return [200, ''];
}

const server = createServer(async (request, response) => {
  const [code, body] = await serve(request).catch((error) => [500, error.message]);
  response.writeHead(code).end(body);
}).listen(7000, () => console.log('listening on 7000'));

process.on('SIGTERM', () => server.close(() => process.exit()));
