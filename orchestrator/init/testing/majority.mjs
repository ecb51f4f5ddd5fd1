// Named registers that a majority of the nodes agrees on (Attiya, Bar-Noy, Dolev 1995). There is no leader: every node
// serves reads and writes.
import { randomUUID } from 'node:crypto';
import { mkdir, open, readFile } from 'node:fs/promises';
import { createServer } from 'node:http';

const { PORT, NODES, NODE_INDEX, DATA_DIRECTORY } = process.env;
const nodes = NODES.split(',');
const self = Number(NODE_INDEX);
const stored = new Map(); // name → { stamp: [number, unique], value }
const isNewer = (a, b) =>
  b === undefined || a.stamp[0] > b.stamp[0] || (a.stamp[0] === b.stamp[0] && a.stamp[1] > b.stamp[1]);

await mkdir(DATA_DIRECTORY, { recursive: true });
const path = `${DATA_DIRECTORY}/log.ndjson`;
const text = await readFile(path, 'utf8').catch(() => '');
for (const line of text.split('\n').slice(0, -1)) {
  try {
    const [name, entry] = JSON.parse(line);
    if (isNewer(entry, stored.get(name))) stored.set(name, entry);
  } catch {}
}
const file = await open(path, 'a');

/** Handles a message from a peer or from this node: stores newer entries and returns the requested ones. */
async function handle({ names, entries = [] }) {
  const fresh = entries.filter(([name, entry]) => isNewer(entry, stored.get(name)));
  if (fresh.length > 0) {
    await file.appendFile(fresh.map((entry) => `${JSON.stringify(entry)}\n`).join(''));
    await file.datasync();
    for (const [name, entry] of fresh) if (isNewer(entry, stored.get(name))) stored.set(name, entry);
  }
  return names === 'all'
    ? [...stored]
    : (names ?? []).flatMap((name) => (stored.has(name) ? [[name, stored.get(name)]] : []));
}

async function tell(index, message) {
  if (index === self) return handle(message);
  const response = await fetch(`${nodes[index]}/peer`, {
    method: 'POST',
    body: JSON.stringify(message),
    signal: AbortSignal.timeout(1500),
  });
  if (!response.ok) throw new Error(String(response.status));
  return response.json();
}

/** The answers of the first majority; rejects when there is none. */
function majority(message) {
  const needed = Math.floor(nodes.length / 2) + 1;
  return new Promise((resolve, reject) => {
    const answers = [];
    let failures = 0;
    for (const index of nodes.keys())
      tell(index, message).then(
        (answer) => answers.push(answer) === needed && resolve(answers),
        () => ++failures > nodes.length - needed && reject(new Error('no majority')),
      );
  });
}

/** Reads the newest entry of each name, and writes it back so that no later read sees an older one. */
async function read(names) {
  const newest = new Map();
  for (const [name, entry] of (await majority({ names })).flat())
    if (isNewer(entry, newest.get(name))) newest.set(name, entry);
  if (newest.size > 0) await majority({ entries: [...newest] });
  return newest;
}

async function write(name, value) {
  const before = (await majority({ names: [name] })).flat().map(([, { stamp }]) => stamp[0]);
  await majority({ entries: [[name, { stamp: [Math.max(0, ...before) + 1, randomUUID()], value }]] });
}

async function answer(method, url, body) {
  const name = url.split('/')[2];
  if (url === '/peer') return [200, JSON.stringify(await handle(JSON.parse(body)))];
  if (url === '/probe') return [200, String((await majority({})).length)];
  if (url === '/ready') return [200, 'ready'];
  if (url === '/metrics') return [200, `abd_registers ${stored.size}\n`];
  if (method === 'PUT') return [200, (await write(name, body)) ?? 'written'];
  if (name === undefined)
    return [200, JSON.stringify(Object.fromEntries([...(await read('all'))].map(([key, { value }]) => [key, value])))];
  const found = (await read([name])).get(name);
  return found === undefined ? [404, 'no such register'] : [200, found.value];
}

createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const [code, content] = await answer(request.method, request.url, body).catch((error) => [503, error.message]);
  response.writeHead(code, { 'content-type': 'text/plain' }).end(content);
}).listen(PORT, '127.0.0.1');
