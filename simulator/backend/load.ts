/** Takes the place of k6: begins iterations when the profile says so, and leaves the same metrics, history and summary. */
import { appendFileSync, mkdirSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Operation } from '../../checkers/index.ts';
import { type LoadSize, plannedOperations, rateAt } from '../../loadtests/profiles.ts';
import type { RunDirectory } from '../../orchestrator/context/directory.ts';
import { isTimedLine, timedLine } from '../../orchestrator/inputs/history/timings.ts';
import { RUN_FILES } from '../../orchestrator/model/record.ts';
import type { LoadPlan } from '../../orchestrator/model/scenario.ts';
import { historyFile } from '../../orchestrator/model/segment.ts';
import type { ExponentialHistogram } from '../../orchestrator/programs/prometheus/histogram.ts';
import type { Second } from '../cluster/figures.ts';
import type { Machines } from '../cluster/machines.ts';
import type { ModelClients } from '../cluster/types.ts';
import type { Page } from './scraper.ts';

/** The schema of k6's native histograms: each bucket is 9 % wider than the one before. */
const SCHEMA = 3;
/** The index of the lowest bucket, at about 0.1 ms. It also counts faster operations. */
const BUCKET_MIN = -106;

export function sizeOf({ profile, ratePerSecond, durationMs }: LoadPlan): LoadSize {
  return { profile, ratePerSecond, durationSeconds: durationMs / 1000 };
}

interface LoadParts {
  readonly plan: LoadPlan;
  readonly machines: Machines;
  readonly clients: ModelClients;
  readonly directory: RunDirectory;
  readonly now: () => number;
}

export class SimulatedLoad {
  readonly #parts: LoadParts;
  readonly #buckets: number[] = [];
  readonly #lines: string[];
  #seconds = 0;
  #linesWritten = 0;
  #begun = 0;
  #isPacing = true;
  readonly #beginUs: number;
  #second = { served: 0, durations: [] as number[] };
  readonly planned: number;
  ended = 0;
  failed = 0;

  /** The load starts at once. */
  constructor(parts: LoadParts) {
    this.#parts = parts;
    this.#beginUs = parts.machines.now;
    this.planned = plannedOperations(sizeOf(parts.plan));
    this.#lines = [JSON.stringify({ header: { version: 1, segment: 0, runId: parts.directory.id } })];
    this.#pace(0, 0);
  }

  get isOver(): boolean {
    return !this.#isPacing && this.underWay === 0;
  }

  get underWay(): number {
    return this.#begun - this.ended;
  }

  /** The operations that have ended since the last call. */
  takeSecond(): Pick<Second, 'served' | 'durations'> {
    const { served, durations } = this.#second;
    this.#second = { served: 0, durations: [] };
    return { served, durations: Array.from(durations, (count = 0) => count) };
  }

  page(): Page {
    return new Map<string, number | ExponentialHistogram>([
      ['k6_operations_total{operation="write",outcome="ok"}', this.ended - this.failed],
      ['k6_operations_total{operation="write",outcome="failed"}', this.failed],
      ['k6_operation_duration_seconds{operation="write"}', this.#histogram()],
      ['k6_planned_operations', this.planned],
      ['k6_vus', this.underWay],
      ...Object.entries(this.#counts()).map(([name, count]) => [`k6_${name}_total`, count] as const),
    ]);
  }

  /** Brings the history and the summary on disk up to date. */
  save(): void {
    const { directory, plan } = this.#parts;
    const lines = this.#lines.splice(0);
    if (plan.history) {
      mkdirSync(join(directory.path, RUN_FILES.history), { recursive: true });
      appendFileSync(join(directory.path, historyFile(0)), lines.map((line) => `${line}\n`).join(''));
      this.#linesWritten += lines.filter((line) => !isTimedLine(line)).length;
    }
    const counts = { ...this.#counts(), operations: this.ended, history_lines: this.#linesWritten };
    const metrics = Object.fromEntries(Object.entries(counts).map(([name, count]) => [name, { count }]));
    writeFileSync(join(directory.path, RUN_FILES.k6Summary), JSON.stringify({ metrics }));
  }

  #counts(): Record<string, number> {
    const { ended, failed } = this;
    const iterations = { iterations: ended, iterations_begun: this.#begun, iterations_ended: ended };
    return { ...iterations, operations_succeeded: ended - failed, ...this.#parts.clients.counts };
  }

  /** Starts the iterations that are due, and runs again a millisecond later. `due` is the integral of the rate so far. */
  #pace(atMs: number, due: number): void {
    const { plan, machines } = this.#parts;
    while (this.#begun < Math.min(Math.round(due), this.planned)) this.#iterate();
    const rate = rateAt(sizeOf(plan), atMs / 1000);
    this.#isPacing = atMs < plan.durationMs;
    if (this.#isPacing)
      machines.after(this.#beginUs + 1000 * (atMs + 1) - machines.now, () => this.#pace(atMs + 1, due + rate / 1000));
  }

  #iterate(): void {
    const { machines, clients, now, plan } = this.#parts;
    const process = ++this.#begun;
    const start = now();
    const startUs = machines.now;
    clients.iterate((ok, acknowledged) => {
      const seconds = (machines.now - startUs) / 1e6;
      const bucket = Math.max(0, Math.ceil(Math.log2(seconds) * 2 ** SCHEMA) - BUCKET_MIN);
      this.#buckets[bucket] = (this.#buckets[bucket] ?? 0) + 1;
      this.#seconds += seconds;
      this.ended += 1;
      const doubling = Math.max(0, Math.ceil(Math.log2(1000 * seconds)));
      this.#second.durations[doubling] = (this.#second.durations[doubling] ?? 0) + 1;
      if (ok) this.#second.served += 1;
      else this.failed += 1;
      if (plan.history) this.#lines.push(timedLine('write', start, seconds, ok ? 'ok' : 'failed'));
      for (const entry of plan.history ? acknowledged : [])
        this.#lines.push(
          JSON.stringify({
            process,
            operation: 'create',
            ...entry,
            start,
            end: now(),
            outcome: 'ok',
          } satisfies Operation),
        );
    });
  }

  #histogram(): ExponentialHistogram {
    const { length } = this.#buckets;
    return {
      schema: SCHEMA,
      count: this.ended,
      sum: this.#seconds,
      zeroThreshold: 0,
      zeroCount: 0,
      positiveSpans: length === 0 ? [] : [{ offset: BUCKET_MIN, length }],
      positiveCounts: Array.from(this.#buckets, (count = 0) => count),
      negativeSpans: [],
      negativeCounts: [],
    };
  }
}
