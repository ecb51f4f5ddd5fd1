import { once } from 'node:events';
import { createServer } from 'node:net';

/**
 * The range lies below the ephemeral ports of Linux (from 32768) and macOS (from 49152), and below the orchestrator's (from
 * 20000). It starts above 10080, which `fetch` refuses to call (Fetch standard, "bad port").
 */
const FIRST = 10_100;
const LAST = 18_999;
/**
 * Each of Jest's workers takes every eighth port, because a port that another worker has chosen looks free until it listens.
 * Eight divides the 1000 between a port and its peer port, so the workers' peer ports differ too.
 */
const WORKERS = 8;
const WORKER = Number(process.env.JEST_WORKER_ID ?? 0) % WORKERS;

/**
 * Returns free ports in ascending order, each with a free peer port (+ 1000). They are not ephemeral, so no outgoing
 * connection takes one while its node is down.
 */
export async function freePorts(count: number): Promise<number[]> {
  const ports = new Set<number>();
  while (ports.size < count) {
    const port = FIRST + WORKERS * Math.floor((Math.random() * (LAST - FIRST)) / WORKERS) + WORKER;
    const taken = ports.has(port) || ports.has(port - 1000) || ports.has(port + 1000);
    if (!taken && (await isFree(port)) && (await isFree(port + 1000))) ports.add(port);
  }
  return [...ports].sort((a, b) => a - b);
}

async function isFree(port: number): Promise<boolean> {
  const server = createServer();
  const listening = once(server, 'listening').then(
    () => true,
    () => false,
  );
  server.listen(port, '127.0.0.1');
  if (!(await listening)) return false;
  server.close();
  await once(server, 'close');
  return true;
}
