/** The sides that `gameday bench graph` compares, their order, and the metrics that put them beside each other. */
import type { SystemManifest } from '../../api/system.ts';
import type { Metric } from '../../orchestrator/model/benchmark.ts';
import { alone, beside, inTurns } from '../bench.ts';
import type { Plan } from '../plan.ts';
import { type Peer, peerManifest } from './peers.ts';

export type SideName = 'graph' | Peer;

export const TITLES: Readonly<Record<SideName, string>> = {
  graph: 'the graph',
  gun: 'plain gun',
  yjs: 'Yjs',
  'yjs-stored': 'Yjs that stores',
  bare: 'a bare program',
};

/** The peers, by the ending of the metrics that compare with them. */
const PEERS_BY_ENDING: Readonly<Record<string, readonly Peer[]>> = {
  _beside_stored: ['yjs-stored'],
  _beside_bare: ['bare'],
  '': ['gun', 'yjs'],
};

/** The names of the metrics that compare a figure. */
export function metricNames(figure: string): string[] {
  return Object.keys(PEERS_BY_ENDING).map((ending) => figure + ending);
}

/** The graph, and the peers that the wanted metrics of these figures need. */
export function sidesFor({ wants }: Plan, figures: readonly string[]): readonly SideName[] {
  const isWanted = (ending: string) => figures.some((figure) => wants(figure + ending));
  return ['graph', ...Object.entries(PEERS_BY_ENDING).flatMap(([ending, peers]) => (isWanted(ending) ? peers : []))];
}

export function manifestOf({ manifest }: Plan, side: SideName): SystemManifest {
  return side === 'graph' ? manifest : peerManifest(side);
}

/** Gives each side as many turns as there are pairs. */
export function takeTurns(
  { context, pairs }: Plan,
  sides: readonly SideName[],
  take: (side: SideName) => Promise<void>,
) {
  return inTurns(sides, pairs, (side, pair) => {
    context.signal.throwIfAborted();
    context.onProgress(`${TITLES[side]}, ${pair + 1} of ${pairs}`);
    return take(side);
  });
}

/** @param seconds the figure of each side that came to its end */
export function compared(figure: string, seconds: ReadonlyMap<SideName, number>): Metric[] {
  const value = seconds.get('graph')!;
  return Object.entries(PEERS_BY_ENDING).flatMap(([ending, peers]) => {
    const measured = peers.filter((peer) => seconds.has(peer));
    if (measured.length === 0) return [alone(figure + ending, value, 'seconds')];
    return measured.map((peer) => beside(figure + ending, value, 'seconds', TITLES[peer], seconds.get(peer)!));
  });
}
