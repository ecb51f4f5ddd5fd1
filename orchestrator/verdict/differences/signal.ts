/** A signal is one figure of a member or of the clients over the cells of a run. Everything is compared in this form. Pure. */

import { firstWhere } from '../../../basics/first_where.ts';
import { isMasked, WORD } from '../../inputs/logs/patterns.ts';
import type { Difference, DifferenceChart } from '../../model/differences.ts';
import { formatValue } from '../../model/format.ts';
import type { Grid, Span } from '../../model/verdict.ts';

export type Unit = DifferenceChart['unit'];

export interface Signal {
  /** `usage` is what Gameday sees of a process or container, and `metric` what the member exports. */
  readonly source: 'usage' | 'link' | 'metric' | 'log' | 'route';
  /** The member, the group or the route. */
  readonly owner: string;
  /** For a link: the group at its other end. */
  readonly peer?: string | undefined;
  readonly title: string;
  readonly unit: Unit;
  /** Work may move between the signals of one family, as between the values of a label. */
  readonly family?: string;
  /** Whether it counts errors, warnings, or things that are thrown away. */
  readonly isError?: boolean;
  /** For a pattern of log lines: one of them, in quotes. */
  readonly quote?: string;
  /** Set for the lines of an access log. */
  readonly isAccess?: boolean;
  /** Set for the lines of a log that report an error, and no mere warning. */
  readonly isFailure?: boolean;
  /** Set if the values are estimated from a part of the data. */
  readonly isEstimate?: boolean;
  /** What the member may use of it, if that is known. */
  readonly limit?: number | undefined;
  /** For a rate the amount in each cell, and for a level its value at the cell's end. NaN where it is unknown. */
  readonly values: readonly number[];
}

/** The cells `from` up to, but without, `to`. */
export interface Range {
  readonly from: number;
  readonly to: number;
}

/** Divides time into cells. Each part has cells of its own length, so that a short time in a long run can be seen closely. */
export class Cells {
  /** The times at which the series are queried. */
  readonly grids: Grid[] = [];
  readonly edges: number[];

  constructor(start: number) {
    this.edges = [start];
  }

  /** Adds the cells up to `end`, and returns them. There are none if that time is too short. */
  extend(end: number, shortestMs: number, countMax: number): Range {
    const from = this.count;
    const start = this.edges[from]!;
    const count = Math.min(countMax, Math.floor((end - start) / shortestMs));
    if (count < 1) return { from, to: from };
    const stepMs = Math.floor((end - start) / count);
    this.grids.push({ fromMs: from === 0 ? start : start + stepMs, toMs: start + count * stepMs, stepMs });
    for (let cell = 1; cell <= count; cell++) this.edges.push(start + cell * stepMs);
    return { from, to: this.count };
  }

  get count(): number {
    return this.edges.length - 1;
  }

  spanOf({ from, to }: Range): Span {
    return { from: this.edges[from]!, to: this.edges[to]! };
  }

  secondsOf({ from, to }: Range): number {
    return (this.edges[to]! - this.edges[from]!) / 1000;
  }

  /** The first cell that ends after the time; `count` if there is none. */
  at(time: number): number {
    return Math.max(0, firstWhere(this.edges, (edge) => edge > time) - 1);
  }

  /** The edge of a point that Prometheus has returned. It may round a step down by a millisecond, so its points come a little early. */
  edgeAt(time: number): number {
    return firstWhere(this.edges, (edge) => edge >= time - 1);
  }
}

export function halves({ from, to }: Range): [Range, Range] {
  const middle = Math.floor((from + to) / 2);
  return [
    { from, to: middle },
    { from: middle, to },
  ];
}

export function isRate({ unit }: Signal): boolean {
  return unit.endsWith('/s') || unit === 'cores';
}

/** The known values in the range. */
export function valuesIn({ values }: Signal, { from, to }: Range): number[] {
  return values.slice(from, to).filter((value) => !Number.isNaN(value));
}

export function sumIn(signal: Signal, range: Range): number {
  return valuesIn(signal, range).reduce((sum, value) => sum + value, 0);
}

/** The seconds of the range in which the signal is known. */
export function secondsIn({ values }: Signal, { from, to }: Range, cells: Cells): number {
  let seconds = 0;
  for (let cell = Math.max(0, from); cell < to; cell++)
    if (!Number.isNaN(values[cell])) seconds += cells.secondsOf({ from: cell, to: cell + 1 });
  return seconds;
}

/** The amount in a second, or the mean level. NaN if the signal is unknown in the range. */
export function meanIn(signal: Signal, range: Range, cells: Cells): number {
  return sumIn(signal, range) / (isRate(signal) ? secondsIn(signal, range, cells) : valuesIn(signal, range).length);
}

/** Adds up the signals that have the same key. A rate is unknown where one of its parts is, and a level where all are. */
export function summed(signals: Iterable<Signal>, keyOf = identityOf): Signal[] {
  const sums = new Map<string, Signal>();
  for (const signal of signals) {
    const add = (one: number, other: number) => (isRate(signal) ? one + other : addKnown(one, other));
    const known = sums.get(keyOf(signal));
    const values = known?.values.map((value, cell) => add(value, signal.values[cell]!)) ?? signal.values;
    sums.set(keyOf(signal), { ...(known ?? signal), values, isEstimate: known?.isEstimate || signal.isEstimate });
  }
  return [...sums.values()];
}

function addKnown(one: number, other: number): number {
  return Number.isNaN(one) ? other : one + (other || 0);
}

function identityOf({ source, owner, peer, title }: Signal): string {
  return `${source} ${owner} ${peer} ${title}`;
}

export function chartOf(signal: Signal, cells: Cells): DifferenceChart {
  const points = signal.values.map((value, cell) => {
    const shown = isRate(signal) ? value / cells.secondsOf({ from: cell, to: cell + 1 }) : value;
    return [cells.edges[cell + 1]!, Number.isFinite(shown) ? Number(shown.toPrecision(4)) : null] as const;
  });
  return { title: signal.title, unit: signal.unit, points };
}

/** Returns what differences about the same figure share. The lines of one pattern differ in their numbers. */
export function figureOf({ subject, chart: { title } }: Difference): string {
  return `${subject} ${title.startsWith('lines "') ? title.replace(WORD, (word) => (isMasked(word) ? '' : word)) : title}`;
}

const FORMATS: Readonly<Record<Unit, string>> = {
  bytes: 'bytes',
  'bytes/s': 'Bps',
  count: 'none',
  'count/s': 'ops',
  seconds: 's',
  cores: 'percentunit',
  ratio: 'percentunit',
};

/** Formats a value of a signal, with two digits unless it is a large count. */
export function valueText(value: number, unit: Unit): string {
  if (value === 0) return '0';
  const isRounded = unit !== 'bytes' && (unit !== 'count' || value < 10);
  return formatValue(isRounded ? Number(value.toPrecision(2)) : Math.round(value), FORMATS[unit]);
}
