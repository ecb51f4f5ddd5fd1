/** Invented small records. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { HistoryEntry, Measure, Served } from '../history/entry.ts';

/** 1,000 requests, whose percentiles are known within 5 %. */
export function served(p50: number, more: Partial<Served> = {}): Served {
  const near = (value: number): Measure => [value, value * 0.95, value * 1.05];
  return { count: 1000, failed: 0, perSecond: 100, p50: near(p50), p95: near(2 * p50), ...more };
}

/** The id of the run that started so many minutes after the first. */
export function idAt(minute: number, scenario = 'load'): string {
  return `${new Date(Date.UTC(2026, 2, 4, 3, minute)).toISOString().replace(/[-:]|\.\d+/g, '')}-${scenario}-0000`;
}

export function entryAt(minute: number, more: Partial<HistoryEntry> = {}): HistoryEntry {
  return {
    version: 1,
    kind: 'run',
    id: idAt(minute, more.scenario),
    startedAt: Date.UTC(2026, 2, 4, 3, minute),
    outcome: 'pass',
    headline: 'All is well.',
    system: 'shop',
    scenario: 'load',
    settings: [['Seed', String(minute)]],
    criteria: [],
    served: served(0.02),
    routes: [],
    members: [],
    recoveries: [],
    ...more,
  };
}

/** Returns the path of the file. */
export function storeEntry(base: string, entry: Partial<HistoryEntry> & { readonly id: string }): string {
  const file = join(base, 'history', `${entry.id}.json`);
  mkdirSync(join(base, 'history'), { recursive: true });
  writeFileSync(file, JSON.stringify(entryAt(0, entry)));
  return file;
}
