/** `gameday bench telemetry`: what metrics and traces cost the key-value store when it is as busy as it can be. */
import { once } from 'node:events';
import { rmSync } from 'node:fs';
import { createServer } from 'node:http';
import type { AddressInfo } from 'node:net';
import { join } from 'node:path';
import type { SystemManifest } from '../kit/system.ts';
import type { Bench, BenchContext, Metric } from '../orchestrator/model/benchmark.ts';
import { ProcessRegistry } from '../orchestrator/programs/process/registry.ts';
import { systems } from '../services/index.ts';
import { alone, beside, median } from './bench.ts';
import { startCluster } from './start_cluster.ts';
import { type Target, verdictsOf } from './targets.ts';
import { excess } from './telemetry/interval.ts';
import { CLIENTS, type Figures, TURN_MS, Turns } from './telemetry/turns.ts';

const MODES = ['off', 'metrics', 'traces'] as const;
type Mode = (typeof MODES)[number];
type Pair = Readonly<Record<Mode, Figures>>;

const TRACE_RATIO = 0.01;
/** V8 compiles during the first seconds. */
const WARM_UP_SECONDS = 6;

const TARGETS = ['metrics_throughput', 'metrics_p95', 'traces_throughput', 'traces_p95'].map(
  (name): Target => ({ metric: `${name}_cost_upper`, of: 'value', is: 'below', bound: 3 }),
);

export const telemetry: Bench = {
  name: 'telemetry',
  summary: 'throughput and latency of the key-value store without telemetry, with metrics, and with metrics and traces',
  selectable: TARGETS.map(({ metric }) => metric),
  async run(context) {
    const { pairs: wanted = 10, seconds = 8, only } = context.settings;
    // An interval needs two.
    const count = Math.max(2, wanted);
    let exports = 0;
    const collector = createServer((request, response) => {
      exports += 1;
      request.resume().once('end', () => response.end('{}'));
    });
    // A paused node would find its connection closed.
    collector.keepAliveTimeout = 0;
    await once(collector.listen(0, '127.0.0.1').unref(), 'listening');
    const endpoint = `http://127.0.0.1:${(collector.address() as AddressInfo).port}`;
    const pairs: Pair[] = [];
    while (pairs.length < count) {
      const pair = await measurePair(context, endpoint, pairs.length, seconds);
      context.onProgress(
        `pair ${pairs.push(pair)} of ${count}: ${MODES.map((mode) => `${mode} ${Math.round(pair[mode].perSecond)}/s`).join(', ')}`,
      );
    }
    collector.close();
    if (exports === 0) throw new Error('the nodes sent no spans');
    const metrics = [...compared('metrics', pairs), ...compared('traces', pairs)].filter(
      ({ name }) => only?.includes(name) ?? true,
    );
    const method = `${count} pairs of new clusters, ${CLIENTS} writing clients, ${seconds} s for each mode in turns of ${TURN_MS} ms; each bound holds with 95 %`;
    return { bench: 'telemetry', metrics, notes: [method, ...verdictsOf(metrics, TARGETS)] };
  },
};

async function measurePair(
  context: BenchContext,
  otlpEndpoint: string,
  number: number,
  seconds: number,
): Promise<Pair> {
  const { directory, runId, signal } = context;
  const registry = new ProcessRegistry({ file: join(directory, 'processes.json'), runId, runDirectory: directory });
  const kv: SystemManifest = (await systems.kv!()).default;
  const settings = {
    off: { manifest: withoutMetrics(kv) },
    metrics: { manifest: kv },
    traces: { manifest: kv, otlpEndpoint, traceRatio: TRACE_RATIO },
  };
  const sides = new Map<Mode, Turns>();
  const run = async (length: number) => {
    for (let turn = 0; turn < (length * 1000) / TURN_MS; turn += 1) {
      signal.throwIfAborted();
      for (const side of sides.values()) await side.take();
    }
    return Object.fromEntries([...sides].map(([mode, side]) => [mode, side.figures()])) as Pair;
  };
  try {
    for (const mode of number % 2 === 0 ? MODES : MODES.toReversed()) {
      const cluster = await startCluster(context, join(directory, mode), { registry, count: 3, ...settings[mode] });
      sides.set(mode, new Turns(cluster, mode !== 'off'));
    }
    await run(WARM_UP_SECONDS);
    return await run(seconds);
  } finally {
    for (const [mode, side] of sides) {
      await side.stop();
      rmSync(join(directory, mode, 'nodes'), { recursive: true });
    }
  }
}

function withoutMetrics(manifest: SystemManifest): SystemManifest {
  const start: SystemManifest['start'] = (node, plan) => {
    const command = manifest.start!(node, plan);
    return {
      ...command,
      arguments: ['--import', join(import.meta.dirname, 'telemetry/no_metrics.ts'), ...command.arguments],
    };
  };
  return { ...manifest, start };
}

function compared(mode: Mode, pairs: readonly Pair[]): Metric[] {
  const middle = (of: Mode, figure: keyof Figures) => median(pairs.map((pair) => pair[of][figure]));
  const cost = (name: string, ratio: (pair: Pair) => number) =>
    Object.entries(excess(pairs.map(ratio))).map(([bound, value]) =>
      alone(`${mode}_${name}_cost_${bound}`, 100 * value, '%'),
    );
  return [
    beside(`${mode}_writes_per_second`, middle(mode, 'perSecond'), 'writes/s', 'off', middle('off', 'perSecond')),
    beside(`${mode}_p95_seconds`, middle(mode, 'p95Seconds'), 'seconds', 'off', middle('off', 'p95Seconds')),
    ...cost('throughput', (pair) => pair.off.perSecond / pair[mode].perSecond),
    ...cost('p95', (pair) => pair[mode].p95Seconds / pair.off.p95Seconds),
  ];
}
