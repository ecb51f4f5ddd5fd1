/** `gameday bench growth`: what `run`, the judge and `report` cost at ten times the usual size. About five minutes. */
import { join } from 'node:path';
import type { Bench, Metric } from '../orchestrator/model/benchmark.ts';
import { alone, beside } from './bench.ts';
import type { Cost } from './growth/cost.ts';
import { type Measurement, measure, measureTeam, STEPS } from './growth/measure.ts';
import { DIRECTIONS, type Direction, FACTOR, grown, LENGTHENING, type Size, USUAL } from './growth/sizes.ts';
import { usageIsKnown } from './kv/process_usage.ts';
import { isMet, type Target, verdictsOf } from './targets.ts';

const PEER = 'the usual size';
const TEAM = 'team';
const TEAM_RULES = [125, 250, 500];

export const growth: Bench = {
  name: 'growth',
  summary:
    'time and memory of run, judge and report with ten times the nodes, series, rules or length, and for a large team',
  selectable: [...DIRECTIONS, TEAM],
  async run(context) {
    if (!usageIsKnown) return { bench: 'growth', metrics: [], notes: ["it needs Linux's /proc"] };
    const { only, seconds = USUAL.length } = context.settings;
    const usualSize = { ...USUAL, length: seconds };
    const notes = [describe(usualSize)];
    const measured = async (name: string, size: Size) => {
      context.onProgress(name);
      const measurement = await measure(size, join(context.directory, name), context);
      notes.push(`${name}: ${measurement.outcome}`);
      return measurement;
    };
    const usual = await measured('usual', usualSize);
    const metrics: Metric[] = [];
    for (const direction of DIRECTIONS.filter((each) => only?.includes(each) ?? true))
      metrics.push(...metricsOf(direction, await measured(direction, grown(usualSize, direction)), usual));
    notes.push(...verdicts(metrics));
    if (only?.includes(TEAM) ?? true) {
      context.onProgress(TEAM);
      const { costs, outcome } = await measureTeam(TEAM_RULES, join(context.directory, TEAM), context);
      notes.push(`${TEAM}: ${outcome}`);
      for (const [step, cost] of costs)
        for (const [figure, value] of Object.entries(cost))
          metrics.push(alone(`${TEAM}_${step}_${figure}`, value, unitOf(figure)));
    }
    return { bench: 'growth', metrics, notes };
  },
};

function describe({ nodes, series, rules, length }: Size): string {
  const load = `${length} s of load, repeated to ${length * LENGTHENING} s for judge and report`;
  return `${PEER}: ${nodes} nodes with ${series} series each, ${rules} alerts besides the shared ones, ${load}`;
}

function unitOf(figure: string): string {
  return figure.endsWith('bytes') ? 'bytes' : 'seconds';
}

function metricsOf(direction: Direction, large: Measurement, usual: Measurement): Metric[] {
  const costs = STEPS.flatMap((step) =>
    (Object.keys(usual[step]) as (keyof Cost)[]).map((figure) =>
      beside(`${direction}_${step}_${figure}`, large[step][figure], unitOf(figure), PEER, usual[step][figure]),
    ),
  );
  return [...costs, beside(`${direction}_page_bytes`, large.pageBytes, 'bytes', PEER, usual.pageBytes)];
}

/** No figure may grow faster than its input. All have this one target, so only the misses are named. */
function verdicts(metrics: readonly Metric[]): string[] {
  const targets = metrics.map(({ name }): Target => ({ metric: name, of: 'ratio', is: 'below', bound: FACTOR }));
  const missed = targets.filter((target, place) => !isMet(target, metrics[place]!.ratio!));
  return missed.length === 0 ? [`target met: every ratio is below ${FACTOR}`] : verdictsOf(metrics, missed);
}
