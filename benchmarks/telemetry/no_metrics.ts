/**
 * Turns off the metrics of a node that loads this file with `--import`; nodes have no such setting. The file takes the place of
 * prom-client, so nothing is recorded, and nothing watches the event loop or the garbage collector.
 */
import { registerHooks } from 'node:module';
import { monitorEventLoopDelay } from 'node:perf_hooks';

class SilentMetric {
  inc(): void {}
  dec(): void {}
  set(): void {}
  observe(): void {}
  zero(): void {}
  reset(): void {}
  remove(): void {}

  labels(): this {
    return this;
  }
}

export { Registry } from 'prom-client';
export { SilentMetric as Counter, SilentMetric as Gauge, SilentMetric as Histogram };
export function collectDefaultMetrics(): void {}

registerHooks({
  resolve: (specifier, context, next) => next(specifier === 'prom-client' ? import.meta.url : specifier, context),
});
Object.getPrototypeOf(monitorEventLoopDelay({ samplePerIteration: true })).enable = () => false;
