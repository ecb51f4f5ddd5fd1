/** Finds the patterns of log lines that are new around a failure: those that did not occur while all was well. */

import type { LogLine, LogSource } from '../../inputs/logs/lines.ts';
import { isAboutData, isAlarming, LogPatterns } from '../../inputs/logs/patterns.ts';
import { readableLine } from '../../inputs/logs/readable.ts';
import { totalMs } from '../../model/spans.ts';
import type { Span } from '../../model/verdict.ts';
import { distance, type FailureTimes, SLACK_MS } from './failure_times.ts';
import type { Suspicion } from './suspects.ts';

/** A new pattern in one log, with its first line of the failure, or else the nearest one. */
export interface NewLine {
  readonly pattern: number;
  readonly source: LogSource;
  readonly line: LogLine;
  /** The number of its lines in all logs, from the start of the load to its shutdown. */
  readonly count: number;
  /** When the last of them arrived. */
  readonly until: number;
  /** Whether it also occurred in an earlier fault, which did no harm. */
  readonly wasHarmless: boolean;
  /** Whether the same process also logged it when it first started. */
  readonly wasAtStart: boolean;
  /** Whether it goes on after a heal from which the system has not recovered. */
  readonly goesOn: boolean;
  readonly suspicion: Suspicion | undefined;
}

/** What one log has of one pattern. */
interface Sighting {
  readonly id: number;
  readonly source: LogSource;
  /** The number of its lines in each period. */
  readonly periods: Partial<Record<Period, number>>;
  count: number;
  until: number;
  /** The number of its lines in `FailureTimes.unhealed`. */
  late: number;
  nearest?: { readonly line: LogLine; readonly distance: number; readonly isStopping: boolean };
}

type Suspect = (source: LogSource) => Suspicion | undefined;

type Period = 'start-up' | 'well' | 'harmless fault' | 'failure' | 'later' | 'shutdown';

/** A pattern with this many lines that begins with the load is its routine, such as a log of requests. */
const ROUTINE_LINES = 5;
/** An error that occurred before is still new if the failure has it this many times as often. */
const SURGE = 5;
/** A node that is ready may still be starting this long into the load, as a follower that syncs for the first time. */
const LATE_START_MS = 10_000;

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
    if (isFirst) own.set(id, { id, source, periods: {}, count: 0, until: 0, late: 0 });
    const sighting = own.get(id)!;
    const period = this.#period(line.at, isFirst);
    sighting.periods[period] = (sighting.periods[period] ?? 0) + 1;
    if (period === 'start-up' || period === 'shutdown') return { id, isFirst };
    sighting.count += 1;
    sighting.until = line.at;
    if (distance(line.at, this.#times.unhealed) === 0) sighting.late += 1;
    if (sighting.nearest?.distance === 0) return { id, isFirst };
    const away = distance(line.at, this.#times.failing);
    if (away < (sighting.nearest?.distance ?? Number.POSITIVE_INFINITY))
      sighting.nearest = { line, distance: away, isStopping: distance(line.at, stops) === 0 };
    return { id, isFirst };
  }

  /** Returns the new lines, and for each log the ids of its new patterns. */
  finish(suspicionOf: Suspect): { readonly lines: NewLine[]; readonly ids: Map<LogSource, number[]> } {
    const all = [...this.#sightings.values()].flatMap((own) => [...own.values()]);
    const patterns = [...Map.groupBy(all, ({ id }) => this.#patterns.resolve(id)).values()];
    let found = patterns
      .filter((each) => !occurs(each, 'well') || this.#surges(each, 'well'))
      .flatMap((each) => this.#newLines(each, suspicionOf));
    if (found.length === 0 && this.#times.isWellInDoubt)
      found = patterns.flatMap((each) => this.#newLines(each, suspicionOf)).filter(({ line }) => alarms(line));
    const bySource = [...Map.groupBy(found, ({ source }) => source)];
    return { lines: found, ids: new Map(bySource.map(([source, own]) => [source, own.map(({ id }) => id)])) };
  }

  /** @param sightings those of one pattern */
  #newLines(sightings: readonly Sighting[], suspicionOf: Suspect): (NewLine & { readonly id: number })[] {
    if (!occurs(sightings, 'failure') && !occurs(sightings, 'later')) return [];
    const count = sightings.reduce((sum, each) => sum + each.count, 0);
    const until = Math.max(...sightings.map((each) => each.until));
    const beginsWithLoad = ({ nearest }: Sighting) =>
      nearest !== undefined && nearest.line.at < this.#times.start + SLACK_MS && !alarms(nearest.line);
    if (count >= ROUTINE_LINES && sightings.some(beginsWithLoad)) return [];
    // What other nodes logged at their start is still news from this one: a former leader that syncs as a follower.
    const started = new Set(
      sightings
        .filter((each) => occurs([each], 'start-up') && !this.#surges([each], 'start-up'))
        .map(({ source }) => source),
    );
    const wasHarmless = occurs(sightings, 'harmless fault');
    return sightings.flatMap(({ id, source, nearest, late }) => {
      const about = { wasAtStart: started.has(source), goesOn: late > 1, suspicion: suspicionOf(source) };
      if (nearest === undefined) return [];
      const { line, isStopping } = nearest;
      // A member that comes back wrong may say so in the words of its first start. Where data are wrong, it need not be named.
      const mayExplain = about.suspicion === 'named' || (this.#times.isOfData && isAboutData(readableLine(line.text)));
      if (about.wasAtStart && !mayExplain) return [];
      // Of a shutdown that a fault has ordered, only an error that the last shutdown lacks is news.
      if (isStopping && (occurs(sightings, 'shutdown') || !alarms(line))) return [];
      return [{ id, pattern: this.#patterns.resolve(id), source, line, count, until, wasHarmless, ...about }];
    });
  }

  /** Whether an error is far more frequent in the failure, by its count and, against the load before, by its rate. */
  #surges(sightings: readonly Sighting[], before: 'start-up' | 'well'): boolean {
    const { failing, well } = this.#times;
    const longer = before === 'well' ? Math.max(1, totalMs(failing) / totalMs(well)) : 1;
    const isFrequent = linesIn(sightings, 'failure') >= SURGE * longer * linesIn(sightings, before);
    return isFrequent && sightings.some(({ nearest }) => alarms(nearest?.line));
  }

  #period(at: number, isFirst: boolean): Period {
    const { start, failing, well } = this.#times;
    if (!Number.isFinite(at)) return 'shutdown';
    if (at >= failing[0]!.from) return distance(at, failing) === 0 ? 'failure' : 'later';
    if (at < start) return 'start-up';
    if (distance(at, well) > 0) return 'harmless fault';
    return isFirst && at < start + LATE_START_MS ? 'start-up' : 'well';
  }
}

function linesIn(sightings: readonly Sighting[], period: Period): number {
  return sightings.reduce((sum, { periods }) => sum + (periods[period] ?? 0), 0);
}

function occurs(sightings: readonly Sighting[], period: Period): boolean {
  return linesIn(sightings, period) > 0;
}

function alarms(line: LogLine | undefined): boolean {
  return line !== undefined && isAlarming(readableLine(line.text));
}
