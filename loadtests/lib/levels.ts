/** A load over time, and how a spike multiplies it. Gameday's profiles and a script's own executors both have this form. Pure. */

/** The corners of a line: iterations a second, or virtual users, over the time of the load. It is 0 before and after them. */
export type Levels = readonly (readonly [atMs: number, level: number])[];

export interface Spike {
  readonly atMs: number;
  readonly forMs: number;
  readonly factor: number;
}

export function levelAt(levels: Levels, ms: number): number {
  const next = levels.findIndex(([at]) => at > ms);
  return next <= 0 ? 0 : between(levels[next - 1]!, levels[next]!, ms);
}

function between([from, before]: Levels[number], [to, after]: Levels[number], ms: number): number {
  return before + ((after - before) * (ms - from)) / (to - from);
}

export function highestOf(levels: Levels): number {
  return Math.max(...levels.map(([, level]) => level));
}

/** Returns iterations, or user-seconds. */
export function areaOf(levels: Levels): number {
  const areas = levels.slice(1).map(([to, after], place) => {
    const [from, before] = levels[place]!;
    return ((before + after) * (to - from)) / 2000;
  });
  return areas.reduce((sum, area) => sum + area, 0);
}

export function times(levels: Levels, factor: number): Levels {
  return levels.map(([at, level]) => [at, level * factor]);
}

/** A spike begins and ends at once. Spikes that overlap multiply each other. */
export function withSpikes(levels: Levels, spikes: readonly Spike[] = []): Levels {
  if (spikes.length === 0) return levels;
  const edges = spikes.flatMap(({ atMs, forMs }) => [atMs, atMs + forMs]).sort((one, other) => one - other);
  const factorFrom = (ms: number) =>
    spikes.reduce((all, { atMs, forMs, factor }) => (atMs <= ms && ms < atMs + forMs ? all * factor : all), 1);
  const corners = levels.slice(1).flatMap((end, place) => {
    const start = levels[place]!;
    const cuts = [...new Set([start[0], ...edges.filter((at) => start[0] < at && at < end[0]), end[0]])];
    return cuts.slice(1).flatMap((to, cut) => {
      const from = cuts[cut]!;
      return [from, to].map((at) => [at, factorFrom(from) * between(start, end, at)] as const);
    });
  });
  return corners.filter((corner, place) => String(corner) !== String(corners[place - 1]));
}

/**
 * Returns k6's `stages` after the first corner.
 * @param targetOf turns a level into the whole number that k6 takes
 */
export function stagesOf(levels: Levels, targetOf: (level: number) => number): { target: number; duration: string }[] {
  return levels.slice(1).map(([at, level], place) => ({
    target: targetOf(level),
    duration: `${Math.round(at - levels[place]![0])}ms`,
  }));
}
