/**
 * Writes the record of a load while it runs. Operations come from the history if there is one, since it has their exact times. All
 * else comes from the sums that k6 pushes, or from its samples.
 */
import { existsSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import { readNewLines } from '../files/growing_file.ts';
import { type Positions, RequestReader, RequestWriter } from '../inputs/requests/file.ts';
import { batchOfHistory, batchOfSample } from '../inputs/requests/lines.ts';
import { PROCESSES_AT_ONCE, type PushQueries, PushReader } from '../inputs/requests/pushed.ts';
import type { RunRecord } from '../model/record.ts';
import { type Batch, PUSH_MS, type TakeBatch } from '../model/requests/batch.ts';
import { TagFilter } from '../model/requests/tags.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { historyFile } from '../model/segment.ts';
import { SLOT_MS } from '../model/timeline/gaps.ts';

/** Samples cost k6 much more than sums. It writes them only for a load that needs each request, or has no other source. */
export function needsSamples({ endsAtRecovery, capacity, history, own }: LoadPlan, hasPrometheus: boolean): boolean {
  return (endsAtRecovery === true && capacity === undefined) || (!hasPrometheus && (!history || own !== undefined));
}

export const samplesFile = (segment: number) => `.k6-samples-${segment}`;

export class Recorder {
  readonly #directory: string;
  readonly #writer: RequestWriter;
  readonly #filter = new TagFilter();
  readonly #pushes: PushReader | undefined;
  #positions: Positions | undefined;
  /** The batches that are not written yet. Those with the same key are one. */
  readonly #pending = new Map<string | number, Batch>();
  /** How many batches were stored before the run was resumed. */
  earlierBatches = 0;

  constructor(directory: string, { scenario, startedAt }: RunRecord, api: PushQueries | undefined) {
    this.#directory = directory;
    this.#writer = new RequestWriter(directory);
    this.#pushes = api && !needsSamples(scenario.load, true) ? new PushReader(api, startedAt) : undefined;
  }

  /**
   * Stores what has ended since the last call, and passes it on. If Prometheus fails, it rejects after storing the rest.
   * @param takeEarlier gets what was stored before the run was resumed
   */
  async record(take: TakeBatch, takeEarlier?: TakeBatch): Promise<void> {
    this.#positions ??= await this.#earlierPositions(takeEarlier);
    const positions = this.#positions;
    const moved: Positions = {};
    try {
      await this.#pushes?.read((batch) => this.#add(batch, PUSH_MS));
    } finally {
      await this.#follow(samplesFile, moved, (line) => this.#add(batchOfSample(line), 0));
      // An operation is in the history before k6 counts it, so the history is read last.
      const counted = [...this.#pending].filter(([, { kind }]) => kind === 'operation');
      await this.#follow(historyFile, moved, (line) => {
        const batch = batchOfHistory(line);
        if (batch !== undefined) moved.timed = batch.to;
        this.#add(batch, SLOT_MS);
      });
      Object.assign(positions, moved);
      if ('timed' in positions) for (const [key] of counted) this.#pending.delete(key);
      for (const batch of [...this.#pending.values()].sort((one, other) => one.to - other.to)) {
        const stored = batch.isPushed ? batch : { ...batch, tags: this.#filter.apply(batch.tags) };
        this.#writer.add(stored);
        take(stored);
      }
      this.#pending.clear();
      this.#writer.flush({ ...moved, pushed: this.#pushes?.readUntil ?? 0 });
    }
  }

  /** Removes the samples, which are large and hold whole URLs. */
  close(): void {
    for (const file of this.#files(samplesFile)) rmSync(join(this.#directory, file));
  }

  /** A resumed run goes on where the killed one stopped reading. */
  async #earlierPositions(take: TakeBatch | undefined): Promise<Positions> {
    const reader = new RequestReader(this.#directory);
    this.earlierBatches = 0;
    await reader.read((batch) => {
      this.earlierBatches += 1;
      take?.(batch);
    });
    if (reader.positions.pushed) await this.#pushes?.skipTo(reader.positions.pushed);
    return reader.positions;
  }

  #files(fileOf: (segment: number) => string): string[] {
    const files: string[] = [];
    while (existsSync(join(this.#directory, fileOf(files.length)))) files.push(fileOf(files.length));
    return files;
  }

  async #follow(fileOf: (segment: number) => string, moved: Positions, take: (line: string) => void): Promise<void> {
    for (const file of this.#files(fileOf).slice(-PROCESSES_AT_ONCE)) {
      const start = this.#positions![file] ?? 0;
      const end = await readNewLines(join(this.#directory, file), start, take);
      if (end > start) moved[file] = end;
    }
  }

  /** Joins a batch with those of the same tags that ended in the same slot. Pushed series that differ by an id become one. */
  #add(batch: Batch | undefined, givenSlotMs: number): void {
    if (batch === undefined) return;
    const { kind, to } = batch;
    const slotMs = kind === 'waiting' ? PUSH_MS : givenSlotMs;
    const tags = batch.isPushed ? this.#filter.apply(batch.tags) : batch.tags;
    const isAlone = slotMs === 0 || kind === 'users';
    const key = isAlone ? this.#pending.size : JSON.stringify([kind, tags, slotMs, Math.floor(to / slotMs)]);
    const known = this.#pending.get(key) ?? batch;
    if (known !== batch) known.tally.add(batch.tally);
    const [startedAt, from] = [Math.min(known.startedAt, batch.startedAt), Math.min(known.from, batch.from)];
    this.#pending.set(key, { ...known, tags, startedAt, from, to: Math.max(known.to, to) });
  }
}
