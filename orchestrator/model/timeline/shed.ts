/** Counts the requests that have failed in spikes. Shedding what exceeds the usual load is how it survives them. Pure. */
import type { RunRecord } from '../record.ts';
import type { Span } from '../verdict.ts';
import { Counts } from './counts.ts';
import { endOfPeaks, medianLevel, offeredAt } from './offered.ts';
import { clientRoutes, type Timeline } from './timeline.ts';

/** A peak is a spike from this many times the median on. */
const SPIKE_FACTOR = 2;
/** After a spike, the load goes on for at least this long. */
const AFTER_MS = 5000;

/** Failures beyond the spike's own share of the requests are not counted: the usual load has to be served. */
export function shedInSpikes(record: RunRecord, timeline: Timeline): number {
  const usual = medianLevel(record, timeline.end);
  const overAt = endOfPeaks(record, timeline.end) ?? timeline.end;
  // A ramp that goes up and down again has its median halfway, and is no spike.
  const isLevel = Math.abs(offeredAt(record, overAt + AFTER_MS) - usual) <= usual / 4;
  if (!(usual > 0 && isLevel && overAt + AFTER_MS <= timeline.end)) return 0;
  const routes = clientRoutes(timeline);
  const levelOf = ({ from, to }: Span) => Math.max(offeredAt(record, from), offeredAt(record, to));
  const shed = timeline.seconds
    .filter((second) => levelOf(second) >= SPIKE_FACTOR * usual)
    .map((second) => {
      const { failed, rejected, started } = Counts.sum(routes.map((route) => second.routes.get(route)));
      return Math.min(failed + rejected, started * (1 - usual / levelOf(second)));
    });
  return Math.round(shed.reduce((sum, count) => sum + count, 0));
}
