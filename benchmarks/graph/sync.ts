/** How soon the other nodes have what one has written: steadily, and after a burst. */
import { mkdtempSync } from 'node:fs';
import { join } from 'node:path';
import { messageOf } from '../../kit/errors.ts';
import type { SystemManifest } from '../../kit/system.ts';
import type { Metric } from '../../orchestrator/model/benchmark.ts';
import type { Findings } from '../bench.ts';
import { alone, beside, median } from '../bench.ts';
import { latenciesIn, withStopwatches } from './arrivals.ts';
import { type Peer, peerManifest } from './peers.ts';
import type { GraphPlan } from './plan.ts';
import { Side } from './side.ts';

const FIGURES = ['sync_p50_seconds', 'sync_p99_seconds', 'burst_seconds'] as const;
type Figure = (typeof FIGURES)[number];
type Figures = Readonly<Partial<Record<Figure, number>>>;

/** The peers, by the ending of the metrics that compare with them. */
const COMPARISONS: readonly { readonly ending: string; readonly peers: readonly Peer[] }[] = [
  { ending: '_beside_stored', peers: ['yjs-stored'] },
  { ending: '', peers: ['gun', 'yjs'] },
];
const NAMES = { graph: 'the graph', gun: 'plain gun', yjs: 'Yjs', 'yjs-stored': 'Yjs that stores' } as const;

export const SYNC_METRICS = COMPARISONS.flatMap(({ ending }) => FIGURES.map((figure) => figure + ending));

const PER_SECOND = 500;
/** Before anything is timed: elements as fast as they are answered, so that the code is compiled, and then seconds at the rate. */
const WARM_UP = { elements: 10_000, clients: 3, seconds: 2 } as const;
const BURST = 10_000;
const CLIENTS = 64;

/** One turn of one side, on new nodes. */
export async function measure(plan: GraphPlan, manifest: SystemManifest, withBurst: boolean): Promise<Figures> {
  const { directory, signal } = plan.context;
  const arrivals = mkdtempSync(join(directory, 'arrivals-'));
  const load = async () => {
    await using side = await Side.start(plan, withStopwatches(manifest, arrivals));
    const { writers } = side;
    await writers.burst(WARM_UP.elements, WARM_UP.clients);
    await writers.untilEverywhere();
    await writers.atRate(PER_SECOND, WARM_UP.seconds, signal);
    const sent = await writers.atRate(PER_SECOND, plan.seconds, signal);
    await writers.untilEverywhere();
    const nodes = side.cluster.nodes.length;
    if (!withBurst) return { sent, nodes };
    const begin = performance.now();
    await writers.burst(BURST, CLIENTS);
    await writers.untilEverywhere();
    return { sent, nodes, burst: (performance.now() - begin) / 1000 };
  };
  const { sent, nodes, burst } = await load();
  const latencies = latenciesIn(arrivals, sent, nodes);
  const at = (share: number) => latencies[Math.floor(share * latencies.length)]!;
  return { sync_p50_seconds: at(0.5), sync_p99_seconds: at(0.99), burst_seconds: burst };
}

export async function measureSync(plan: GraphPlan): Promise<Findings> {
  const { context, manifest, pairs } = plan;
  const wanted = COMPARISONS.flatMap(({ ending, peers }) =>
    FIGURES.map((figure) => ({ name: figure + ending, figure, peers })),
  ).filter(({ name }) => context.settings.only?.includes(name) ?? true);
  const withBurst = wanted.some(({ figure }) => figure === 'burst_seconds');
  const sides = ['graph' as const, ...new Set(wanted.flatMap(({ peers }) => peers))];
  const turns = new Map(sides.map((side) => [side, [] as Figures[]]));
  const notes: string[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    for (const side of pair % 2 === 0 ? sides : sides.toReversed()) {
      context.signal.throwIfAborted();
      context.onProgress(`${NAMES[side]}, ${pair + 1} of ${pairs}`);
      try {
        turns.get(side)!.push(await measure(plan, side === 'graph' ? manifest : peerManifest(side), withBurst));
      } catch (error) {
        if (side === 'graph' || context.signal.aborted) throw error;
        notes.push(`${NAMES[side]} did not come to its end: ${messageOf(error)}`);
      }
    }
  }
  const valuesOf = (side: keyof typeof NAMES, figure: Figure) => turns.get(side)!.map((turn) => turn[figure]!);
  const metrics = wanted.flatMap(({ name, figure, peers }): Metric[] => {
    const value = median(valuesOf('graph', figure));
    const others = peers.filter((peer) => turns.get(peer)!.length > 0);
    if (others.length === 0) return [alone(name, value, 'seconds')];
    return others.map((peer) => beside(name, value, 'seconds', NAMES[peer], median(valuesOf(peer, figure))));
  });
  const tails = sides.map((side) => {
    const milliseconds = valuesOf(side, 'sync_p99_seconds').map((seconds) => (seconds * 1000).toFixed(2));
    return `${NAMES[side]} ${milliseconds.join(', ')}`;
  });
  return { metrics, notes: [...notes, `p99 of each turn, in ms: ${tails.join('; ')}`, ...method(plan)] };
}

function method({ seconds }: GraphPlan): string[] {
  return [
    `sync: ${PER_SECOND} elements a second for ${seconds} s over three nodes and their server, from a client's HTTP request to one node until another shows the element, on the machine's monotonic clock`,
    `turns: the sides alternate, each time on new nodes that are warmed with ${WARM_UP.elements.toLocaleString('en')} elements and ${WARM_UP.seconds} s at the rate`,
    'disks: a node of the graph syncs a change to its disk before it answers or sends it, and the other two store it, too; the server of "Yjs that stores" appends it to one log and calls fdatasync before it sends it on, and its nodes answer at once; plain gun and Yjs sync nothing',
    `burst: ${BURST.toLocaleString('en')} more by ${CLIENTS} clients as fast as they are answered, until all nodes have them`,
  ];
}
