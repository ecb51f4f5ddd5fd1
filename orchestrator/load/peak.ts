/**
 * Finds a system's peak throughput. The rate of a steady load doubles until it overloads the system twice in a row, and
 * two bisection steps follow.
 */
import { parseTimedLine } from '../inputs/history/timings.ts';
import { GamedayError } from '../model/error.ts';
import { type PeakRecord, type PeakStep, speedRatio } from '../model/peak.ts';

/** A step is beyond the peak if less than this share of its operations succeeds. */
const SERVED_MIN = 0.95;
const DOUBLINGS_MAX = 8;
/** Two bisections leave a gap of 19 % between the rate that was served and the one that was not. */
const BISECTIONS = 2;
/** A fitted load keeps this share of its written rate in any case, so that a system that has become slow still fails. */
const RATE_SHARE_MIN = 0.25;

/**
 * Runs the search. Throws LOAD_FAILED if no step overloaded the system, or if it served none.
 * @param offer runs a steady load at the given operations per second
 */
export async function findPeak(firstRate: number, offer: (rate: number) => Promise<PeakStep>): Promise<PeakRecord> {
  const steps: PeakStep[] = [];
  let served = 0;
  let tooMuch = Number.POSITIVE_INFINITY;
  const step = async (rate: number) => {
    const made = await offer(rate);
    steps.push(made);
    if (made.succeeded >= SERVED_MIN * made.planned) served = rate;
    else tooMuch = rate;
  };
  for (let doublings = 0; tooMuch === Number.POSITIVE_INFINITY; doublings += 1) {
    if (doublings > DOUBLINGS_MAX) throw notFound(`the system served ${served} operations a second: raise \`rate\``);
    await step(firstRate * 2 ** doublings);
    if (tooMuch === Number.POSITIVE_INFINITY) continue;
    // Repeat the step: the first load at a new rate meets cold code and new connections, and a peak that is too low
    // would make the test too easy.
    tooMuch = Number.POSITIVE_INFINITY;
    await step(firstRate * 2 ** doublings);
  }
  for (let left = BISECTIONS; left > 0; left -= 1)
    await step(Math.ceil(served === 0 ? tooMuch / 2 : Math.sqrt(served * tooMuch)));
  if (!steps.some(({ failed, planned }) => failed > (1 - SERVED_MIN) * planned))
    throw notFound(
      `k6 could not offer ${tooMuch} operations a second, and the system served what it got: give k6 a core of its own with \`own_core\``,
    );
  if (served === 0) throw notFound(`the system did not even serve ${tooMuch} operations a second: lower \`rate\``);
  return summarize(steps);
}

/** Returns the successes a second in the second half of a step. In the first half, the clients connect. */
export async function settledRate(history: AsyncIterable<string>, stepSeconds: number): Promise<number | undefined> {
  let begin = Number.POSITIVE_INFINITY;
  const ends: number[] = [];
  for await (const line of history) {
    const timing = parseTimedLine(line);
    // Process 0 is setup().
    if (timing === undefined || timing.process === 0) continue;
    begin = Math.min(begin, timing.start);
    if (timing.outcome === 'ok') ends.push(timing.start + timing.ms!);
  }
  if (ends.length === 0) return undefined;
  const half = stepSeconds / 2;
  const seconds = ends.map((end) => (end - begin) / 1000);
  return seconds.filter((at) => at >= half && at < stepSeconds).length / half;
}

function summarize(steps: readonly PeakStep[]): PeakRecord {
  const speeds = steps.flatMap((step) => step.speed ?? []);
  const speed = speeds.length === 0 ? undefined : Math.round(speeds.reduce((sum, each) => sum + each) / speeds.length);
  const rates = steps.map((step) => step.succeeded / step.seconds / speedRatio(step.speed, speed));
  return { perSecond: Math.round(Math.max(...rates)), speed, steps };
}

function notFound(why: string): GamedayError {
  return new GamedayError('LOAD_FAILED', `no peak was found: ${why}`);
}

/** Lowers the written rate by the share of the step's rate that was not served. */
export function fittedRate(written: number, { ratePerSecond, succeeded, seconds }: PeakStep): number {
  const share = succeeded / seconds / ratePerSecond;
  if (share >= SERVED_MIN) return written;
  return Math.min(written, Number((written * Math.max(share, RATE_SHARE_MIN)).toPrecision(2)));
}
