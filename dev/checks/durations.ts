/** `durations.json` has the seconds that each test file takes on two cores. They order the files, fill the turns, and set the budgets. */
import { readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { JestFile } from './jest.ts';

export type Durations = Readonly<Record<string, number>>;

/** What a stage does with the times that it has measured. */
export type Timing = 'store' | 'budget' | 'ignore';

export interface Timed extends JestFile {
  readonly seconds: number;
}

const FILE = join(import.meta.dirname, 'durations.json');
/** A file may take this many times its stored duration, and `SLACK_S` more. One run that is repeated doubles it. */
const GROWTH_MAX = 2;
const SLACK_S = 30;

export function readDurations(): Durations {
  return JSON.parse(readFileSync(FILE, 'utf8'));
}

/** The guards of a file have an entry of their own. */
export function keyOf({ path, titles }: JestFile): string {
  return titles === undefined ? path : `${path} (guards)`;
}

/** A file that takes less than half a second needs no entry, and a slice does not say how long its file takes. */
export function storeDurations(timed: readonly Timed[]): void {
  const measured = timed.filter(({ slice }) => slice === undefined);
  const all = { ...readDurations(), ...Object.fromEntries(measured.map((file) => [keyOf(file), file.seconds])) };
  const entries = Object.keys(all)
    .sort()
    .map((key) => [key, Math.round(all[key]!)] as const)
    .filter(([, seconds]) => seconds > 0);
  writeFileSync(FILE, `${JSON.stringify(Object.fromEntries(entries), null, 2)}\n`);
}

/** Returns a line for each file that took longer than its budget. On a machine that slows all files down, the budgets grow as much. */
export function overBudget(timed: readonly Timed[], stored: Durations): string[] {
  const storedOf = (file: Timed) => stored[keyOf(file)] ?? 0;
  return timed.flatMap((file) => {
    const others = timed.filter((other) => other !== file && other.slice === undefined && storedOf(other) > 0);
    const ratios = others.map((other) => other.seconds / storedOf(other)).sort((a, b) => a - b);
    const slowness = Math.max(1, ratios[Math.floor(ratios.length / 2)] ?? 1);
    const budget = Math.round((GROWTH_MAX * storedOf(file) + SLACK_S) * slowness);
    if (file.seconds <= budget) return [];
    const command = `npm ${file.titles === undefined ? 'test' : 'run test:ci'} -- --store-durations ${file.path}`;
    const advice = `Make it quicker, or store its new duration: ${command}`;
    return `✗ ${keyOf(file)} took ${Math.round(file.seconds)} s, and its budget is ${budget} s. ${advice}`;
  });
}
