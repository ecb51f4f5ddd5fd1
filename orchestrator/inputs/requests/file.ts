/**
 * `requests.ndjson`, the record of a load. It only grows, so it can be read during the run.
 *
 * ```
 * {"version":1}
 * {"series":0,"kind":"http","tags":{"method":"GET","name":"cart","status":"200"},"isPushed":true}
 * [series, to, to − from, to − startedAt, count, failed, microseconds, bucket, durations in it, bucket, …]
 * {"read":{"pushed":1800000000000,"history/0.ndjson":4096}}
 * ```
 *
 * A later line may give the number of a series another meaning. `read` says how far the sources were read, for `gameday resume`.
 * Rows count only once it follows, since a resumed run reads them from their sources again otherwise.
 */
import { appendFileSync, existsSync } from 'node:fs';
import { join } from 'node:path';
import { readNewLines } from '../../files/growing_file.ts';
import { RUN_FILES, type RunRecord } from '../../model/record.ts';
import type { Batch, TakeBatch } from '../../model/requests/batch.ts';
import { RequestTally } from '../../model/requests/tally.ts';
import { parsed } from '../history/timings.ts';
import { type PushQueries, readStoredPushes } from './pushed.ts';

const VERSION = 1;
/** After this many series their numbers begin again, so that neither writer nor reader has to remember more. */
const SERIES_MAX = 10_000;

type Series = Pick<Batch, 'kind' | 'tags' | 'isPushed'>;
export type Positions = Record<string, number>;

export interface RequestSource {
  readonly record: RunRecord;
  readonly runDirectory: string;
  /** The stored series of the run. They stand in for the record in simulated runs, and in those of releases before 0.6.0. */
  readonly api?: PushQueries | undefined;
  readonly signal?: AbortSignal | undefined;
}

/**
 * Passes on all batches of a run, those of setup() and teardown() included, in constant memory.
 * @param edges the times that the caller tells apart. Stored series are read in long steps, which end there.
 */
export async function readRequests(source: RequestSource, take: TakeBatch, edges: readonly number[] = []) {
  const { record, runDirectory, api, signal } = source;
  const guarded: TakeBatch = (batch) => {
    signal?.throwIfAborted();
    take(batch);
  };
  if (existsSync(join(runDirectory, RUN_FILES.requests))) await new RequestReader(runDirectory).read(guarded);
  else if (api !== undefined && record.load !== null) await readStoredPushes(api, record, edges, guarded);
}

export class RequestReader {
  readonly #file: string;
  readonly #series = new Map<number | undefined, Series>();
  #position = 0;
  #unconfirmed: Batch[] = [];
  /** How far the writer had read its sources. */
  readonly positions: Positions = {};

  constructor(runDirectory: string) {
    this.#file = join(runDirectory, RUN_FILES.requests);
  }

  /** Passes on what was written since the last call. It skips a damaged line, and rejects if the version is unknown. */
  async read(take?: TakeBatch): Promise<void> {
    this.#position = await readNewLines(this.#file, this.#position, (line) => {
      if (line.startsWith('[')) return take && this.#addRow(parsed<number[]>(line));
      const entry = parsed<Series & { version: number; series: number; read: Positions }>(line);
      const { version = VERSION, series, kind, tags, isPushed } = entry;
      if (version !== VERSION)
        throw new Error(`${this.#file} has version ${version}: use the Gameday version that wrote it`);
      if (kind && tags) this.#series.set(series, { kind, tags, isPushed });
      if (entry.read) for (const batch of this.#unconfirmed) take?.(batch);
      if (entry.read || entry.version) this.#unconfirmed = [];
      Object.assign(this.positions, entry.read);
    });
  }

  #addRow(row: Partial<number[]>): void {
    const series = this.#series.get(row[0]);
    if (series === undefined || !row.every(Number.isFinite)) return;
    const [, to = 0, endedMs = 0, startedMs = 0, count, failed, microseconds = 0] = row;
    const tally = new RequestTally(count, failed, microseconds / 1e6);
    for (let place = 8; place < row.length; place += 2) tally.buckets.set(row[place - 1]!, row[place]!);
    const { kind, tags, isPushed } = series;
    this.#unconfirmed.push({ kind, tags, isPushed, startedAt: to - startedMs, from: to - endedMs, to, tally });
  }
}

const lineOf = (entry: object) => `${JSON.stringify(entry)}\n`;

export class RequestWriter {
  readonly #file: string;
  readonly #numbers = new Map<string, number>();
  #text: string;

  constructor(runDirectory: string) {
    this.#file = join(runDirectory, RUN_FILES.requests);
    // A killed run may have left half a line.
    this.#text = (existsSync(this.#file) ? '\n' : '') + lineOf({ version: VERSION });
  }

  add({ kind, tags, isPushed, startedAt, from, to, tally }: Batch): void {
    const key = JSON.stringify([kind, tags, isPushed]);
    if (!this.#numbers.has(key)) {
      if (this.#numbers.size === SERIES_MAX) this.#numbers.clear();
      this.#text += lineOf({ series: this.#numbers.size, kind, tags, isPushed });
      this.#numbers.set(key, this.#numbers.size);
    }
    const times = [to, to - from, to - startedAt].map(Math.round);
    const counts = [tally.count, Number(tally.failed.toFixed(3)), Math.round(tally.seconds * 1e6)];
    this.#text += lineOf([this.#numbers.get(key), ...times, ...counts, ...[...tally.buckets].flat()]);
  }

  flush(read: Positions): void {
    if (this.#text !== '') appendFileSync(this.#file, this.#text + lineOf({ read }));
    this.#text = '';
  }
}
