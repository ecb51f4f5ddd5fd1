/**
 * A store whose followers pass everything to the leader, node 0: sessions, writes and reads. The last argument says what a
 * follower does with a read that the leader does not answer: `guess` from the last answers, `wait`, or `close` its clients.
 */
import { connect, createServer, type Socket } from 'node:net';
import { createInterface } from 'node:readline';
import { setTimeout as delay } from 'node:timers/promises';

const [own, leader, whenAlone] = process.argv.slice(2) as [string, string, string];
const PATIENCE_MS = 1200;
const entries = new Map<string, string>();
const clients = new Set<Socket>();

const addressOf = (text: string) => ({ host: text.split(':')[0]!, port: Number(text.split(':')[1]) });

/** Never resolves while the leader cannot be reached. */
function askLeader(line: string): Promise<string> {
  return new Promise((resolve) => {
    const socket = connect(addressOf(leader)).on('error', () => {});
    socket.end(`${line}\n`);
    createInterface({ input: socket })
      .on('line', resolve)
      .on('error', () => {});
  });
}

async function answer(line: string): Promise<string> {
  const [command, key = '', value = ''] = line.split(' ');
  if (command === 'role') return own === leader ? 'leader' : 'follower';
  if (own === leader) {
    if (command === 'write') entries.set(key, value);
    return command === 'all' ? JSON.stringify(Object.fromEntries(entries)) : (entries.get(key) ?? '');
  }
  const asked = askLeader(line);
  if (command !== 'read' || whenAlone === 'wait') return asked;
  const fresh = await Promise.race([asked, delay(PATIENCE_MS, undefined)]);
  if (fresh !== undefined) entries.set(key, fresh);
  else if (whenAlone === 'close') for (const client of clients) client.destroy();
  return fresh ?? entries.get(key) ?? asked;
}

createServer({ allowHalfOpen: true }, (socket) => {
  clients.add(socket);
  socket.on('close', () => clients.delete(socket));
  let last: Promise<unknown> = Promise.resolve();
  createInterface({ input: socket })
    .on('line', (line) => {
      last = answer(line).then((text) => socket.write(`${text}\n`));
    })
    .on('close', () => last.then(() => socket.end()))
    .on('error', () => {});
  socket.on('error', () => {});
}).listen(addressOf(own));
