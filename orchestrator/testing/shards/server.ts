/**
 * A node of a store with shards, for tests. It holds lists by key: a value is the last element, and a log is all of them.
 * Arguments: host, port, data directory, defect, and as JSON its shards, each with its leader's URL or null where it leads.
 */
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';

type Lists = Record<string, string[]>;

const [host, port, directory, defect, given] = process.argv.slice(2) as [string, string, string, string, string];
const leaders = JSON.parse(given) as Record<string, string | null>;
const file = join(directory, 'shards.json');
const stored = (existsSync(file) && defect !== 'forgets' ? JSON.parse(readFileSync(file, 'utf8')) : {}) as Record<
  string,
  Lists
>;
const shards = Object.fromEntries(Object.keys(leaders).map((shard) => [shard, stored[shard] ?? {}]));

function change<T>(shard: string, key: string, work: (list: string[]) => T): T {
  if (leaders[shard] !== null) throw new Error(`this node does not lead shard ${shard}`);
  const list = shards[shard]![key] ?? [];
  shards[shard]![key] = list;
  const answer = work(list);
  writeFileSync(`${file}.new`, JSON.stringify(shards));
  renameSync(`${file}.new`, file);
  return answer;
}

function answer([action, shard = '', key = '', value = '']: string[]): unknown {
  if (action === 'add') return change(shard, key, (list) => list.push(value));
  if (action === 'take') return change(shard, key, (list) => list.shift() ?? null);
  if (action === 'list') return shards[shard]?.[key] ?? [];
  if (action === 'copy') return shards[shard];
  return action === 'all' ? Object.assign({}, ...Object.values(shards)) : null;
}

createServer(({ url = '' }, response) => {
  try {
    response.end(JSON.stringify(answer(url.split('/').slice(1))));
  } catch (error) {
    response.writeHead(421).end(String(error));
  }
}).listen(Number(port), host);

async function follow(shard: string, leader: string): Promise<void> {
  while (defect !== `stuck-${shard}` || Object.keys(shards[shard]!).length < 10) {
    const copy = await fetch(`${leader}/copy/${shard}`, { signal: AbortSignal.timeout(1000) })
      .then((response) => response.json())
      .catch(() => undefined);
    shards[shard] = (copy as Lists | undefined) ?? shards[shard]!;
    await delay(100);
  }
}

for (const [shard, leader] of Object.entries(leaders)) if (leader !== null) void follow(shard, leader);
