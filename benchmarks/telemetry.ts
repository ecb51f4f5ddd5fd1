/**
 * `gameday bench telemetry`: what metrics and traces cost the key-value store when it is as busy as it can be. Short turns cancel the
 * machine's noise. Two clusters of the same program differ too, for as long as they live: so each pair has new ones, and counts once.
 */
import { join } from 'node:path';
import type { SystemManifest } from '../api/system.ts';
import { forAll } from '../basics/for_all.ts';
import { PROJECT_ROOT } from '../basics/installation.ts';
import { Systems } from '../orchestrator/inputs/manifest/systems.ts';
import type { Bench, BenchContext, Metric } from '../orchestrator/model/benchmark.ts';
import { alone, beside, median } from './bench.ts';
import { createRegistry, startCluster, startedWith } from './cluster.ts';
import { type Target, verdictsOf } from './targets.ts';
import { excess } from './telemetry/interval.ts';
import { type Receiver, startReceiver } from './telemetry/receiver.ts';
import { CLIENTS, type Figures, TURN_WRITES, Turns } from './telemetry/turns.ts';

const WATCHED = ['metrics', 'traces'] as const;
type Mode = 'off' | (typeof WATCHED)[number];
type Pair = ReadonlyMap<Mode, Figures>;

const TRACE_RATIO = 0.01;
/** The request, `append`, and three steps at each of three nodes. A write that is forwarded has one more. */
const SPANS_PER_TRACE_MIN = 11;
/** The nodes' default. */
const EXPORT_MS = 1000;
/** V8 compiles much during the first writes. */
const WARM_UP_TURNS = 30;

/** The highest costs allowed, in percent. The cost of traces includes that of metrics. */
const COSTS_MAX = { metrics_throughput: 3, metrics_p95: 3, traces_throughput: 10, traces_p95: 10 };
const TARGETS = Object.entries(COSTS_MAX).map(
  ([name, bound]): Target => ({ metric: `${name}_cost_upper`, of: 'value', is: 'below', bound }),
);

export const telemetry: Bench = {
  name: 'telemetry',
  summary: 'throughput and latency of the key-value store without telemetry, with metrics, and with metrics and traces',
  selectable: TARGETS.map(({ metric }) => metric),
  async run(context) {
    const { pairs: wanted = 10, seconds = 4, only } = context.settings;
    // An interval needs two.
    const count = Math.max(2, wanted);
    const watched = WATCHED.filter((mode) => only?.some((name) => name.startsWith(mode)) ?? true);
    const modes: Mode[] = ['off', ...watched];
    const receiver = await startReceiver();
    const pairs: Pair[] = [];
    try {
      while (pairs.length < count) {
        const order = pairs.length % 2 === 0 ? modes : modes.toReversed();
        const pair = await measurePair(context, receiver, order, seconds);
        const rates = modes.map((mode) => `${mode} ${Math.round(pair.get(mode)!.perSecond)}/s`);
        context.onProgress(`pair ${pairs.push(pair)} of ${count}: ${rates.join(', ')}`);
      }
    } finally {
      receiver.close();
    }
    const metrics = watched.flatMap((mode) => compared(mode, pairs));
    const method = `${count} pairs of new clusters, ${CLIENTS} writing clients, ${seconds} s for each mode in turns of ${TURN_WRITES} writes; each bound has 95 % confidence`;
    const shown = metrics.filter(({ name }) => only?.includes(name) ?? true);
    return { bench: 'telemetry', metrics: shown, notes: [method, ...verdictsOf(shown, TARGETS)] };
  },
};

async function measurePair(
  context: BenchContext,
  receiver: Receiver,
  modes: readonly Mode[],
  seconds: number,
): Promise<Pair> {
  const registry = createRegistry(context);
  const kv: SystemManifest = await (await Systems.project(PROJECT_ROOT)).manifest('kv');
  // A node's timers go on while it is paused. It is to export once in each second of its own turns.
  const exportDelay = { OTEL_BSP_SCHEDULE_DELAY: String(EXPORT_MS * modes.length) };
  const settings = {
    off: { manifest: startedWith(kv, ['--import', join(import.meta.dirname, 'telemetry/no_metrics.ts')]) },
    metrics: { manifest: kv },
    traces: { manifest: startedWith(kv, [], exportDelay), otlpEndpoint: receiver.endpoint, traceRatio: TRACE_RATIO },
  };
  const sides = new Map<Mode, Turns>();
  const start = async (mode: Mode) => {
    const running = await startCluster(context, { registry, count: 3, ...settings[mode] });
    sides.set(mode, new Turns(running, mode !== 'off'));
  };
  const run = async (goesOn: (turn: number) => boolean): Promise<Pair> => {
    for (let turn = 0; goesOn(turn); turn += 1) {
      context.signal.throwIfAborted();
      for (const mode of modes) await sides.get(mode)!.take();
    }
    return new Map([...sides].map(([mode, side]) => [mode, side.figures()]));
  };
  try {
    await forAll(modes, start);
    await run((turn) => turn < WARM_UP_TURNS);
    const endMs = performance.now() + 1000 * seconds * modes.length;
    const pair = await run(() => performance.now() < endMs);
    requireSpans(receiver.takeCount(), sides.get('traces')?.writes ?? 0);
    return pair;
  } finally {
    for (const side of sides.values()) await side.stop();
  }
}

/** Nodes that drop spans would seem cheap. The sample is drawn by chance, and the spans of the last second are still at the nodes. */
function requireSpans(spans: number, writes: number): void {
  const expected = Math.round(writes * TRACE_RATIO * SPANS_PER_TRACE_MIN);
  if (spans < expected * (2 / 3))
    throw new Error(`the nodes sent ${spans} spans: ${writes} writes make about ${expected}`);
}

function compared(mode: Mode, pairs: readonly Pair[]): Metric[] {
  const middle = (of: Mode, figure: keyof Figures) => median(pairs.map((pair) => pair.get(of)![figure]));
  const cost = (name: string, ratio: (watched: Figures, off: Figures) => number) =>
    Object.entries(excess(pairs.map((pair) => ratio(pair.get(mode)!, pair.get('off')!)))).map(([bound, value]) =>
      alone(`${mode}_${name}_cost_${bound}`, 100 * value, '%'),
    );
  return [
    beside(`${mode}_writes_per_second`, middle(mode, 'perSecond'), 'writes/s', 'off', middle('off', 'perSecond')),
    beside(`${mode}_p95_seconds`, middle(mode, 'p95Seconds'), 'seconds', 'off', middle('off', 'p95Seconds')),
    ...cost('throughput', (watched, off) => off.perSecond / watched.perSecond),
    ...cost('p95', (watched, off) => watched.p95Seconds / off.p95Seconds),
  ];
}
