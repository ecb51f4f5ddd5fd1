/**
 * Writes what was measured into the page of figures: `npm run node -- benchmarks/guides.ts FILE…`, where a file is what `gameday bench NAME --json` printed.
 * Each replaces the part between the marks `<!-- begin NAME -->` and `<!-- end NAME -->`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchResult, Metric } from '../orchestrator/model/benchmark.ts';
import { TARGETS as AVALANCHE_TARGETS } from './avalanche/targets.ts';
import { TARGETS as COUNTER_TARGETS } from './counter/targets.ts';
import { TARGETS as GRAPH_TARGETS } from './graph/targets.ts';
import { TARGETS as KV_TARGETS } from './kv/targets.ts';
import type { Target } from './targets.ts';

const PAGE = join(import.meta.dirname, '../docs/guides/performance.md');
/** By benchmark: two of them may have a metric of the same name. */
const TARGETS: Readonly<Record<string, readonly Target[]>> = {
  kv: KV_TARGETS,
  counter: COUNTER_TARGETS,
  graph: GRAPH_TARGETS,
  avalanche: AVALANCHE_TARGETS,
};

/** @throws when the guide has no such marks */
export function replacePart(guide: string, name: string, content: string): string {
  const begin = `<!-- begin ${name} -->`;
  const end = `<!-- end ${name} -->`;
  const from = guide.indexOf(begin);
  const to = guide.indexOf(end);
  if (from < 0 || to < from) throw new Error(`the guide has no part between "${begin}" and "${end}"`);
  return `${guide.slice(0, from + begin.length)}\n${content.trim()}\n${guide.slice(to)}`;
}

/** A table of the metrics, in Markdown. */
export function resultInMarkdown({ bench, metrics }: BenchResult): string {
  const rows = metrics.map((metric) => {
    const { name, value, unit, peer, peer_value, ratio } = metric;
    const beside = peer === null ? '' : `${figure(peer_value!, unit)} (${peer})`;
    const cells = [
      `\`${name}\``,
      figure(value, unit),
      beside,
      ratio === null ? '' : ratio.toFixed(2),
      targetOf(metric, TARGETS[bench] ?? []),
    ];
    return `| ${cells.join(' | ')} |`;
  });
  return ['| Metric | Gameday | Compared with | Ratio | Target |', '|---|---|---|---|---|', ...rows].join('\n');
}

function targetOf({ name, value, ratio }: Metric, targets: readonly Target[]): string {
  return targets
    .filter((target) => target.metric === name && (target.of === 'ratio' ? ratio : value) !== null)
    .map((target) => `${target.of} ${target.is} ${bound(target)}`)
    .join(', ');
}

function bound({ bound: limit }: Target): string {
  return limit.toLocaleString('en', { maximumFractionDigits: 6 });
}

/** In the unit that a person would choose. */
export function figure(value: number, unit: string): string {
  switch (unit) {
    case 'seconds':
      return value < 0.001
        ? `${(value * 1e6).toFixed(0)} µs`
        : value < 1
          ? `${(value * 1000).toPrecision(3)} ms`
          : `${value.toFixed(2)} s`;
    case 'bytes':
      return value < 1e5 ? `${value.toLocaleString('en')} bytes` : `${(value / 1e6).toFixed(1)} MB`;
    case 'bytes/s':
      return `${(value / 1e6).toFixed(1)} MB/s`;
    case 'times':
      return `${value.toFixed(2)} times`;
    case 'cores':
      return `${value.toFixed(4)} cores`;
    default:
      return `${Math.round(value).toLocaleString('en')} ${unit}`;
  }
}

if (import.meta.main) {
  for (const input of process.argv.slice(2)) {
    const result = JSON.parse(readFileSync(input, 'utf8')) as BenchResult;
    writeFileSync(PAGE, replacePart(readFileSync(PAGE, 'utf8'), result.bench, resultInMarkdown(result)));
  }
}
