// A small replicated service. It is sound unless DEFECT names one of the defects in ../defects.ts.
// Variables: ADDRESS (host:port), DATA, NODES, PEERS (host:port, comma-separated; a host may have many addresses), DATABASE.
import { randomUUID } from 'node:crypto';
import { createSocket } from 'node:dgram';
import { lookup } from 'node:dns/promises';
import { appendFileSync, existsSync, fsyncSync, mkdirSync, openSync, readFileSync, rmSync } from 'node:fs';
import { createServer } from 'node:http';

const { ADDRESS, DATA, DEFECT, NODES = '1', PEERS = '', DATABASE } = process.env;
const [host, port] = ADDRESS.split(':');
const peerCount = Number(NODES) - 1;
/** Each defect spoils this many answers or entries of a node, so that the figures of two runs are equal. */
const SPOILED = 3;
const SILENCE_MS = 1000;

const has = (name) => existsSync(`${DATA}/${name}`);
const append = (name, text = '', flush = true) => appendFileSync(`${DATA}/${name}`, text, { flush });
mkdirSync(DATA, { recursive: true });
const wasKilled = has('lock');
if (['crash', 'no-start'].includes(DEFECT) && wasKilled) process.exit(7);
const wasStopped = has('entries') && !wasKilled;
append('lock');
append('entries');
fsyncSync(openSync(DATA));
process.on('SIGTERM', () => {
  rmSync(`${DATA}/lock`);
  process.exit();
});

const entries = readFileSync(`${DATA}/entries`, 'utf8').match(/.+/g) ?? [];
if (DEFECT === 'lost-writes' && wasKilled) entries.splice(0, SPOILED);
if (DEFECT === 'unsafe-compaction' && has('compacting')) entries.splice(0, SPOILED);
rmSync(`${DATA}/compacting`, { force: true });

function write(entry) {
  if (entry.startsWith('gameday-probe')) return;
  append('entries', `${entry}\n`, DEFECT !== 'no-fsync');
  if (entries.push(entry) !== 60 || wasKilled) return;
  append('compacting');
  console.log('compacting the log');
  setTimeout(() => rmSync(`${DATA}/compacting`), 4000);
}

// Heartbeats go by UDP, so that each direction of a link shows by itself.
const id = randomUUID();
const heartbeats = new Map();
const addresses = new Set();
const socket = createSocket('udp4').bind(Number(port), host);
const heard = () => [...heartbeats.values()].filter(({ at }) => Date.now() - at < SILENCE_MS);
let number = 0;
let gaps = 0;
socket.on('message', (text) => {
  const heartbeat = { ...JSON.parse(text), at: Date.now() };
  if (heartbeat.number > heartbeats.get(heartbeat.id)?.number + 1) gaps += 1;
  if (heartbeat.id !== id) heartbeats.set(heartbeat.id, heartbeat);
});

function sendHeartbeats() {
  const text = JSON.stringify({ id, number: number++, hears: heard().map((peer) => peer.id) });
  for (const [toHost, toPort] of [...addresses].map((address) => address.split(':')))
    socket.send(text, Number(toPort), toHost, () => {});
}

// A new peer is also learnt from its heartbeats, since names may be cached.
socket.on('message', (_, sender) => addresses.add(`${sender.address}:${sender.port}`));
async function findPeers() {
  for (const [name, peerPort] of PEERS.split(',').map((peer) => peer.split(':')))
    for (const { address } of await lookup(name, { all: true, family: 4 }).catch(() => []))
      addresses.add(`${address}:${peerPort}`);
  if (heartbeats.size < peerCount) setTimeout(findPeers, 300);
}
if (peerCount > 0) findPeers();

/** When each defect gives stale answers. Only the very fault of its scenario brings that about. */
const IS_STALE = {
  'stale-alone': () => heard().length === 0,
  'stale-unheard': () => heard().length === peerCount && heard().every(({ hears }) => !hears.includes(id)),
  'stale-behind-bridge': () => heard().length === 1 && heard()[0].hears.length === peerCount,
  'stale-after-loss': () => gaps >= 5,
  'stale-after-stop': () => wasStopped,
};
let freshAt = Date.now();
let tickAt = Date.now();
let wasPaused = false;
setInterval(() => {
  sendHeartbeats();
  if (!IS_STALE[DEFECT]?.()) freshAt = Date.now();
  if (Date.now() - tickAt > 2500) wasPaused = true;
  if (DEFECT === 'crash' && wasPaused) setTimeout(() => process.exit(7), 2000);
  tickAt = Date.now();
}, 100);

let hasLostDatabase = false;
async function asksDatabase() {
  if (DEFECT === 'no-reconnect' && hasLostDatabase) return false;
  const answer = await fetch(`http://${DATABASE}/ready`, { signal: AbortSignal.timeout(1000) }).catch(() => {});
  hasLostDatabase = answer === undefined;
  return !hasLostDatabase;
}

let reads = 0;
let staleReads = 0;
async function read() {
  if (DEFECT === 'half-fail' && wasKilled && reads++ % 2 === 0) return [500];
  if (DATABASE && !(await asksDatabase())) return [500];
  return [200, tickAt - freshAt > SILENCE_MS && staleReads++ < SPOILED ? 'stale' : 'fresh'];
}

function answer({ method, url }) {
  if (DEFECT === 'stale-lock' && wasKilled && url !== '/metrics') return [503];
  if (url === '/ready') return [heartbeats.size >= peerCount ? 200 : 503];
  if (url === '/value') return read();
  if (url === '/metrics') return [200, `store_workers ${DEFECT === 'dead-worker' && wasPaused ? 0 : 1}\n`];
  if (url === '/entries') return [200, JSON.stringify(Object.fromEntries(entries.map((entry) => entry.split('/'))))];
  if (method !== 'PUT') return [404];
  write(url.slice(1));
  return [200];
}

createServer(async (request, response) => {
  const [status, body] = await answer(request);
  response.writeHead(status, { 'content-type': 'text/plain' }).end(body);
}).listen(Number(port), host);
