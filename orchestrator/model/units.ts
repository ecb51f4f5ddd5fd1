/** Durations, rates and percentages as people write them in a scenario, and back. Expected mistakes are `undefined`. */
import type { Objective } from './scenario.ts';

const MILLISECONDS: Readonly<Record<string, number>> = {
  ns: 1e-6,
  us: 1e-3,
  µs: 1e-3,
  μs: 1e-3,
  ms: 1,
  s: 1000,
  m: 60_000,
  min: 60_000,
  h: 3_600_000,
  d: 86_400_000,
  w: 7 * 86_400_000,
  y: 365 * 86_400_000,
};
const NUMBER = '(\\d+(?:\\.\\d+)?)';

/** `1m30s`, `90 s`, `1.5h`, `2 min 5 s`, `0`: what Go and Prometheus take, and what Gameday prints. The schema of scenarios has the same. */
export const DURATION = '(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)';
const WHOLE_DURATION = new RegExp(`^${DURATION}$`);

const RATE = new RegExp(`^${NUMBER}/(s|m|h)$`);
const PERCENT = new RegExp(`^${NUMBER}\\s*%$`);

/** `1m30s` → 90000 (whole milliseconds). */
export function parseDuration(text: string): number | undefined {
  const duration = milliseconds(text);
  return duration === undefined ? undefined : Math.round(duration);
}

function milliseconds(text: string): number | undefined {
  if (!WHOLE_DURATION.test(text)) return undefined;
  const parts = text.toLowerCase().matchAll(/([\d.]+)\s*([a-zµμ]+)/g);
  return [...parts].reduce((sum, [, amount, unit]) => sum + Number(amount) * MILLISECONDS[unit!]!, 0);
}

/** `120/m` → 2 (a second). */
export function parseRate(text: string): number | undefined {
  const match = RATE.exec(text);
  return match ? (Number(match[1]) * 1000) / MILLISECONDS[match[2]!]! : undefined;
}

/** `99.9%` → 0.999. Rounded to twelve digits, so that the ratio is the decimal number that was meant. */
export function parsePercent(text: string): number | undefined {
  const match = PERCENT.exec(text);
  return match ? Number((Number(match[1]) / 100).toPrecision(12)) : undefined;
}

const DATA_RATE = new RegExp(`^${NUMBER}\\s*(B|[kK]B|MB)/s$`);
const BYTES: Readonly<Record<string, number>> = { B: 1, kB: 1000, KB: 1000, MB: 1_000_000 };

/** `100KB/s` → 100000 (bytes a second). */
export function parseDataRate(text: string): number | undefined {
  const match = DATA_RATE.exec(text);
  return match ? Number(match[1]) * BYTES[match[2]!]! : undefined;
}

/** `-1.5s` → -1500 (milliseconds). */
export function parseOffset(text: string): number | undefined {
  const size = parseDuration(text.replace(/^[+-]/, ''));
  return size === undefined ? undefined : text.startsWith('-') ? -size : size;
}

export function parseObjective(text: string): Objective | undefined {
  const duration = milliseconds(text);
  if (duration !== undefined) return { unit: 'seconds', value: duration / 1000 };
  const ratio = parsePercent(text);
  if (ratio !== undefined) return { unit: 'ratio', value: ratio };
  const rate = parseRate(text);
  if (rate !== undefined) return { unit: 'per_second', value: rate };
  return undefined;
}

/** As it is written in a scenario: 90000 → `1m30s`, 1500 → `1.5s`, 250 → `250ms`. */
export function durationLiteral(milliseconds: number): string {
  const ms = Math.round(milliseconds);
  if (ms < 1000) return `${ms}ms`;
  if (ms < 60_000) return `${Number((ms / 1000).toFixed(1))}s`;
  const totalSeconds = Math.round(ms / 1000);
  const parts = [
    [Math.floor(totalSeconds / 3600), 'h'],
    [Math.floor((totalSeconds % 3600) / 60), 'm'],
    [totalSeconds % 60, 's'],
  ] as const;
  return parts
    .filter(([value]) => value > 0)
    .map(([value, unit]) => `${value}${unit}`)
    .join('');
}
