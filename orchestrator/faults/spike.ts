/** The fault `spike`. k6 has its times in its executors, so this only marks them, and sees that the load did rise. */
import { setTimeout as delay } from 'node:timers/promises';
import { grouped } from '../../basics/counted.ts';
import type { Effect, Fault } from './types.ts';

/** What k6 has done since its load began. */
export interface Pressure {
  readonly at: number;
  /** Those that have ended. */
  readonly iterations: number;
  /** Those that are in an iteration. */
  readonly users: number;
  readonly dropped: number;
}

/** The time between two questions to k6. */
const LOOK_MS = 300;
/** With so many of its iterations dropped, the spike was not the one that the scenario asks for. */
const DROPPED_MAX = 0.75;

export function spike(pressure: (() => Promise<Pressure | undefined>) | undefined): Fault {
  return {
    kind: 'spike',
    available: () => pressure !== undefined || 'only in scenarios',
    async inject({ note, struck }) {
      struck();
      const seen: Pressure[] = [];
      const over = new AbortController();
      const look = async () => {
        const answer = await pressure!();
        if (answer !== undefined) seen.push(answer);
      };
      const looking = (async () => {
        do await look();
        while (await delay(LOOK_MS, true, { signal: over.signal }).catch(() => false));
      })();
      return async () => {
        over.abort();
        await looking;
        await look();
        note(effectOf(seen));
      };
    },
  };
}

/** @param all in the order of time. The next k6 of a long load counts from 0 again. */
export function effectOf(all: readonly Pressure[]): Effect {
  const restart = all.findLastIndex(({ iterations }, place) => iterations < (all[place - 1]?.iterations ?? 0));
  const seen = all.slice(Math.max(0, restart));
  const [first, last] = [seen[0], seen.at(-1)];
  if (first === undefined || last === undefined || first === last) return { noEffect: 'k6 did not answer meanwhile' };
  const users = Math.max(...seen.map((each) => each.users));
  const started = Math.max(0, last.iterations + last.users - first.iterations - first.users);
  const dropped = last.dropped - first.dropped;
  const rate = Number(((1000 * started) / (last.at - first.at)).toPrecision(2));
  const effect = `k6 started ${grouped(rate)} iterations a second, with up to ${grouped(users)} users at a time`;
  if (dropped === 0) return { effect };
  const short = `${effect}, and dropped ${grouped(dropped)} since all its users were waiting`;
  const isCut = dropped > DROPPED_MAX * (started + dropped);
  return isCut ? { noEffect: `${short}: give the script more users, or make the spike smaller` } : { effect: short };
}
