/** `gameday bench simulator`: how fast the scaled mode is, and how far it is from the exact one, from real nodes and from published figures. */
import type { Bench, BenchContext } from '../orchestrator/model/benchmark.ts';
import { measureParts, type Part } from './plan.ts';
import { MODE_METRICS, measureModes } from './simulator/modes.ts';
import { measurePrediction, PREDICTION_METRICS } from './simulator/prediction.ts';
import { measurePublished, PUBLISHED_METRICS } from './simulator/published.ts';
import { measureReal, REAL_METRICS } from './simulator/real.ts';
import { measureRelays, RELAY_METRICS } from './simulator/relays.ts';
import { measureSpeed, SPEED_METRICS } from './simulator/speed.ts';
import { TARGETS } from './simulator/targets.ts';
import { verdictsOf } from './targets.ts';

/** Speed comes first: the others leave garbage and less specific machine code behind. */
const PARTS: readonly Part<BenchContext>[] = [
  [SPEED_METRICS, measureSpeed],
  ...MODE_METRICS.map(([nodes, names]) => [names, (context: BenchContext) => measureModes(context, nodes)] as const),
  [PUBLISHED_METRICS, measurePublished],
  [REAL_METRICS, measureReal],
  [PREDICTION_METRICS, measurePrediction],
  [RELAY_METRICS, measureRelays],
];

export const simulator: Bench = {
  name: 'simulator',
  summary: 'speed of the scaled simulator; its error against the exact mode, real nodes and published figures',
  selectable: PARTS.flatMap(([names]) => names),
  async run(context) {
    const wants = (metric: string) => context.settings.only?.includes(metric) ?? true;
    const { metrics, notes } = await measureParts(PARTS, context, wants);
    return { bench: 'simulator', metrics, notes: [...verdictsOf(metrics, TARGETS), ...notes] };
  },
};
