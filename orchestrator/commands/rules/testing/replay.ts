/** Lets promtool evaluate exported rules on a cluster of three nodes, each scraped at its own moment of the interval. */
import { execFile } from 'node:child_process';
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { obtain } from '../../../../tools/obtain.ts';
import type { FileGroup } from '../../../inputs/rules/file.ts';

/** A gauge, a counter, or a function of the time in seconds. Null is a series that has ended. */
export type Value = number | { readonly perSecond: number } | ((seconds: number) => number) | null;
/** The values of a node by series: `name`, or `name{label="x"}`. */
export type Series = Readonly<Record<string, Value>>;

export interface Fault {
  /** The alerts that must fire. If there is none, no alert may. */
  readonly fires: readonly string[];
  readonly nodes: readonly number[];
  /** What these nodes show in place of their healthy values. */
  readonly series: Series;
  /** By default a fault lasts until the end of the test, and its alerts must still fire then. */
  readonly seconds?: number;
  /** How much later than the others this fault begins. */
  readonly delaySeconds?: number;
  /** How much longer than the others this test is. */
  readonly extraSeconds?: number;
}

export interface Cluster {
  readonly job: string;
  readonly healthy: Series;
  readonly faults: readonly Fault[];
}

/** Samples lie on a grid of this many steps for each scrape interval. */
const STEPS = 4;
/** promtool loads 10,000 samples at most. So a test of hours has fewer than one a second. */
const SAMPLES_MAX = 1200;
/** The step at which each node is scraped. */
const PHASES = [0, 1, 3];

/**
 * Tests the faults, and a healthy cluster, and returns what promtool objects to. promtool ignores the `interval` of
 * groups, so the groups of each interval are tested apart. Without one, it takes the default of Prometheus.
 */
export async function replay(groups: readonly FileGroup[], cluster: Cluster, scrapeSeconds: number): Promise<string> {
  const promtool = (await obtain(['promtool'])).get('promtool')!.path;
  const folder = mkdtempSync(join(tmpdir(), 'replay-'));
  const files = [...new Set(groups.map(({ interval }) => interval))].map((interval, index) => {
    const own = groups.filter((group) => group.interval === interval);
    const rules = own.flatMap((group) => group.rules);
    const faults = [{ fires: [], nodes: [], series: {} }, ...cluster.faults].filter(({ fires }) =>
      fires.every((name) => rules.some(({ alert }) => alert === name)),
    );
    const read = Object.entries(cluster.healthy).filter(([series]) =>
      rules.some(({ expr }) => expr.includes(series.split('{')[0]!)),
    );
    const tests = faults.map((fault) =>
      testOf({ ...cluster, healthy: Object.fromEntries(read) }, fault, scrapeSeconds),
    );
    writeFileSync(join(folder, `${index}.rules.yml`), JSON.stringify({ groups: own }));
    const content = { rule_files: [`${index}.rules.yml`], evaluation_interval: interval, tests };
    writeFileSync(join(folder, `${index}.test.yml`), JSON.stringify(content));
    return `${index}.test.yml`;
  });
  return new Promise<string>((resolve) => {
    execFile(promtool, ['test', 'rules', ...files], { cwd: folder }, (error) => resolve(error?.message ?? ''));
  }).finally(() => rmSync(folder, { recursive: true }));
}

function testOf({ job, healthy }: Cluster, fault: Fault, askedSeconds: number): object {
  const scrapeSeconds = Math.max(askedSeconds, Math.ceil((fault.extraSeconds ?? 0) / SAMPLES_MAX));
  const calmSeconds = Math.max(40, 12 * scrapeSeconds);
  const from = calmSeconds + (fault.delaySeconds ?? 0);
  const end = 2 * calmSeconds + (fault.extraSeconds ?? 0);
  const span = { from, to: from + (fault.seconds ?? Number.POSITIVE_INFINITY) };
  const ofNodes = PHASES.flatMap((phase, node) =>
    Object.entries(healthy).map(([series, usual]) => {
      const faulty = fault.nodes.includes(node) && series in fault.series ? fault.series[series]! : usual;
      const values = Array.from({ length: (end / scrapeSeconds) * STEPS + 1 }, (_, step) =>
        step % STEPS === phase ? valueAt((step * scrapeSeconds) / STEPS, usual, faulty, span) : '_',
      );
      const [name, labels = '}'] = series.split('{');
      const target = `job="${job}", instance="host-${node}", node="${node}"`;
      return { series: `${name}{${target},${labels}`, values: values.join(' ') };
    }),
  );
  const foreign = [
    { series: 'up{job="other", instance="down", node="0"}', values: `0x${(end / scrapeSeconds) * STEPS}` },
    { series: 'up{job="other", instance="gone", node="1"}', values: `1x${8 * STEPS} stale` },
  ];
  const names = fault.fires.length === 0 ? '.+' : fault.fires.join('|');
  const firing = `ALERTS{alertstate="firing", alertname=~"${names}"}`;
  const isOver = fault.fires.length === 0 || fault.seconds !== undefined;
  return {
    name: JSON.stringify(fault),
    interval: `${(scrapeSeconds * 1000) / STEPS}ms`,
    input_series: [...ofNodes, ...foreign],
    promql_expr_test: [
      {
        expr: `group by (alertname) (${isOver ? `last_over_time(${firing}[${end}s])` : firing})`,
        eval_time: `${end}s`,
        exp_samples: fault.fires.map((name) => ({ labels: `{alertname="${name}"}`, value: 1 })),
      },
    ],
  };
}

function valueAt(seconds: number, usual: Value, faulty: Value, span: { from: number; to: number }): number | 'stale' {
  const value = seconds >= span.from && seconds < span.to ? faulty : usual;
  if (value === null) return 'stale';
  if (typeof value === 'number') return value;
  if (typeof value === 'function') return value(seconds);
  const faultySeconds = Math.max(0, Math.min(seconds, span.to) - span.from);
  return rateOf(usual) * (seconds - faultySeconds) + rateOf(faulty) * faultySeconds;
}

function rateOf(value: Value): number {
  return typeof value === 'object' && value !== null ? value.perSecond : 0;
}
