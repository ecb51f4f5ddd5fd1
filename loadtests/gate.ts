/**
 * Runs any script for `gameday gate`: each of its scenarios with the gate's executor, and only during its turns. Two k6 processes, one for
 * each version, take turns by the wall clock. A machine's speed changes from second to second, and short turns give both the same share of
 * that. `orchestrator/gate/measure/samples.ts` reads the metrics and metadata that are added here.
 */
import { sleep } from 'k6';
import exec from 'k6/execution';
import { Counter, Trend } from 'k6/metrics';
import type { Options, Scenario } from 'k6/options';
import { watchRequests } from './gate_requests.ts';
import { follow, functionOf, type Script } from './iterations.ts';

/** k6's: goes to a file that the gate reads. */
declare const console: { log(line: string): void };

export interface Turns {
  readonly lengthMs: number;
  /** 0 or 1. */
  readonly place: number;
}

export interface Order {
  /** For each scenario that `executors` does not name. */
  readonly executor: Scenario;
  readonly executors: Readonly<Record<string, Scenario>>;
  readonly turns?: Turns;
  /** Whether k6 writes every sample. */
  readonly isSampled: boolean;
  /** The result of setup() in an earlier load on this cluster. If present, setup() is not called again. */
  readonly prepared?: { readonly data?: unknown };
  /** Whether this load does nothing but call teardown(). */
  readonly isTeardown: boolean;
  /** Whether the gate knows itself where each address leads. */
  readonly isRouted: boolean;
}

/** The share of a turn in which operations start. The rest lets the last operations finish. */
const STARTING_SHARE = 0.85;
/** The gate reads these tags of samples. */
const TAGS_NEEDED = ['url', 'name', 'method', 'group', 'status', 'expected_response', 'check'];

const begun = new Counter('gate_begun');
const skipped = new Counter('gate_skipped');
const durations = new Trend('gate_duration', true);
const thrown = new Counter('gate_exceptions');

/** @returns what a k6 script exports */
export function inTurns(script: Script, order: Order) {
  const { turns, isSampled } = order;
  const scenarios = scenariosOf(script.options);
  const isAlone = Object.keys(scenarios).length === 1;
  const requests = isSampled ? watchRequests(order.isRouted ? {} : script.options?.hosts) : undefined;
  let calls = 0;
  let k6: typeof exec.instance | undefined;
  return {
    options: optionsOf(script.options ?? {}, order),
    async setup(): Promise<unknown> {
      if (order.prepared !== undefined) return order.prepared.data;
      const data = await script.setup?.();
      console.log(`gate_setup ${JSON.stringify({ data, hasTeardown: script.teardown !== undefined })}`);
      return data;
    },
    teardown: (data: unknown) => (order.isTeardown ? script.teardown?.(data) : undefined),
    async iteration(data: unknown): Promise<void> {
      if (order.isTeardown) return;
      const waitMs = turns === undefined ? 0 : untilTurnMs(turns);
      if (waitMs > 0 && order.executor.executor !== 'shared-iterations') {
        skipped.add(1);
        return;
      }
      if (waitMs > 0) sleep(waitMs / 1000);
      const name = isAlone ? Object.keys(scenarios)[0]! : exec.scenario.name;
      // A script may log in when `__ITER` is 0, so the iterations that were skipped must not count.
      (globalThis as { __ITER?: number }).__ITER = calls++;
      requests?.begin();
      begun.add(1, isSampled ? { part: isAlone ? 'default' : name, waited: String(waitMs > 0) } : undefined);
      k6 ??= exec.instance;
      const begunMs = k6.currentTestRunDuration;
      await follow(functionOf(script, scenarios[name]!.exec ?? 'default')!, data, (isCompleted) => {
        if (!isCompleted) thrown.add(1);
        const tookMs = k6!.currentTestRunDuration - begunMs;
        // The first operations of a turn find the queues empty. They count only where a turn has few others.
        if (waitMs === 0 || 2 * tookMs > turns!.lengthMs) durations.add(tookMs);
      });
    },
  };
}

function scenariosOf({ scenarios = {} }: Options = {}): Readonly<Record<string, Partial<Scenario>>> {
  return Object.keys(scenarios).length > 0 ? scenarios : { default: {} };
}

/** The script's options, without those that set the size or the pace of its load. */
function optionsOf(own: Options, order: Order): Options {
  const { vus, duration, iterations, stages, rps, minIterationDuration, summaryTrendStats, ...kept } = own;
  const all = Object.entries(scenariosOf(own));
  const scenarios = all.map(([name, { env, tags, options }]) => {
    const executor = order.executors[all.length === 1 ? 'default' : name] ?? shareOf(order.executor, all.length);
    return [name, { ...executor, env, tags, options }];
  });
  // A threshold must not end a load: the gate judges it afterwards.
  const thresholds = Object.entries(own.thresholds ?? {}).map(([metric, list]) => [
    metric,
    list.map((each) => (typeof each === 'string' ? each : each.threshold)),
  ]);
  return {
    ...kept,
    scenarios: Object.fromEntries(scenarios),
    thresholds: Object.fromEntries(thresholds),
    systemTags: order.isSampled && own.systemTags ? [...new Set([...own.systemTags, ...TAGS_NEEDED])] : own.systemTags,
  };
}

/** The scenarios share the clients and the operations of a closed load. */
function shareOf(executor: Scenario, count: number): Scenario {
  if (executor.executor !== 'shared-iterations') return executor;
  return { ...executor, vus: Math.ceil(executor.vus! / count), iterations: Math.ceil(executor.iterations! / count) };
}

function untilTurnMs({ lengthMs, place }: Turns): number {
  const sinceMs = (Date.now() + place * lengthMs) % (2 * lengthMs);
  return sinceMs < STARTING_SHARE * lengthMs ? 0 : 2 * lengthMs - sinceMs;
}
