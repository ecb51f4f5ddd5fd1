/**
 * Writes what was measured into the page of figures: `node benchmarks/guides.ts FILE…`, where a file is what `gameday bench NAME --json` printed.
 * Each replaces the part between the marks `<!-- begin NAME -->` and `<!-- end NAME -->`.
 */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { BenchResult } from '../orchestrator/model/benchmark.ts';

const PAGE = join(import.meta.dirname, '../docs/reference/performance.md');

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
export function resultInMarkdown({ metrics }: BenchResult): string {
  const rows = metrics.map(({ name, value, unit, peer, peer_value, ratio }) => {
    const beside = peer === null ? '' : `${figure(peer_value!, unit)} (${peer})`;
    return `| \`${name}\` | ${figure(value, unit)} | ${beside} | ${ratio === null ? '' : ratio.toFixed(2)} |`;
  });
  return ['| Metric | Gameday | Compared with | Ratio |', '|---|---|---|---|', ...rows].join('\n');
}

/** Writes a value in the unit that a person would choose. */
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
