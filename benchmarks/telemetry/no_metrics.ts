/** Loaded into a node with `--import`: its metrics record nothing, and nothing watches its event loop or its garbage collector. The nodes have no such setting. */
import { monitorEventLoopDelay, PerformanceObserver } from 'node:perf_hooks';
import { createMetrics } from '../../basics/metrics.ts';

const metrics = createMetrics({ info: { system: '', node: '', version: '' }, runtime: false });

function silence(metric: object, ...methods: string[]): void {
  const prototype = Object.getPrototypeOf(metric);
  for (const method of methods) {
    if (!Object.hasOwn(prototype, method)) throw new Error(`a metric no longer has the method ${method}`);
    prototype[method] = () => {};
  }
}

silence(metrics.counter({ name: 'a', help: 'a' }), 'incWithoutExemplar');
silence(metrics.gauge({ name: 'b', help: 'b' }), 'set', 'inc', 'dec');
silence(metrics.histogram({ name: 'c', help: 'c', buckets: [1] }), 'observeWithoutExemplar');
silence(metrics.tally(metrics.counter({ name: 'd', help: 'd' })), 'add');
silence(metrics.samples(metrics.histogram({ name: 'e', help: 'e', buckets: [1] })), 'observe');
silence(monitorEventLoopDelay(), 'enable');
silence(new PerformanceObserver(() => {}), 'observe');
