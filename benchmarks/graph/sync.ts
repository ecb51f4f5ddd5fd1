/** How soon the other nodes have what one has written, at a steady rate. */
import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import type { SystemManifest } from '../../api/system.ts';
import { MODULE_ENDING } from '../../basics/installation.ts';
import { messageOf } from '../../basics/message_of.ts';
import { type Findings, quantile } from '../bench.ts';
import { startedWith } from '../cluster.ts';
import type { Plan } from '../plan.ts';
import { latenciesIn } from './arrivals.ts';
import { NODES, type Side, startSide } from './side.ts';
import { compared, manifestOf, metricNames, type SideName, sidesFor, TITLES, takeTurns } from './turns.ts';

/** The share of all times that is below each figure. */
const SHARES = { sync_p50_seconds: 0.5, sync_p99_seconds: 0.99 } as const;
export const SYNC_METRICS = Object.keys(SHARES).flatMap(metricNames);

const PER_SECOND = 500;
/** Elements before anything is timed, for each second of a turn, so that V8 has compiled the code. With few clients each takes the way of a single one. */
const WARM_UP = { elementsPerSecond: 2500, clients: 3 } as const;
/** Each turn begins with this much load that is not timed. */
const LEAD_SECONDS = 0.5;

export async function measureSync(plan: Plan): Promise<Findings> {
  const sides = sidesFor(plan, Object.keys(SHARES));
  const notes: string[] = [];
  const leaveOut = (side: SideName, error: unknown) => {
    if (side === 'graph' || plan.context.signal.aborted) throw error;
    notes.push(`${TITLES[side]} did not finish: ${messageOf(error)}`);
  };
  // Plain GUN goes on working after its load, which would fall into the turns of others.
  const groups = [sides.filter((side) => side !== 'gun'), sides.filter((side) => side === 'gun')];
  const latencies = new Map<SideName, readonly number[]>();
  for (const group of groups) {
    for (const [side, sent] of await load(plan, group, leaveOut))
      latencies.set(side, latenciesIn(arrivalsOf(plan, side), sent, NODES));
  }
  const at = (share: number) => new Map([...latencies].map(([side, all]) => [side, quantile(all, share)]));
  return {
    metrics: Object.entries(SHARES).flatMap(([figure, share]) => compared(figure, at(share))),
    notes: [...notes, ...[...latencies].map(([side, all]) => distribution(side, all)), ...method(plan)],
  };
}

/**
 * All sides run from the beginning to the end, and one at a time has load.
 * @returns of each side that came to its end: when the timed elements were sent, by their numbers
 */
async function load(
  plan: Plan,
  names: readonly SideName[],
  leaveOut: (side: SideName, error: unknown) => void,
): Promise<Map<SideName, Map<number, number>>> {
  const sides = new Map<SideName, Side>();
  const sent = new Map(names.map((name) => [name, new Map<number, number>()]));
  const failed = (name: SideName) => (error: unknown) => {
    leaveOut(name, error);
    sent.delete(name);
  };
  const warmUp = async (name: SideName) => {
    plan.context.onProgress(`${TITLES[name]}, warming up`);
    const side = await startSide(plan, withStopwatches(manifestOf(plan, name), arrivalsOf(plan, name)));
    sides.set(name, side);
    await side.writers.burst(WARM_UP.elementsPerSecond * plan.seconds, WARM_UP.clients);
    await side.writers.untilEverywhere();
  };
  try {
    for (const name of names) await warmUp(name).catch(failed(name));
    await takeTurns(plan, names, async (name) => {
      if (sent.has(name)) await takeTurn(plan, sides.get(name)!, sent.get(name)!).catch(failed(name));
    });
  } finally {
    await Promise.all([...sides.values()].map((side) => side[Symbol.asyncDispose]()));
  }
  return sent;
}

async function takeTurn({ context, seconds }: Plan, { writers }: Side, sent: Map<number, number>): Promise<void> {
  await writers.atRate(PER_SECOND, LEAD_SECONDS, context.signal);
  for (const [number, time] of await writers.atRate(PER_SECOND, seconds, context.signal)) sent.set(number, time);
  await writers.untilEverywhere();
}

function arrivalsOf({ context }: Plan, side: SideName): string {
  return join(context.directory, `arrivals-${side}`);
}

/** Returns the same system, with a stopwatch in each node that writes into this new directory. */
function withStopwatches(manifest: SystemManifest, directory: string): SystemManifest {
  mkdirSync(directory, { recursive: true });
  const stopwatch = new URL(`./stopwatch${MODULE_ENDING}?${encodeURIComponent(directory)}`, import.meta.url);
  return startedWith(manifest, [`--import=${stopwatch}`]);
}

function distribution(side: SideName, latencies: readonly number[]): string {
  const figures = [50, 90, 95, 99, 99.9, 100].map(
    (percent) => `p${percent} ${(quantile(latencies, percent / 100) * 1000).toFixed(2)}`,
  );
  return `sync of ${TITLES[side]}, in ms: ${figures.join(', ')}`;
}

function method({ pairs, seconds }: Plan): string[] {
  const warmUp = (WARM_UP.elementsPerSecond * seconds).toLocaleString('en');
  return [
    `sync: ${PER_SECOND} elements a second over three nodes and their server, from a client's HTTP request to one node until another shows the element, on the machine's monotonic clock`,
    `turns: each side is warmed with ${warmUp} elements; then they take ${pairs} turns of ${seconds} s each, plain gun after the others; the quantiles are of all turns together`,
    `disks: a node of the graph syncs a change to its disk before it answers or sends it, and the other two store it, too, as do those of ${TITLES.bare}; the server of ${TITLES['yjs-stored']} appends it to one log and calls fdatasync before it sends it on, and its nodes answer at once; plain gun and Yjs sync nothing`,
  ];
}
