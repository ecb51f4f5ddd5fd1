/** Targets for a benchmark's figures. A missed target is reported, but does not fail the benchmark. */
import type { Metric } from '../orchestrator/model/benchmark.ts';

export interface Target {
  readonly metric: string;
  readonly of: 'ratio' | 'value';
  readonly is: 'at least' | 'below';
  readonly bound: number;
}

/** One sentence for each target whose metric was measured. */
export function verdictsOf(metrics: readonly Metric[], targets: readonly Target[]): string[] {
  return targets.flatMap((target) => {
    const measured = metrics.find(({ name }) => name === target.metric)?.[target.of];
    return measured === undefined || measured === null ? [] : [sentence(target, measured)];
  });
}

export function isMet({ is, bound }: Target, measured: number): boolean {
  return is === 'below' ? measured < bound : measured >= bound;
}

function sentence(target: Target, measured: number): string {
  const { metric, of, is, bound } = target;
  const figure = measured >= 1000 ? Math.round(measured).toLocaleString('en') : measured.toPrecision(3);
  const limit = bound >= 1000 ? bound.toLocaleString('en') : String(bound);
  return `target ${isMet(target, measured) ? 'met' : 'MISSED'}: ${metric}, ${of} ${is} ${limit}: ${figure}`;
}
