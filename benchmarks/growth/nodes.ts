/** The made-up system: one server that answers for every node, each under a path of its own. */
import { once } from 'node:events';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import type { Size } from './sizes.ts';

/** The system does the same in each period: the first queue of every node is full for most of it. */
export const PERIOD_MS = 5000;
const FULL_MS = 3000;
/** A shard has so many counters and so many gauges, and one histogram. */
export const METRICS_OF_A_KIND = 7;
const BUCKETS = { '0.01': 80, '0.1': 95, '1': 100, '+Inf': 100 };
const SERIES_OF_A_SHARD = 2 * METRICS_OF_A_KIND + Object.keys(BUCKETS).length + 2;

export interface Nodes {
  readonly urls: readonly string[];
  close(): void;
}

export function startNodes({ nodes, series }: Size): Promise<Nodes> {
  const startedAt = Date.now();
  const shards = Array.from({ length: Math.ceil(series / SERIES_OF_A_SHARD) }, (_, shard) => shard);
  const page = (now: number) => shards.flatMap((shard) => linesOf(shard, now - startedAt)).join('');
  return serve(nodes, (_, path) => (path === '/metrics' ? page(Date.now()) : 'ok'));
}

export async function serve(nodes: number, answer: (node: number, path: string) => string | Promise<string>) {
  const server = createServer(async (request, response) => {
    const [, node, path = ''] = /^\/node-(\d+)(.*)/.exec(request.url!) ?? [];
    response.end(await answer(Number(node), path));
  });
  await once(server.listen(0, '127.0.0.1'), 'listening');
  const { port } = server.address() as AddressInfo;
  return {
    urls: Array.from({ length: nodes }, (_, node) => `http://127.0.0.1:${port}/node-${node}`),
    close: () => server.close().closeAllConnections(),
  };
}

function linesOf(shard: number, ageMs: number): string[] {
  const seconds = Math.floor(ageMs / 1000);
  const line = (name: string, value: number, more = '') => `shop_${name}{shard="${shard}"${more}} ${value}\n`;
  const isFull = shard === 0 && ageMs % PERIOD_MS < FULL_MS;
  const kinds = Array.from({ length: METRICS_OF_A_KIND }, (_, kind) => [
    line(`jobs_${kind}_total`, seconds * (10 + kind + (shard % 10))),
    line(`queue_${kind}_length`, isFull ? 100 : (seconds + shard) % 5),
  ]);
  return [
    ...kinds.flat(),
    ...Object.entries(BUCKETS).map(([le, count]) => line('job_seconds_bucket', seconds * count, `,le="${le}"`)),
    line('job_seconds_sum', seconds * 2),
    line('job_seconds_count', seconds * BUCKETS['+Inf']),
  ];
}
