/** The oracle: Prometheus' own rule manager, run by `promtool test rules` over hours of virtual time. */
import { execFile } from 'node:child_process';
import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { type Behaviour, IDLE_SECONDS, type Scraped, scrape } from './behaviour.ts';
import { type Alert, groupOfCase, reachSeconds, waitSeconds } from './rules.ts';

export interface Intervals {
  readonly scrapeSeconds: number;
  readonly evaluationSeconds: number;
}

/** A behaviour that goes on for hours, watched by one Prometheus. */
export interface Watch {
  readonly alert: Alert;
  readonly behaviour: Behaviour;
  /** The second of the load after which the shape holds. */
  readonly from: number;
  /** The last second of the shape, if it ends. */
  readonly to?: number;
  /** The seconds from the start of the system to its first scrape. */
  readonly phase: number;
}

export interface Firing {
  /** The seconds from the start of the shape to the first firing. */
  readonly afterSeconds: number;
  /** False if the alert fired only at first, while its ranges still reached back before the last change. */
  readonly isLasting: boolean;
}

const START = 1_800_000_000;
const HOUR = 3600;
const WATCHES_AT_ONCE = 300;

/** Returns for each watch how its alert fires; undefined if it stays silent. */
export async function firings(promtool: string, watches: readonly Watch[], intervals: Intervals) {
  const found = new Map<Watch, Firing | undefined>();
  for (const seconds of new Set(watches.map(watchedSeconds))) {
    const alike = watches.filter((watch) => watchedSeconds(watch) === seconds);
    for (let start = 0; start < alike.length; start += WATCHES_AT_ONCE) {
      const batch = alike.slice(start, start + WATCHES_AT_ONCE);
      const times = await firingTimes(promtool, batch, intervals, seconds);
      for (const [i, watch] of batch.entries()) found.set(watch, firingOf(watch, times, `W${i}`));
    }
  }
  return found;
}

/** Returns the second from which the alert no longer sees the last change, with two minutes for a scrape and an evaluation. */
function filledAt({ alert, from, to = from }: Watch): number {
  return to + reachSeconds(alert) + waitSeconds(alert) + 120;
}

/** A watch goes on for at least an hour after its alert could first have fired with full ranges, in whole hours. */
function watchedSeconds(watch: Watch): number {
  return (Math.ceil(filledAt(watch) / HOUR) + 1) * HOUR;
}

function firingOf(watch: Watch, times: ReadonlyMap<string, number>, id: string): Firing | undefined {
  const [first, last] = ['min', 'max'].map((end) => times.get(`${id} ${end}`));
  if (first === undefined || last === undefined) return undefined;
  const shift = watch.phase - IDLE_SECONDS;
  return { afterSeconds: first + shift - watch.from, isLasting: last + shift > filledAt(watch) };
}

/** Returns the first and last time of each alert's firing, under keys such as `W7 min`, in seconds from the first scrape. */
async function firingTimes(promtool: string, watches: readonly Watch[], intervals: Intervals, seconds: number) {
  const { scrapeSeconds, evaluationSeconds } = intervals;
  const series = watches.flatMap(({ behaviour, from, to = Infinity, phase }, i) => {
    const first = phase - IDLE_SECONDS;
    const scrapes = Array.from({ length: seconds / scrapeSeconds + 1 }, (_, k) => first + k * scrapeSeconds);
    return scrape(behaviour, `W${i}`, { epoch: START - first, loadUntil: Infinity, from, to }, scrapes);
  });
  // Each alert has queries of its own, since a query of promtool may hold only 10,000 samples.
  const queries = watches.flatMap((_, i) => {
    const fired = `timestamp(ALERTS{alertname="W${i}",alertstate="firing"})[${seconds + 1}s:${evaluationSeconds}s]`;
    return ['min', 'max'].map(
      (end) => `label_replace(${end}(${end}_over_time(${fired})) - ${START}, "key", "W${i} ${end}", "", "")`,
    );
  });
  const test = {
    interval: `${scrapeSeconds}s`,
    start_timestamp: START,
    input_series: series.map(inputSeries),
    // The test expects nothing, so promtool prints every sample that it got.
    promql_expr_test: queries.map((expr) => ({ expr, eval_time: `${seconds}s`, exp_samples: [] })),
  };
  const output = await testRules(
    promtool,
    { groups: watches.map(({ alert }, i) => groupOfCase(alert, `W${i}`)) },
    { evaluation_interval: `${evaluationSeconds}s`, tests: [test] },
  );
  if (!/SUCCESS|got: /.test(output) || output.includes('err: '))
    throw new Error(`promtool did not evaluate the rules: ${output}`);
  const samples = output.matchAll(/got: \{key="(.*?)"\} (\S+)/g);
  return new Map([...samples].map(([, key, time]) => [key!, Number(time)]));
}

function inputSeries({ labels, values }: Scraped) {
  const matchers = Object.entries(labels).map(([label, value]) => `${label}=${JSON.stringify(value)}`);
  const written = values.map((value, i) => value ?? (typeof values[i - 1] === 'number' ? 'stale' : '_'));
  return { series: `{${matchers.join(',')}}`, values: written.join(' ') };
}

async function testRules(promtool: string, rules: object, tests: object): Promise<string> {
  const cwd = await mkdtemp(join(tmpdir(), 'oracle-'));
  try {
    await writeFile(join(cwd, 'rules.yml'), JSON.stringify(rules));
    await writeFile(join(cwd, 'tests.yml'), JSON.stringify({ rule_files: ['rules.yml'], ...tests }));
    // Collecting garbage less often saves promtool much of its time.
    const options = { cwd, env: { ...process.env, GOGC: '400' }, maxBuffer: Infinity };
    return await new Promise((resolve) => {
      // The exit code is 1 whenever an alert fired.
      execFile(promtool, ['test', 'rules', 'tests.yml'], options, (_, stdout, stderr) => resolve(stdout + stderr));
    });
  } finally {
    await rm(cwd, { recursive: true, force: true });
  }
}
