/** Finds the patterns of log lines that are new around a failure: those that did not occur while all was well. */

import { groupBy } from '../../../basics/group_by.ts';
import { isSerious, type LogLine, LogPatterns, type LogSource, readableLine } from '../../inputs/index.ts';
import type { Span } from '../../model/index.ts';
import { distance, type FailureTimes, SLACK_MS } from './failure_times.ts';

/** A new pattern in one log, with its first line of the failure, or else the nearest one. */
export interface NewLine {
  readonly pattern: number;
  readonly source: LogSource;
  readonly line: LogLine;
  /** The number of its lines in all logs, from the start of the load to its shutdown. */
  readonly count: number;
  /** Whether it also occurred in an earlier fault, which did no harm. */
  readonly wasHarmless: boolean;
}

/** What one log has of one pattern. */
interface Sighting {
  readonly id: number;
  readonly source: LogSource;
  readonly periods: Set<Period>;
  count: number;
  nearest?: { readonly line: LogLine; readonly distance: number; readonly isStopping: boolean };
}

type Period = 'start-up' | 'well' | 'harmless fault' | 'failure' | 'shutdown';

/** A pattern with this many lines that begins with the load is its routine, such as a log of requests. */
const ROUTINE_LINES = 5;
const LOSS = /\b(?:drop|discard|los[est]|skip|ignor|evict)/i;

export class Novelty {
  readonly #times: FailureTimes;
  readonly #patterns = new LogPatterns();
  readonly #sightings = new Map<LogSource, Map<number, Sighting>>();

  constructor(times: FailureTimes) {
    this.#times = times;
  }

  /**
   * Takes a line, which has no finite time if it belongs to the shutdown.
   * @param stops the times at which a fault had asked the line's writer to shut down
   * @returns the id of its pattern, and whether it is the first of that pattern in this log
   */
  add(source: LogSource, line: LogLine, stops: readonly Span[]): { id: number; isFirst: boolean } {
    const id = this.#patterns.add(readableLine(line.text));
    if (!this.#sightings.has(source)) this.#sightings.set(source, new Map());
    const own = this.#sightings.get(source)!;
    const isFirst = !own.has(id);
    if (isFirst) own.set(id, { id, source, periods: new Set(), count: 0 });
    const sighting = own.get(id)!;
    const period = this.#period(line.at);
    sighting.periods.add(period);
    if (period === 'start-up' || period === 'shutdown') return { id, isFirst };
    sighting.count += 1;
    if (sighting.nearest?.distance === 0) return { id, isFirst };
    const away = distance(line.at, this.#times.failing);
    if (away < (sighting.nearest?.distance ?? Number.POSITIVE_INFINITY))
      sighting.nearest = { line, distance: away, isStopping: distance(line.at, stops) === 0 };
    return { id, isFirst };
  }

  /** Returns the new lines, and for each log the ids of its new patterns. */
  finish(): { readonly lines: NewLine[]; readonly ids: Map<LogSource, number[]> } {
    const all = [...this.#sightings.values()].flatMap((own) => [...own.values()]);
    const patterns = [...groupBy(all, ({ id }) => this.#patterns.resolve(id)).values()];
    let found = patterns.filter((each) => !occurs(each, 'well')).flatMap((each) => this.#newLines(each));
    if (found.length === 0 && this.#times.isWellInDoubt)
      found = patterns.flatMap((each) => this.#newLines(each)).filter(({ line }) => isAlarming(line));
    const bySource = [...groupBy(found, ({ source }) => source)];
    return { lines: found, ids: new Map(bySource.map(([source, own]) => [source, own.map(({ id }) => id)])) };
  }

  /** @param sightings those of one pattern */
  #newLines(sightings: readonly Sighting[]): (NewLine & { readonly id: number })[] {
    if (!occurs(sightings, 'failure')) return [];
    const count = sightings.reduce((sum, each) => sum + each.count, 0);
    const beginsWithLoad = ({ nearest }: Sighting) =>
      nearest !== undefined && nearest.line.at < this.#times.start + SLACK_MS && !isAlarming(nearest.line);
    if (count >= ROUTINE_LINES && sightings.some(beginsWithLoad)) return [];
    // What other nodes logged at their start is still news from this one: a former leader that syncs as a follower.
    const started = new Set(sightings.filter(({ periods }) => periods.has('start-up')).map(({ source }) => source));
    const wasHarmless = occurs(sightings, 'harmless fault');
    return sightings.flatMap(({ id, source, nearest }) => {
      if (nearest === undefined || started.has(source)) return [];
      const { line, isStopping } = nearest;
      // Of a shutdown that a fault has ordered, only an error that the last shutdown lacks is news.
      if (isStopping && (occurs(sightings, 'shutdown') || !isAlarming(line))) return [];
      return [{ id, pattern: this.#patterns.resolve(id), source, line, count, wasHarmless }];
    });
  }

  #period(at: number): Period {
    const { start, failing, well } = this.#times;
    if (!Number.isFinite(at)) return 'shutdown';
    if (at >= failing[0]!.from) return 'failure';
    if (at < start) return 'start-up';
    return distance(at, well) === 0 ? 'well' : 'harmless fault';
  }
}

function occurs(sightings: readonly Sighting[], period: Period): boolean {
  return sightings.some(({ periods }) => periods.has(period));
}

function isAlarming({ text }: LogLine): boolean {
  const readable = readableLine(text);
  return isSerious(readable) || LOSS.test(readable);
}
