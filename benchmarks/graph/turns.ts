/** The sides that `gameday bench graph` compares, their order, and the metrics that put them beside each other. */
import type { SystemManifest } from '../../api/system.ts';
import type { Metric } from '../../orchestrator/model/benchmark.ts';
import { alone, beside } from '../bench.ts';
import { type Peer, peerManifest } from './peers.ts';
import type { GraphPlan } from './plan.ts';

export type SideName = 'graph' | Peer;

export const TITLES: Readonly<Record<SideName, string>> = {
  graph: 'the graph',
  gun: 'plain gun',
  yjs: 'Yjs',
  'yjs-stored': 'Yjs that stores',
};

/** The peers, by the ending of the metrics that compare with them. */
const PEERS_BY_ENDING: Readonly<Record<string, readonly Peer[]>> = {
  _beside_stored: ['yjs-stored'],
  '': ['gun', 'yjs'],
};

/** The names of the metrics that compare a figure. */
export function metricNames(figure: string): string[] {
  return Object.keys(PEERS_BY_ENDING).map((ending) => figure + ending);
}

/** The graph, and the peers that the wanted metrics of these figures need. */
export function sidesFor({ context }: GraphPlan, figures: readonly string[]): readonly SideName[] {
  const isWanted = (ending: string) =>
    figures.some((figure) => context.settings.only?.includes(figure + ending) ?? true);
  return ['graph', ...Object.entries(PEERS_BY_ENDING).flatMap(([ending, peers]) => (isWanted(ending) ? peers : []))];
}

export function manifestOf({ manifest }: GraphPlan, side: SideName): SystemManifest {
  return side === 'graph' ? manifest : peerManifest(side);
}

/** Each side as often as there are pairs: forwards, backwards, and so on. */
export function* inTurns({ context, pairs }: GraphPlan, sides: readonly SideName[]): Generator<SideName> {
  for (let pair = 0; pair < pairs; pair++)
    for (const side of pair % 2 === 0 ? sides : sides.toReversed()) {
      context.signal.throwIfAborted();
      context.onProgress(`${TITLES[side]}, ${pair + 1} of ${pairs}`);
      yield side;
    }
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
