/** Finds the most operations a second that a system serves: steady loads that double until one is too much twice, then two in between. */
import { GamedayError } from '../../model/error.ts';
import { type PeakRecord, type PeakStep, speedRatio } from '../../model/peak.ts';

/** A step of which less is served is beyond the peak. */
const SERVED_MIN = 0.95;
const DOUBLINGS_MAX = 8;
/** They leave a gap of 19 % between the rate that was served and the one that was not. */
const BISECTIONS = 2;

/**
 * @param offer makes a steady load of so many operations a second
 * @throws LOAD_FAILED if no step was too much for the system, or it served nothing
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
    // The first load beyond all earlier ones meets cold code and new connections. A peak that is too low would make the test easy.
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
  return peakOf(steps);
}

function peakOf(steps: readonly PeakStep[]): PeakRecord {
  const speeds = steps.flatMap((step) => step.speed ?? []);
  const speed = speeds.length === 0 ? undefined : Math.round(speeds.reduce((sum, each) => sum + each) / speeds.length);
  const rates = steps.map((step) => step.succeeded / step.seconds / speedRatio(step.speed, speed));
  return { perSecond: Math.round(Math.max(...rates)), speed, steps };
}

function notFound(why: string): GamedayError {
  return new GamedayError('LOAD_FAILED', `no peak was found: ${why}`);
}
