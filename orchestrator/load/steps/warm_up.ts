/** The first step. It warms the service up gently, and measures how long the script's iterations take and how they end. */
import type { ScriptPart } from '../../model/scenario.ts';
import { totalOf } from '../../programs/k6/summary.ts';
import { between, type Totals } from '../../programs/k6/totals.ts';
import type { LoadContext } from '../context.ts';
import type { StepRunner } from './runner.ts';

export interface Usual extends Pick<Totals, 'counted'> {
  readonly meanSeconds: number;
  /** The requests of an iteration, roughly. */
  readonly perIteration: number;
  /** How long a new load takes until its requests come at their full rate. */
  readonly leadSeconds: number;
  /** Set if requests fail although all checks pass, as they do in a script that provokes errors. */
  readonly provokesErrors: boolean;
  readonly failsChecks: boolean;
}

const SECONDS = { least: 5, most: 60 };
/** Each of the script's scenarios gets one user, which starts no more iterations than this allows. */
const PACE = '250ms';
/** The first requests of a load open its connections. */
const LEAD_SECONDS = { least: 0.5, most: 30 };

const metricOf = (place: number) => `iteration_duration{gameday_part:${place}}`;

/** Writes the length of the script's iterations into the record's scenario. Throws LOAD_FAILED. */
export async function warmUp({ journal }: LoadContext, runner: StepRunner, rate: number): Promise<Usual> {
  const { scenario } = journal.record;
  const { own } = scenario.load;
  const parts = own?.parts ?? [];
  const isEnough = (all: readonly Totals[]) =>
    all.length > 0 && all.at(-1)!.at - all[0]!.at >= 1000 * SECONDS.least && all.at(-1)!.iterations >= parts.length;
  const seconds = own === undefined ? SECONDS.least + 1 : SECONDS.most;
  const { readings, summary } = await runner.offer({ rate, seconds, isEnough, ...(own && oneUserEach(parts)) });
  const whole = between(readings[0]!, readings.at(-1)!);
  const late = between(readings[Math.floor(readings.length / 2)]!, readings.at(-1)!);
  // An iteration that has not ended takes at least as long as the warm-up.
  const timed = parts.map((part, place) => ({
    ...part,
    iterationSeconds: totalOf(summary, metricOf(place), 'med') / 1000 || whole.seconds,
  }));
  if (own) journal.update({ scenario: { ...scenario, load: { ...scenario.load, own: { ...own, parts: timed } } } });
  const meanSeconds = late.meanSeconds ?? whole.meanSeconds ?? whole.seconds;
  const perIteration = Math.max(1, whole.started / (whole.iterations + parts.length) || 1);
  const lastRequestSeconds = Math.max(
    meanSeconds,
    ...timed.map((part) => (perIteration > 1.3 ? part.iterationSeconds : 0)),
  );
  const failsChecks = totalOf(summary, 'checks', 'fails') > 0;
  return {
    counted: readings.at(-1)!.counted,
    meanSeconds,
    perIteration,
    leadSeconds: Math.min(LEAD_SECONDS.most, LEAD_SECONDS.least + lastRequestSeconds),
    provokesErrors: late.failed > 0 && !failsChecks && totalOf(summary, 'checks', 'passes') > 0,
    failsChecks,
  };
}

function oneUserEach(parts: readonly ScriptPart[]) {
  const executors = parts.map(({ name, settings }, place) => {
    const tags = { ...(settings as { tags?: object }).tags, gameday_part: String(place) };
    return [name, { ...settings, tags, executor: 'constant-vus', vus: 1, duration: `${SECONDS.most}s` }];
  });
  // k6 keeps a metric by its tags only where a threshold asks for it.
  const thresholds = Object.fromEntries(parts.map((_, place) => [metricOf(place), ['med>=0']]));
  return { scenarios: Object.fromEntries(executors), options: { thresholds, minIterationDuration: PACE } };
}
