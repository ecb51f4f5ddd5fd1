/** Draws the parameters of a fault, and its length. */
import type { Prng } from '../../../basics/prng.ts';
import { FAULTS, type FaultKind } from '../../model/fault_kinds.ts';
import type { Fault } from '../design.ts';
import type { FaultChoice } from '../space.ts';
import type { Times } from './observations.ts';
import type { Sampler, Weights } from './sampler.ts';

const PROBABILITIES = ['5%', '20%', '50%'];
/** The values to try for the parameters of faults. An undefined one is left out. */
const SETTINGS: Readonly<
  Partial<Record<FaultKind, Readonly<Record<string, readonly (string | number | undefined)[]>>>>
> = {
  partition: { direction: [undefined, undefined, undefined, undefined, 'in', 'out'] },
  latency: { delay: ['20ms', '100ms', '500ms'], jitter: [undefined, '20ms'] },
  stall: { probability: ['30%', '60%'] },
  bandwidth: { rate: ['2KB/s', '20KB/s', '200KB/s'] },
  slow_fsync: { delay: ['50ms', '200ms', '1s'] },
  clock_skew: { offset: ['-30s', '-1s', '1s', '30s'], rate: [undefined, 0.5, 2] },
  corrupt_file: { file: ['**/*'] },
};

/**
 * - `brief`: over before the others notice.
 * - `moment`: long enough to meet some writes, for a fault that only prepares the next.
 * - `short`: about as long as an election, so that the node returns during it or just after.
 * - `long`: the others go on without the node, and it has to catch up.
 */
type Length = 'brief' | 'moment' | 'short' | 'long';

/** A crash has its effect at once, and so has a fault that is timed to meet another. Any other needs time for it. */
const LENGTHS = {
  brief: [['brief', 1]],
  leading: [['moment', 1]],
  sudden: [
    ['brief', 6],
    ['short', 1],
    ['long', 1],
  ],
  lasting: [
    ['short', 1],
    ['long', 1],
  ],
} satisfies Record<string, Weights<Length>>;
export type Pace = keyof typeof LENGTHS;

export function drawSettings({ kind, variants }: FaultChoice, random: Prng): Fault['settings'] {
  const values = {
    ...(FAULTS[kind].needs?.includes('probability') && { probability: PROBABILITIES }),
    ...(variants.length > 0 && { as: variants }),
    ...SETTINGS[kind],
  };
  const drawn = Object.entries(values).map(([name, each]) => [name, random.pick(each)] as const);
  return Object.fromEntries(drawn.filter(([, value]) => value !== undefined));
}

/** @param pool names the faults among which each length gets its turn */
export function drawLength(
  kind: FaultKind,
  pace: Pace,
  pool: string,
  { electionMs }: Times,
  sampler: Sampler,
  random: Prng,
): number {
  const { needsNoHeal, restartsNode } = FAULTS[kind];
  if (needsNoHeal) return 0;
  // A stall needs many pieces of time, or chance may hold none of them back.
  if (kind === 'stall') return between(random, 2000, 3000);
  const length = sampler.draw<Length>(
    `length of ${pace} ${pool}`,
    LENGTHS[restartsNode && pace !== 'brief' ? 'sudden' : pace],
  );
  if (length === 'brief') return briefMs(kind, random);
  if (length === 'moment') return between(random, 600, 1500);
  if (length === 'short') return between(random, electionMs, electionMs * 1.5 + 700);
  return between(random, electionMs * 1.5 + 1000, electionMs * 1.5 + 3000);
}

/** Draws a length that is over before the other nodes notice. A node that has crashed needs further time to start. */
export function briefMs(kind: FaultKind, random: Prng): number {
  return FAULTS[kind].restartsNode ? between(random, 50, 200) : between(random, 200, 500);
}

/** Draws a time in milliseconds, rounded to ten. */
export function between(random: Prng, leastMs: number, mostMs: number): number {
  return Math.round((leastMs + random.float() * (mostMs - leastMs)) / 10) * 10;
}
