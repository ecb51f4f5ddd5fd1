/**
 * A member of a store of three kinds: `server.ts KIND HOST PORT DIRECTORY [UPSTREAM]`. A controller and the primary refuse work until
 * they are set up. The primary listens only once its controller is, and a router passes everything on to the primary.
 */
import { appendFileSync, existsSync, readFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

const [kind, host, port, directory, upstream] = process.argv.slice(2) as [string, string, string, string, string?];
const setUps = join(directory, 'set-ups');
const entries = join(directory, 'entries');
appendFileSync(entries, '');

async function answer(path: string): Promise<string> {
  const [, what, key, value] = path.split('/');
  if (what === 'metrics') return `tiers_member{kind="${kind}"} 1\n`;
  if (kind === 'router') return ask(path);
  if (what === 'set-up') appendFileSync(setUps, 'set up\n');
  if (!existsSync(setUps)) throw new Error('not set up');
  if (what === 'write') appendFileSync(entries, `${JSON.stringify({ key, value })}\n`);
  return what === 'all' ? `[${readFileSync(entries, 'utf8').trim().replaceAll('\n', ',')}]` : 'true';
}

async function ask(path: string): Promise<string> {
  const response = await fetch(upstream + path);
  if (!response.ok) throw new Error(await response.text());
  return response.text();
}

while (kind === 'primary' && !(await ask('/ready').catch(() => false))) await delay(50);
createServer((request, response) => {
  answer(request.url!).then(
    (text) => response.end(text),
    (error: Error) => response.writeHead(503).end(error.message),
  );
}).listen(Number(port), host);
