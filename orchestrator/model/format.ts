/**
 * Formats numbers, times and durations for display. The report's script includes this file, so it must import nothing.
 */

const SI = ['', ' K', ' M', ' G', ' T', ' P'];
const IEC = ['B', 'KiB', 'MiB', 'GiB', 'TiB', 'PiB'];

/** Formats a number with about three significant digits or all whole digits, and never with an exponent. */
function plain(value: number, decimals?: number): string {
  if (Math.abs(value) >= 1000) return Math.round(value).toLocaleString('en-US');
  if (decimals !== undefined) return value.toFixed(decimals);
  const magnitude = Math.abs(value);
  if (magnitude === 0) return '0';
  if (magnitude >= 100) return value.toFixed(0);
  const digits = magnitude >= 10 ? 1 : magnitude >= 1 ? 2 : Math.min(6, 2 - Math.floor(Math.log10(magnitude)));
  return String(Number(value.toFixed(digits)));
}

function scaled(value: number, base: number, names: readonly string[], decimals?: number): string {
  let step = 0;
  let rest = value;
  while (Math.abs(rest) >= base && step < names.length - 1) {
    rest /= base;
    step += 1;
  }
  return `${plain(rest, step === 0 && base === 1024 ? 0 : decimals)}${names[step]}`;
}

/** Formats seconds with a suitable unit: `850 µs`, `12.3 ms`, `1.25 s`, `4 min 10 s`. */
export function formatSeconds(seconds: number, decimals?: number): string {
  const magnitude = Math.abs(seconds);
  if (magnitude === 0) return '0 s';
  if (magnitude < 0.001) return `${plain(seconds * 1e6, decimals)} µs`;
  if (magnitude < 1) return `${plain(seconds * 1e3, decimals)} ms`;
  if (magnitude < 120) return `${plain(seconds, decimals)} s`;
  const whole = Math.round(magnitude);
  const sign = seconds < 0 ? '-' : '';
  if (whole < 7200) return `${sign}${Math.floor(whole / 60)} min${whole % 60 === 0 ? '' : ` ${whole % 60} s`}`;
  const minutes = Math.round(whole / 60);
  return `${sign}${Math.floor(minutes / 60)} h${minutes % 60 === 0 ? '' : ` ${minutes % 60} min`}`;
}

type Formatter = (value: number, decimals?: number) => string;

/** Grafana's unit ids that the dashboards use. */
const UNITS: Readonly<Record<string, Formatter>> = {
  s: formatSeconds,
  bytes: (value, decimals) =>
    scaled(
      value,
      1024,
      IEC.map((unit) => ` ${unit}`),
      decimals,
    ),
  Bps: (value, decimals) =>
    scaled(
      value,
      1024,
      IEC.map((unit) => ` ${unit}/s`),
      decimals,
    ),
  // Exactly 0 % and 100 % need no decimals.
  percentunit: (value, decimals) => `${plain(value * 100, value === 1 || value === 0 ? 0 : decimals)} %`,
  ops: (value, decimals) => `${scaled(value, 1000, SI, decimals)}/s`,
  short: (value, decimals) => scaled(value, 1000, SI, decimals),
  none: (value, decimals) => plain(value, decimals),
};

/**
 * Formats a value with one of Grafana's units, and a missing value as `–`. An unknown unit is printed after the number.
 */
export function formatValue(value: number | null | undefined, unit: string, decimals?: number): string {
  if (value === null || value === undefined || Number.isNaN(value)) return '–';
  if (!Number.isFinite(value)) return value > 0 ? '∞' : '-∞';
  const format = UNITS[unit];
  return format === undefined ? `${plain(value, decimals)} ${unit}` : format(value, decimals);
}

/** Formats the milliseconds since the start of the load, as in `+0:25`, `+0:25.4` or `+1:02:03`. */
export function formatOffset(ms: number, decimals = 0): string {
  const seconds = (Math.abs(ms) / 1000).toFixed(decimals);
  const total = Math.floor(Number(seconds));
  const fraction = decimals === 0 ? '' : seconds.slice(-decimals - 1);
  const two = (value: number) => String(value).padStart(2, '0');
  const hours = Math.floor(total / 3600);
  const minutes = Math.floor((total % 3600) / 60);
  const clock = hours > 0 ? `${hours}:${two(minutes)}:${two(total % 60)}` : `${minutes}:${two(total % 60)}`;
  return `${ms < 0 && Number(seconds) > 0 ? '-' : '+'}${clock}${fraction}`;
}

/** Formats epoch milliseconds as in `2026-03-04 03:00:25 UTC`. */
export function formatInstant(ms: number): string {
  return `${new Date(ms).toISOString().slice(0, 19).replace('T', ' ')} UTC`;
}

/** Formats epoch milliseconds as the time of day in UTC, such as `03:00:25`. */
export function formatClock(ms: number): string {
  return new Date(ms).toISOString().slice(11, 19);
}
