/** How soon all nodes have many elements that were written at once. */
import { messageOf } from '../../basics/message_of.ts';
import { type Findings, median } from '../bench.ts';
import type { Plan } from '../plan.ts';
import { startSide } from './side.ts';
import { compared, manifestOf, metricNames, type SideName, sidesFor, TITLES, takeTurns } from './turns.ts';

const FIGURE = 'burst_seconds';
export const BURST_METRICS = metricNames(FIGURE);

const WARM_UP_PER_SECOND = 500;
const BURST = 10_000;
const CLIENTS = 64;

async function measure(plan: Plan, name: SideName): Promise<number> {
  await using side = await startSide(plan, manifestOf(plan, name));
  const { writers } = side;
  await writers.atRate(WARM_UP_PER_SECOND, plan.seconds, plan.context.signal);
  await writers.untilEverywhere();
  const begin = performance.now();
  await writers.burst(BURST, CLIENTS);
  await writers.untilEverywhere();
  return (performance.now() - begin) / 1000;
}

export async function measureBurst(plan: Plan): Promise<Findings> {
  const turns = new Map<SideName, number[]>();
  const notes: string[] = [];
  await takeTurns(plan, sidesFor(plan, [FIGURE]), async (side) => {
    try {
      turns.set(side, [...(turns.get(side) ?? []), await measure(plan, side)]);
    } catch (error) {
      if (side === 'graph' || plan.context.signal.aborted) throw error;
      notes.push(`${TITLES[side]} did not finish a burst: ${messageOf(error)}`);
    }
  });
  return {
    metrics: compared(FIGURE, new Map([...turns].map(([side, seconds]) => [side, median(seconds)]))),
    notes: [
      ...notes,
      `burst: after ${plan.seconds} s of ${WARM_UP_PER_SECOND} elements a second on new nodes, ${BURST.toLocaleString('en')} more by ${CLIENTS} clients as fast as they are answered, until all nodes have them; the median of ${plan.pairs}`,
    ],
  };
}
