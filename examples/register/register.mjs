// Named registers on several nodes. The primary sends every write to its backups. When it dies, the next member takes over.
// PORT is the port of this node, NODES has the URLs of all nodes, and the log is kept in DATA_DIRECTORY.
import { mkdir, open, readFile, rename, writeFile } from 'node:fs/promises';
import { createServer } from 'node:http';
import { setTimeout as delay } from 'node:timers/promises';

const { PORT, NODES, DATA_DIRECTORY } = process.env;
const nodes = NODES.split(',');
const self = nodes.find((url) => url.endsWith(`:${PORT}`));
const path = `${DATA_DIRECTORY}/log.ndjson`;

let role = 'joining'; // then 'backup' or 'primary'
let members = []; // the primary, then the backups in the order in which they take over
let log = []; // { number, term, name, value }: a new primary is a new term
let file;
const registers = new Map();

// What this node stores.

const lines = (entries) => entries.map((entry) => `${JSON.stringify(entry)}\n`).join('');
const term = () => log.at(-1)?.term ?? 0;
const status = () => ({ url: self, role, term: term(), entries: log.length, members });

async function append(entries) {
  log.push(...entries);
  try {
    await file.appendFile(lines(entries));
    await file.datasync();
  } catch (error) {
    console.error(error);
    process.exit(1); // a node that cannot write must not go on
  }
}

async function replaceLog(entries) {
  await file?.close();
  await writeFile(`${path}.new`, lines(entries), { flush: true });
  await rename(`${path}.new`, path);
  file = await open(path, 'a');
  log = entries;
  registers.clear();
  log.forEach(apply);
}

function apply({ name, value }) {
  if (name !== undefined) registers.set(name, value);
}

// What nodes tell each other.

/** Undefined when the process there is dead: nobody listens. Status 0 when there was no answer for another reason. */
async function ask(url, route, message) {
  try {
    const response = await fetch(url + route, message && { method: 'POST', body: JSON.stringify(message) });
    return { status: response.status, body: await response.json() };
  } catch (error) {
    return error.cause?.code === 'ECONNREFUSED' ? undefined : { status: 0 };
  }
}

/** Returns when the backup has it on disk. A backup that is dead, or has to join again, is no member any more. */
async function tell(url, route, message) {
  for (;;) {
    const answer = await ask(url, route, message);
    if (answer?.status === 200) return;
    if (answer === undefined || answer.status === 409) {
      members = members.filter((member) => member !== url);
      return;
    }
    await delay(20);
  }
}

const replicate = (entries) => Promise.all(members.slice(1).map((url) => tell(url, '/append', entries)));

async function install() {
  for (const url of members.slice(1)) await tell(url, '/install', { log, members });
}

// Which node is the primary.

async function lookForPrimary() {
  const asked = nodes.map(async (url) => (url === self ? { status: 200, body: status() } : ask(url, '/status')));
  const found = (await Promise.all(asked)).map((seen) => seen && (seen.body ?? { role: 'unknown' }));
  const primary = found.find((node) => node?.role === 'primary');
  if (primary !== undefined) return role === 'joining' && ask(primary.url, '/join', { url: self });
  const isOut = (url) => [undefined, 'joining'].includes(found[nodes.indexOf(url)]?.role);
  const isNext = role === 'backup' && members.slice(0, members.indexOf(self)).every(isOut);
  if (isNext || (found.every((node) => node?.role === 'joining') && knowsMost(found))) await takeOver();
}

/** After all nodes were down, the one with the longest log becomes the primary. */
function knowsMost(found) {
  const order = (a, b) => b.term - a.term || b.entries - a.entries || nodes.indexOf(a.url) - nodes.indexOf(b.url);
  return found.sort(order)[0].url === self;
}

async function takeOver() {
  members = role === 'backup' ? members.slice(members.indexOf(self)) : [self];
  await append([{ number: log.length + 1, term: term() + 1 }]);
  await install();
  role = 'primary';
}

// What clients ask for.

let last = Promise.resolve();
const inTurn = (work) => (last = last.then(work, work));
const waiting = []; // writes whose turn has not come
const unsent = [];
let timer;

/** Writes everything that is waiting with one fsync. An earlier turn may have written it already. */
async function writeWaiting() {
  const entries = waiting.splice(0).map((write, index) => ({ number: log.length + 1 + index, term: term(), ...write }));
  if (entries.length === 0) return;
  await append(entries);
  // Many writes are sent in one message, once there has been no write for a second.
  unsent.push(...entries);
  clearTimeout(timer);
  timer = setTimeout(() => inTurn(() => replicate(unsent.splice(0))), 1000);
  entries.forEach(apply);
}

async function answer(method, url, body) {
  const name = url.split('/')[2];
  if (url === '/status') return [200, status()];
  if (url === '/ready') return [role === 'joining' ? 503 : 200, role];
  if (url === '/metrics') return [200, role === 'primary' ? `register_backups ${members.length - 1}\n` : ''];
  if (url === '/install') {
    await replaceLog(JSON.parse(body).log);
    ({ members } = JSON.parse(body));
    role = 'backup';
    return [200, {}];
  }
  if (role === 'joining') return [url === '/append' ? 409 : 503, 'not a member'];
  if (url === '/append') {
    const fresh = JSON.parse(body).filter(({ number }) => number > log.length);
    await append(fresh);
    fresh.forEach(apply);
    return [200, {}];
  }
  if (role === 'backup') {
    const response = await fetch(members[0] + url, { method, body: method === 'GET' ? undefined : body });
    return [response.status, await response.text()];
  }
  if (url === '/join') {
    const joining = JSON.parse(body).url;
    await inTurn(() => {
      members = [...members.filter((member) => member !== joining), joining];
      return install();
    });
    return [200, {}];
  }
  if (method === 'PUT') {
    waiting.push({ name, value: body });
    await inTurn(writeWaiting);
    return [200, 'written'];
  }
  if (name === undefined) return [200, Object.fromEntries(registers)];
  return registers.has(name) ? [200, registers.get(name)] : [404, 'no such register'];
}

await mkdir(DATA_DIRECTORY, { recursive: true });
const stored = await readFile(path, 'utf8').catch(() => '');
const whole = stored.split('\n').slice(0, -1); // a crash may have cut off the last line
await replaceLog(whole.map((line) => JSON.parse(line)));

createServer(async (request, response) => {
  let body = '';
  for await (const chunk of request) body += chunk;
  const [code, content] = await answer(request.method, request.url, body).catch((error) => [503, error.message]);
  response.writeHead(code, { 'content-type': 'text/plain' });
  response.end(typeof content === 'string' ? content : JSON.stringify(content));
}).listen(PORT, '127.0.0.1');

for (;;) {
  if (role !== 'primary') await lookForPrimary();
  await delay(100);
}
