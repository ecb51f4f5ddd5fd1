/** Finds the differences of a run that never took place. Its series, logs and requests are functions of the second. */

import { mkdir, mkdtemp, rm } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { appendStampedLog } from '../../files/log_marks.ts';
import type { FaultRecord, RunRecord } from '../../model/record.ts';
import { RequestTally } from '../../model/requests/tally.ts';
import type { Incident } from '../../model/timeline/incident.ts';
import { TimelineBuilder } from '../../model/timeline/timeline.ts';
import { findDifferences, type Sources } from '../differences/find.ts';

type OfSecond = (second: number) => number;

export interface InventedRun {
  readonly seconds: number;
  /** The first is the node. */
  readonly members: readonly string[];
  /** By `name{label="value"}`. A name that ends in `_total` has its rate, and NaN makes a series absent. */
  readonly series?: Readonly<Record<string, OfSecond>>;
  /** The lines in each second, by `member: text`. */
  readonly logs?: Readonly<Record<string, OfSecond>>;
  /** The served requests in each second, by `METHOD /path`. The default is 10 reads. */
  readonly requests?: Readonly<Record<string, OfSecond>>;
  readonly latency?: (second: number, route: string) => number;
  readonly incidents?: readonly Incident[];
  /** A kill from second 8 to 16, with these changes. */
  readonly fault?: Partial<FaultRecord>;
  readonly scenario?: object;
  readonly states?: Readonly<Record<string, readonly { second: number; state?: string; role?: string }[]>>;
}

const START = 1_700_000_000_000;
const IDLE_SECONDS = 5;
export const at = (second: number) => START + 1000 * second;

export async function withInventedRun<T>(run: InventedRun, work: (sources: Sources) => Promise<T>): Promise<T> {
  const runDirectory = await mkdtemp(join(tmpdir(), 'invented-run-'));
  try {
    const record = recordOf(run);
    await writeLogs(run, join(runDirectory, 'logs'));
    return await work({ api: apiOf(run), record, runDirectory, timeline: timelineOf(run, record) });
  } finally {
    await rm(runDirectory, { recursive: true, force: true });
  }
}

export function inventedDifferences(run: InventedRun) {
  return withInventedRun(run, async (sources) => ({ ...(await findDifferences(sources)), record: sources.record }));
}

function recordOf({ seconds, members, fault, scenario, incidents, states = {} }: InventedRun): RunRecord {
  const times = { injectedAt: at(8), healedAt: at(16), recoveredAt: at(17) };
  const load = { from: START, to: at(seconds) };
  return {
    system: 'shop',
    scenario: { load: { durationMs: 1000 * seconds }, objectives: {}, ...scenario },
    phases: [{ name: 'loading', ...load }],
    load,
    incidents,
    nodes: [{ index: 0 }],
    members: members.map((name) => ({
      name,
      states: (states[name] ?? [{ second: 0 }]).map(({ second, ...rest }) => ({
        at: at(second),
        state: 'running',
        ...rest,
      })),
    })),
    faults: fault ? [{ name: 'down', kind: 'kill', target: 'store', ...times, ...fault }] : [],
  } as unknown as RunRecord;
}

/** Answers the queries by the names that they select. It does not sum. */
function apiOf({ series = {}, seconds }: InventedRun): Sources['api'] {
  const all = Object.entries(series).map(([text, valueAt]) => {
    const name = text.split('{')[0]!;
    const labels = Object.fromEntries([...text.matchAll(/(\w+)="(.*?)"/g)].map(([, label, value]) => [label, value]));
    let total = 0;
    const values = Array.from({ length: seconds + IDLE_SECONDS + 1 }, (_, place) => {
      const value = valueAt(place - IDLE_SECONDS - Number(name.endsWith('_total')));
      total += value || 0;
      return name.endsWith('_total') && !Number.isNaN(value)
        ? name.includes('_cpu_')
          ? total
          : Math.floor(total)
        : value;
    });
    return { name, labels: { __name__: name, ...labels }, values };
  });
  return {
    metricNames: async () => [...new Set(all.map(({ name }) => name))],
    async queryRange(expression, { fromMs, toMs, stepMs }) {
      const asksScrapes = expression.startsWith('timestamp(up)');
      const quoted = /__name__=~(".*?")/.exec(expression)?.[1];
      const names = new RegExp(`^(${asksScrapes ? 'up' : JSON.parse(quoted!)})$`);
      // Prometheus reads a step such as 1.017 s as 1016 ms.
      const realStepMs = stepMs % 1000 === 0 ? stepMs : stepMs - 1;
      const times = Array.from({ length: (toMs - fromMs) / stepMs + 1 }, (_, step) => fromMs + step * realStepMs);
      return all
        .filter(({ name }) => names.test(name))
        .map(({ labels, values }) => {
          const points = times.map(
            (time) => [time, values[Math.floor((time - START) / 1000) + IDLE_SECONDS]!] as const,
          );
          const known = points.filter(([, value]) => !Number.isNaN(value));
          return {
            labels,
            points: asksScrapes ? known.map(([time, up]) => [time, (up * time) / 1000] as const) : known,
            histograms: [],
          };
        });
    },
  };
}

async function writeLogs({ logs = {}, seconds, members }: InventedRun, directory: string): Promise<void> {
  await mkdir(directory);
  for (const member of members) {
    const own = Object.entries(logs).filter(([text]) => text.startsWith(`${member}: `));
    async function* lines() {
      for (let second = 0; second < seconds; second++)
        for (const [text, countAt] of own) {
          const stamp = new Date(at(second + 0.5)).toISOString();
          yield `${stamp} ${text.slice(member.length + 2).replace('#', `${second}`)}\n`.repeat(countAt(second));
        }
    }
    await appendStampedLog(join(directory, `container-${member}.log`), lines());
  }
}

function timelineOf({ requests = { 'GET /items': () => 10 }, latency, seconds }: InventedRun, record: RunRecord) {
  const builder = new TimelineBuilder(() => record);
  for (const [route, countAt] of Object.entries(requests))
    for (let second = 0; second < seconds; second++) {
      const [method, name] = route.split(' ') as [string, string];
      const took = latency?.(second, route) ?? 0.01;
      const to = at(second + 0.5 + took);
      const tally = new RequestTally(countAt(second), 0, countAt(second) * took).addDuration(took, countAt(second));
      builder.add({ kind: 'http', tags: { method, name, scenario: 'default' }, startedAt: to, from: to, to, tally });
    }
  return builder.until(at(seconds));
}
