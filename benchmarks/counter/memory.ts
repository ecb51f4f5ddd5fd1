/** Benchmarks that need no server: the counter core compared with the crate `crdts`. */
import { execFile } from 'node:child_process';
import { promisify } from 'node:util';
import type { Metric } from '../../orchestrator/model/benchmark.ts';
import { alone, beside, type Findings, median } from '../bench.ts';
import { buildCargoProject } from '../build.ts';
import { incrementsPerSecond, mergesPerSecond, serialise, syncSeconds } from './in_process/core.ts';
import type { CounterPlan } from './plan.ts';

const ACTORS = [10, 1_000, 100_000];
const SERIALISED = ACTORS.flatMap((actors) => [`serialise_${actors}_actors_seconds`, `state_${actors}_actors_bytes`]);
export const MEMORY_METRICS = [
  ...['local_increments_per_second', 'merges_per_second', 'in_process_sync_seconds'],
  ...SERIALISED,
];

const CRATE = 'crdts 7.3.2';
/** AEGIS Node's published measurement: three nodes agree within 252 µs. */
const PUBLISHED_SYNC_SECONDS = 252.358e-6;

interface Peer {
  readonly increments: number;
  readonly merges: number;
}

export async function measureMemory({ context, pairs, wants }: CounterPlan): Promise<Findings> {
  const { onProgress, signal } = context;
  onProgress('the core in memory');
  const binary = await buildCargoProject('crdts', 'crdts-peer');
  const own: Peer[] = [];
  const peers: Peer[] = [];
  for (let pair = 0; pair < pairs; pair++) {
    signal.throwIfAborted();
    own.push({ increments: incrementsPerSecond(), merges: mergesPerSecond() });
    if (binary === null) continue;
    const { stdout } = await promisify(execFile)(binary, { signal });
    peers.push(JSON.parse(stdout) as Peer);
  }
  const compared = (name: string, figure: (side: Peer) => number, unit: string): Metric => {
    const value = median(own.map(figure));
    return peers.length === 0 ? alone(name, value, unit) : beside(name, value, unit, CRATE, median(peers.map(figure)));
  };
  const metrics = [
    compared('local_increments_per_second', ({ increments }) => increments, 'increments/s'),
    compared('merges_per_second', ({ merges }) => merges, 'merges/s'),
    beside('in_process_sync_seconds', syncSeconds(), 'seconds', 'reference', PUBLISHED_SYNC_SECONDS),
  ];
  if (SERIALISED.some(wants)) {
    for (const actors of ACTORS) {
      const { seconds, bytes } = serialise(actors);
      metrics.push(alone(`serialise_${actors}_actors_seconds`, seconds, 'seconds'));
      metrics.push(alone(`state_${actors}_actors_bytes`, bytes, 'bytes'));
    }
  }
  const missing =
    binary === null ? ['the crdts crate was not measured: it is built with Cargo, and Cargo is not on the PATH'] : [];
  return {
    metrics,
    notes: [
      ...missing,
      'in the crate, actors are strings and states are trees; merges: a state of 1,000 actors into a fresh copy of another one, without the time for the copy; in_process_sync: 600 increments at three replicas and the exchange of what each is missing; serialise: write and read back',
    ],
  };
}
