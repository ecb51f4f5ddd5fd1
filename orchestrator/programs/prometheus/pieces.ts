/** Splits queries over a long time into pieces, so that the memory for one query does not grow with the length of a run. */
import type { Grid, Span } from '../../model/verdict.ts';

/**
 * Prometheus holds every step of every series that a query reads, and refuses more than 11,000 steps. A chart has fewer
 * points than this, so a panel with `@ end()` is one query.
 */
const STEPS_MAX = 1000;
const SAMPLES_MS_MAX = 20 * 60_000;

/** Splits the grid into consecutive pieces of at most `steps` steps. */
export function piecesOf({ fromMs, toMs, stepMs }: Grid, steps = STEPS_MAX): Grid[] {
  const pieces: Grid[] = [];
  for (let first = fromMs; first <= toMs; first += steps * stepMs)
    pieces.push({ fromMs: first, toMs: Math.min(toMs, first + (steps - 1) * stepMs), stepMs });
  return pieces;
}

/**
 * Yields the stored samples of a selector in (from, to], oldest first. A series appears once for each piece in which it
 * has samples.
 */
export async function* samplesInPieces<Result>(
  api: { samples(selector: string, timeMs: number, rangeMs: number): Promise<Result> },
  selector: string,
  { from, to }: Span,
): AsyncGenerator<Result> {
  for (let first = from; first < to; first += SAMPLES_MS_MAX) {
    const last = Math.min(to, first + SAMPLES_MS_MAX);
    yield await api.samples(selector, last, last - first);
  }
}

interface Series<Point, Histogram> {
  readonly labels: Readonly<Record<string, string>>;
  readonly points: readonly Point[];
  readonly histograms: readonly Histogram[];
}

/** Joins the results of consecutive pieces into whole series. */
export function joined<Point, Histogram>(pieces: readonly Series<Point, Histogram>[][]): Series<Point, Histogram>[] {
  if (pieces.length === 1) return pieces[0]!;
  return [...Map.groupBy(pieces.flat(), ({ labels }) => keyOf(labels)).values()].map((parts) => ({
    labels: parts[0]!.labels,
    points: parts.flatMap(({ points }) => points),
    histograms: parts.flatMap(({ histograms }) => histograms),
  }));
}

/** Returns a key that is equal for equal label sets, whatever their order. */
export function keyOf(labels: Readonly<Record<string, string>>): string {
  return JSON.stringify(Object.entries(labels).sort(([one], [other]) => (one < other ? -1 : 1)));
}

/** Whether two series have the same value for each label that both have, apart from the metric's name. */
export function labelsAgree(one: Readonly<Record<string, string>>, other: Readonly<Record<string, string>>): boolean {
  return Object.entries(one).every(([name, value]) => name === '__name__' || (other[name] ?? value) === value);
}
