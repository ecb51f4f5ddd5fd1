/** When elements arrive at the nodes. All sides are timed by `stopwatch.ts`, on the clock that times the clients. */
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

/** The diagnostics channel on which a node of the graph names each change that it shows. The peers' nodes do the same. */
export const CHANGES_CHANNEL = 'gameday:graph:change';

export interface ShownChange {
  readonly id: string;
  readonly isOwn: boolean;
}

/** The machine's monotonic clock, which all processes share. */
export function machineSeconds(): number {
  return Number(process.hrtime.bigint()) / 1e9;
}

/** The number with which the id of an element ends. */
export function numberOf(id: string): number {
  return Number(id.slice(id.lastIndexOf('-') + 1));
}

/**
 * The seconds that elements took to each of the other nodes, ascending. The nodes must have ended.
 * @param sent when each element was sent, by its number; others are left out
 * @throws unless each of them arrived once at all nodes but its own
 */
export function latenciesIn(directory: string, sent: ReadonlyMap<number, number>, nodes: number): readonly number[] {
  const latencies: number[] = [];
  for (const file of readdirSync(directory)) {
    const arrivals = JSON.parse(readFileSync(join(directory, file), 'utf8')) as readonly number[];
    for (let place = 0; place < arrivals.length; place += 2) {
      const begin = sent.get(arrivals[place]!);
      if (begin !== undefined) latencies.push(arrivals[place + 1]! - begin);
    }
  }
  const expected = sent.size * (nodes - 1);
  if (latencies.length !== expected) throw new Error(`${latencies.length} arrivals were timed: requires ${expected}`);
  return latencies.sort((a, b) => a - b);
}
