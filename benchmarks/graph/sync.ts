/** How soon the other nodes have what one has written: steadily, and after a burst. */
import { messageOf } from '../../kit/errors.ts';
import type { SystemManifest } from '../../kit/system.ts';
import type { Metric } from '../../orchestrator/model/benchmark.ts';
import type { Findings } from '../bench.ts';
import { alone, beside, median } from '../bench.ts';
import { PEERS, type Peer, peerManifest } from './peers.ts';
import type { GraphPlan } from './plan.ts';
import { Side } from './side.ts';

export const SYNC_METRICS = ['sync_p50_seconds', 'sync_p99_seconds', 'burst_seconds'];

const PER_SECOND = 500;
const BURST = 10_000;
const CLIENTS = 64;
const NAMES: Readonly<Record<Peer, string>> = { gun: 'plain gun', yjs: 'Yjs' };

interface Figures {
  readonly p50: number;
  readonly p99: number;
  readonly burst: number;
}

async function measure(plan: GraphPlan, manifest: SystemManifest): Promise<Figures> {
  await using side = await Side.start(plan, manifest);
  const { writers } = side;
  await writers.atRate(PER_SECOND, plan.seconds, plan.context.signal);
  const steady = PER_SECOND * plan.seconds;
  await writers.untilEverywhere(steady);
  const latencies = await writers.latencies();
  const at = (share: number) => latencies[Math.min(latencies.length - 1, Math.floor(share * latencies.length))]!;
  const begin = performance.now();
  await writers.burst(BURST, CLIENTS);
  await writers.untilEverywhere(steady + BURST);
  return { p50: at(0.5), p99: at(0.99), burst: (performance.now() - begin) / 1000 };
}

export async function measureSync(plan: GraphPlan): Promise<Findings> {
  const { context, manifest, pairs } = plan;
  const own: Figures[] = [];
  const peers: Record<Peer, Figures[]> = { gun: [], yjs: [] };
  const notes: string[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    context.onProgress(`the graph, ${pair + 1} of ${pairs}`);
    own.push(await measure(plan, manifest));
    for (const peer of PEERS) {
      context.signal.throwIfAborted();
      context.onProgress(`${NAMES[peer]}, ${pair + 1} of ${pairs}`);
      try {
        peers[peer].push(await measure(plan, peerManifest(peer)));
      } catch (error) {
        context.signal.throwIfAborted();
        notes.push(`${NAMES[peer]} did not come to its end: ${messageOf(error)}`);
      }
    }
  }
  const compared = (name: string, figure: (side: Figures) => number): Metric[] => {
    const value = median(own.map(figure));
    const others = PEERS.filter((peer) => peers[peer].length > 0);
    if (others.length === 0) return [alone(name, value, 'seconds')];
    return others.map((peer) => beside(name, value, 'seconds', NAMES[peer], median(peers[peer].map(figure))));
  };
  return {
    metrics: [
      ...compared('sync_p50_seconds', ({ p50 }) => p50),
      ...compared('sync_p99_seconds', ({ p99 }) => p99),
      ...compared('burst_seconds', ({ burst }) => burst),
    ],
    notes: [
      ...notes,
      `sync: ${PER_SECOND} elements a second for ${plan.seconds} s over three nodes and their server, by HTTP, from the writing at one node to the effect at another by the wall clock, which has milliseconds; Gameday's graph stores each on disk first, the others store nothing`,
      `burst: ${BURST.toLocaleString('en')} more by ${CLIENTS} clients as fast as they are answered, until all nodes have them`,
    ],
  };
}
