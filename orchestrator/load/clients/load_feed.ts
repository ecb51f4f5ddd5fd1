/** Follows a load while it runs: by its history, or else by the counts that k6 pushes. */
import { existsSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { parseTimedLine } from '../../inputs/history/timings.ts';
import type { Impact } from '../../model/impact.ts';
import type { RunRecord } from '../../model/record.ts';
import { historyFile } from '../../model/segment.ts';
import type { PromApi } from '../../programs/prometheus/api.ts';
import { GrowingFile } from './growing_file.ts';
import { OutageFinder } from './outages.ts';
import { PUSH_MS, PushedRequests } from './pushed_counts.ts';

export interface Seen {
  readonly finder: OutageFinder;
  readonly counted: Impact['counted'];
}

/** Only the k6 process that makes the load, the one before it and the one after it can write. */
const OPEN_FILES = 3;

export class LoadFeed {
  readonly #directory: string;
  readonly #pushed: PushedRequests;
  readonly #files: GrowingFile[] = [];
  readonly #ofHistory = new OutageFinder(0);
  readonly #ofCounts = new OutageFinder(PUSH_MS);

  constructor(directory: string, { load, pauses }: RunRecord, api: Pick<PromApi, 'samples'>) {
    this.#directory = directory;
    this.#pushed = new PushedRequests(api, { ...load!, from: pauses === undefined ? load!.from : Date.now() });
    // A resumed run has judged its earlier faults already.
    if (pauses !== undefined) this.#openNewFiles((file) => statSync(file).size);
  }

  /** Takes in what has ended since the last call. */
  async read(): Promise<Seen> {
    this.#openNewFiles(() => 0);
    for (const file of this.#files.slice(-OPEN_FILES)) file.read((line) => this.#addLine(line));
    if (this.#ofHistory.lastAt > 0) return { finder: this.#ofHistory, counted: 'operations' };
    for (const ended of await this.#pushed.read()) this.#ofCounts.add(ended);
    return { finder: this.#ofCounts, counted: this.#pushed.hasOperations ? 'operations' : 'requests' };
  }

  #openNewFiles(position: (file: string) => number): void {
    const next = () => join(this.#directory, historyFile(this.#files.length));
    while (existsSync(next())) this.#files.push(new GrowingFile(next(), position(next())));
  }

  #addLine(line: string): void {
    const timing = parseTimedLine(line);
    if (timing === undefined) return;
    const { kind, start, ms, outcome, shard } = timing;
    const name = shard === undefined ? `${kind}s` : `shard ${shard}`;
    const good = Number(outcome === 'ok');
    this.#ofHistory.add({ name, from: start, at: Math.round(start + ms!), good, bad: 1 - good });
  }
}
