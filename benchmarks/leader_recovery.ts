/**
 * How long the clients of the key-value store cannot write after its leader was killed: SIGKILL to the first acknowledged write that
 * began after it, through any surviving node. Real processes on real disks, and every kill strikes a whole cluster.
 */
import { randomUUID } from 'node:crypto';
import { setTimeout as delay } from 'node:timers/promises';
import { PROJECT_ROOT } from '../basics/installation.ts';
import { withTimeLimit } from '../basics/time_limit.ts';
import { Systems } from '../orchestrator/inputs/manifest/systems.ts';
import type { BenchContext } from '../orchestrator/model/benchmark.ts';
import { median } from './bench.ts';
import { createRegistry, type RunningCluster, startCluster } from './cluster.ts';
import { rolesOf, waitFor } from './kv/recovery.ts';

const SERVED_TIMEOUT_MS = 30_000;
const RETRY_MS = 5;

/** @returns the median and the longest recovery, in seconds */
export async function measureLeaderRecovery(context: BenchContext, kills: number) {
  const manifest = await (await Systems.project(PROJECT_ROOT)).manifest('kv');
  await using running = await startCluster(context, { registry: createRegistry(context), manifest, count: 3 });
  const seconds: number[] = [];
  for (let kill = 1; kill <= kills; kill += 1) {
    seconds.push(await killLeader(running, context.signal));
    context.onProgress(`leader killed ${kill} of ${kills} times, last recovery ${seconds.at(-1)!.toFixed(2)} s`);
  }
  return { p50: median(seconds), max: Math.max(...seconds) };
}

/** Kills the leader, measures, and brings the cluster back to strength. Resolves with seconds. */
async function killLeader(running: RunningCluster, signal: AbortSignal): Promise<number> {
  const { cluster } = running;
  const { leader } = await rolesOf(running, signal);
  const survivors = cluster.nodes.filter((node) => node !== leader);
  await leader.kill();
  const killedAt = performance.now();
  const served = new AbortController();
  const stop = withTimeLimit(AbortSignal.any([signal, served.signal]), SERVED_TIMEOUT_MS);
  try {
    await Promise.any(survivors.map((node) => writeUntilAcknowledged(node.url, stop)));
  } catch {
    signal.throwIfAborted();
    throw new Error(`no write was acknowledged within ${SERVED_TIMEOUT_MS / 1000} s after the leader was killed`);
  } finally {
    served.abort();
  }
  const seconds = (performance.now() - killedAt) / 1000;
  await leader.start();
  await waitFor('the return of all nodes', signal, async () => (await cluster.readyCount()) === cluster.nodes.length);
  return seconds;
}

async function writeUntilAcknowledged(url: string, stop: AbortSignal): Promise<void> {
  const body = JSON.stringify({ key: 'recovery', value: randomUUID() });
  for (;;) {
    const headers = { 'Content-Type': 'application/json', 'Idempotency-Key': randomUUID(), 'Request-Timeout': '5' };
    const answer = await fetch(`${url}/api/kv`, { method: 'POST', headers, body, signal: stop }).catch(() => undefined);
    await answer?.body?.cancel();
    if (answer?.status === 201) return;
    stop.throwIfAborted();
    await delay(RETRY_MS);
  }
}
