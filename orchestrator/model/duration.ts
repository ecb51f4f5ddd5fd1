/** Reads and writes durations. */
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

/**
 * The pattern of a duration: `1m30s`, `90 s`, `1.5h`, `2 min 5 s` or `0`. It covers the notations of Go and Prometheus
 * and what Gameday prints. The scenario schema has the same pattern.
 */
export const DURATION = '(0|(\\d+(\\.\\d+)?\\s*([nNuUµμmM]?[sS]|[mM]([iI][nN])?|[hHdDwWyY])\\s*)+)';
const WHOLE_DURATION = new RegExp(`^${DURATION}$`);
/** Prometheus is stricter: whole numbers, each unit once, the largest first. */
const PROMETHEUS_DURATION = /^(\d+y)?(\d+w)?(\d+d)?(\d+h)?(\d+m)?(\d+s)?(\d+ms)?$/;

/** Parses a duration into whole milliseconds: `1m30s` is 90000. Returns undefined for invalid text. */
export function parseDuration(text: string): number | undefined {
  const duration = milliseconds(text);
  return duration === undefined ? undefined : Math.round(duration);
}

/** Parses a duration like `parseDuration`, but does not round it. */
export function milliseconds(text: string): number | undefined {
  if (!WHOLE_DURATION.test(text)) return undefined;
  const parts = text.toLowerCase().matchAll(/([\d.]+)\s*([a-zµμ]+)/g);
  return [...parts].reduce((sum, [, amount, unit]) => sum + Number(amount) * MILLISECONDS[unit!]!, 0);
}

/**
 * Parses a duration in Prometheus' notation into milliseconds: `1h30m`, `250ms`, or a bare number of seconds as in
 * PromQL. Null if the text is invalid. Source: prometheus/common model.ParseDuration.
 */
export function parsePrometheusDuration(text: string): number | null {
  if (/^\d+(\.\d+)?$/.test(text)) return Math.round(Number(text) * 1000);
  return PROMETHEUS_DURATION.test(text) ? (parseDuration(text) ?? null) : null;
}

/** Formats a duration for display: `850 ms`, `12 s`, `12.5 s`, `3 min 20 s`, `2 h 5 min`. */
export function formatDuration(ms: number): string {
  if (ms < 1000) return `${Math.round(ms)} ms`;
  if (ms < 120_000) return `${Number((ms / 1000).toFixed(1))} s`;
  const seconds = Math.round(ms / 1000);
  const hours = Math.floor(seconds / 3600);
  const minutes = Math.floor(seconds / 60) % 60;
  const rest = seconds % 60;
  const parts =
    hours > 0 ? [`${hours} h`, minutes > 0 ? `${minutes} min` : ''] : [`${minutes} min`, rest > 0 ? `${rest} s` : ''];
  return parts.filter((part) => part !== '').join(' ');
}
