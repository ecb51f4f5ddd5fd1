/**
 * Appends spans to a run's file. An SDK traces every request by default, so beyond a quarter of the file's limit only the
 * slowest and the failed traces are kept, and a failure late in a long run still has its traces.
 */
import { appendFileSync, statSync } from 'node:fs';
import { outline, type TraceSpan, tellingSpans } from '../../model/traces.ts';

const MEBIBYTE = 2 ** 20;
/** A trace waits for its spans for one or two rounds. An SDK holds them back for 5 s, and a collector's batch for some more. */
const ROUND_MS = 15_000;
/** A round ends early with this many spans, which bounds the memory. */
const ROUND_SPANS_MAX = 100_000;
/** The share of the free space that a round may fill. At first that is 48 KiB, and the file is half full after 7 hours. */
const ROUND_SHARE = 1 / 4000;
const TRACE_SPANS_MAX = 200;

export class SpanStore {
  readonly #file: string;
  readonly #bytesMax: number;
  #bytes: number;
  /** The traces that began in this round, and in the one before. */
  #young = new Map<string, TraceSpan[]>();
  #old = new Map<string, TraceSpan[]>();
  #round = { from: 0, spans: 0 };

  constructor(file: string, bytesMax = 256 * MEBIBYTE) {
    this.#file = file;
    this.#bytesMax = bytesMax;
    this.#bytes = statSync(file, { throwIfNoEntry: false })?.size ?? 0;
  }

  /** Throws if the file is full. */
  add(spans: readonly TraceSpan[], now = Date.now()): void {
    if (this.#bytes >= this.#bytesMax)
      throw new Error(`a run keeps ${this.#bytesMax / MEBIBYTE} MiB of them: lower --traces, or sample fewer`);
    if (this.#bytes < this.#bytesMax / 4) this.#write(spans);
    else this.#hold(spans, now);
  }

  /** Decides on the traces that still wait. */
  flush(): void {
    this.#endRound(0);
    this.#endRound(0);
  }

  #hold(spans: readonly TraceSpan[], now: number): void {
    if (now - this.#round.from >= ROUND_MS || this.#round.spans >= ROUND_SPANS_MAX) this.#endRound(now);
    this.#round.spans += spans.length;
    for (const span of spans) {
      const held = this.#old.get(span.trace) ?? this.#young.get(span.trace);
      if (held === undefined) this.#young.set(span.trace, [span]);
      else held.push(span);
    }
  }

  /** Writes the slowest and the failed of the old traces in turn, and at least one of each. */
  #endRound(now: number): void {
    const slowest = [...this.#old.values()]
      .map((spans) => ({ spans, ...spans.reduce(outline, undefined)! }))
      .filter(({ top }) => top.kind !== 'probe')
      .sort((a, b) => Number(b.isRequest) - Number(a.isRequest) || b.top.to - b.top.from - (a.top.to - a.top.from));
    const failed = slowest.filter(({ failure }) => failure > 0).sort((a, b) => b.failure - a.failure);
    const limit = this.#bytes + ROUND_SHARE * (this.#bytesMax - this.#bytes);
    const inTurn = new Set(slowest.flatMap((trace, place) => [failed[place] ?? trace, trace]));
    for (const [place, { spans }] of [...inTurn].entries()) {
      if (place >= 2 && this.#bytes >= limit) break;
      this.#write(tellingSpans(spans, TRACE_SPANS_MAX));
    }
    [this.#old, this.#young] = [this.#young, new Map()];
    this.#round = { from: now, spans: 0 };
  }

  #write(spans: readonly TraceSpan[]): void {
    const line = `${JSON.stringify({ spans })}\n`;
    this.#bytes += Buffer.byteLength(line);
    appendFileSync(this.#file, line);
  }
}
