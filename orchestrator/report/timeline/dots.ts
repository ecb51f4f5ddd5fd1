/** Collects a dot for each operation of the history, and a thinned overview if the chart has no room for all. */

import { printableLine } from '../../../basics/printable.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { identityOf, type Operation } from '../../../checkers/index.ts';
import { readTimedOperations, type Timing } from '../../inputs/history/timings.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Span } from '../../model/verdict.ts';
import {
  DOT_KINDS,
  type Dot,
  type DotKind,
  LATENCY_MS_MIN,
  type OperationData,
  type Pack,
} from '../../print/timeline/data.ts';
import { loadStart, reportWindow } from '../input.ts';
import type { FailureTimes } from '../logs/failure_times.ts';
import { type MarkedOperation, readMarkedOperations } from '../marked_operations.ts';
import { Packer } from './packer.ts';

const VALUE_LENGTH_MAX = 80;
const REASON_LENGTH_MAX = 500;

const OUTCOME_TEXTS = {
  ok: 'ok',
  absent: 'not found',
  refused: 'refused',
  failed: 'failed',
  unknown: 'not acknowledged, may have taken effect',
};

/** Up to this many dots of one kind are all in the overview. */
const DOTS_MAX = 5000;
/** Beyond that, it has one for each cell of a grid. A cell is about as large as a dot on a laptop's screen. */
const COLUMNS = 400;
const ROWS_PER_DECADE = 12;
const PACK_DOTS = 4000;
const PACKED_BYTES_MAX = 15_000_000;

export interface OperationDots {
  readonly data: OperationData;
  readonly packs: readonly (string | null)[];
  /** The number of operations by the outcome that their clients saw. */
  readonly counts: Readonly<Record<Timing['outcome'], number>>;
  /** What the red dots are, such as `lost write`, and how many. */
  readonly findings: ReadonlyMap<string, number>;
  /** False for the history of an older version, which lacks refused operations. */
  readonly isComplete: boolean;
  /** The number of operations that began after the window and have no dot. This happens in a run that was killed. */
  readonly later: number;
}

/** Thins each kind separately, so that a million successes never take the place of one failure. */
class DotCollector {
  readonly #window: Span;
  readonly #origin: number;
  /** Load scripts begin every key and value with it. */
  readonly #runId: string;
  readonly #packer: Packer;
  readonly #counts = { ok: 0, unknown: 0, failed: 0 };
  readonly #findings = new Map<string, number>();
  /** The operations behind findings that have no dot yet. */
  readonly #marked = new Map<string, MarkedOperation>();
  readonly #overviews = new Map(DOT_KINDS.map((kind) => [kind, new Overview()]));
  readonly #packs: Pack[] = [];
  #unpacked: Dot[] = [];
  #later = 0;

  constructor(record: RunRecord, times: FailureTimes | null, marked: readonly MarkedOperation[]) {
    this.#window = reportWindow(record);
    this.#runId = record.id;
    this.#origin = loadStart(record);
    this.#packer = new Packer(PACKED_BYTES_MAX, record, times);
    for (const each of marked) {
      if (this.#marked.has(identityOf(each.operation))) continue;
      this.#marked.set(identityOf(each.operation), each);
      this.#findings.set(each.what, (this.#findings.get(each.what) ?? 0) + 1);
    }
  }

  add(timing: Timing): void {
    const { outcome, start, ms, operation } = timing;
    // The outcome was read from a file, so it may be any string.
    if (!Object.hasOwn(this.#counts, outcome)) return;
    this.#counts[outcome] += 1;
    const finding = operation && this.#marked.size > 0 ? this.#marked.get(identityOf(operation)) : undefined;
    if (finding !== undefined) this.#marked.delete(identityOf(operation!));
    this.#draw(start, ms, finding === undefined ? outcome : 'wrong', operationText(timing, finding));
  }

  finish(isComplete: boolean): OperationDots {
    // Final reads and the reads that verify the load have no timing of their own.
    for (const finding of this.#marked.values()) {
      const { operation } = finding;
      const ms = operation.end === null ? null : operation.end - operation.start;
      this.#draw(operation.start, ms, 'wrong', operationText({ operation }, finding));
    }
    this.#pack();
    const overviews = [...this.#overviews.values()];
    const isThinned = overviews.some(({ count }) => count > DOTS_MAX);
    return {
      data: { overview: overviews.flatMap((each) => each.dots()), packs: isThinned ? this.#packs : [] },
      packs: isThinned ? this.#packer.texts : [],
      counts: this.#counts,
      findings: this.#findings,
      isComplete,
      later: this.#later,
    };
  }

  #draw(start: number, ms: number | null, kind: DotKind, text: string): void {
    const { from, to } = this.#window;
    if (start > to) {
      this.#later += 1;
      return;
    }
    const dot: Dot = [start - this.#origin, ms, kind, mask(text).replaceAll(this.#runId, '…')];
    const column = Math.floor(Math.max(0, (start - from) / (to - from)) * COLUMNS);
    const row = ms === null ? -1 : Math.floor(Math.log10(Math.max(1, ms / LATENCY_MS_MIN)) * ROWS_PER_DECADE);
    this.#overviews.get(kind)!.add(dot, row * (COLUMNS + 1) + column);
    if (this.#unpacked.push(dot) === PACK_DOTS) this.#pack();
  }

  #pack(): void {
    if (this.#unpacked.length > 0) this.#packs.push(this.#packer.add(this.#unpacked));
    this.#unpacked = [];
  }
}

class Overview {
  count = 0;
  readonly #first: Dot[] = [];
  /** The slowest operation of each cell. */
  readonly #cells = new Map<number, Dot>();

  add(dot: Dot, cell: number): void {
    this.count += 1;
    if (this.count <= DOTS_MAX) this.#first.push(dot);
    const known = this.#cells.get(cell);
    if (known === undefined || (dot[1] ?? 0) > (known[1] ?? 0)) this.#cells.set(cell, dot);
  }

  dots(): Dot[] {
    return this.count <= DOTS_MAX ? this.#first : [...this.#cells.values()];
  }
}

/** This many operations are read even after an abort, since that takes only a moment. */
const ALWAYS_READ = 50_000;

/** Returns null if the run has no history. It rejects if the signal aborts while a long history is read. */
export async function readOperationDots(
  record: RunRecord,
  runDirectory: string,
  times: FailureTimes | null,
  signal?: AbortSignal,
): Promise<OperationDots | null> {
  const collector = new DotCollector(record, times, await readMarkedOperations(record, runDirectory));
  let count = 0;
  const coverage = await readTimedOperations(runDirectory, (timing) => {
    count += 1;
    if (count > ALWAYS_READ) signal?.throwIfAborted();
    collector.add(timing);
  });
  return coverage === null ? null : collector.finish(coverage === 'all');
}

/** Describes the operation of a dot: `Client 7 at node 1: write k12 = a (ok)`. */
function operationText(timing: Partial<Timing>, finding?: MarkedOperation): string {
  const { operation } = timing;
  const { process, node, outcome } = operation ?? timing;
  const who = process === undefined ? 'A client' : `Client ${process}`;
  const where = node === undefined || node < 0 ? '' : ` at node ${node}`;
  const text = `${who}${where}: ${operation === undefined ? timing.kind : request(operation)} (${OUTCOME_TEXTS[outcome!]})`;
  return (
    printableLine(text) +
    (finding === undefined ? '' : `\n${finding.what}: ${printableLine(short(finding.reason, REASON_LENGTH_MAX))}`)
  );
}

function request({ operation, key, value, expected, steps }: Operation): string {
  if (Array.isArray(steps)) {
    const texts = steps.map(([kind, list, what]) =>
      kind === 'read' ? `read ${list} → [${short(what ?? '?')}]` : `append ${what} to ${list}`,
    );
    return `transaction: ${short(texts.join('; '), REASON_LENGTH_MAX)}`;
  }
  const entry = short(key ?? 'a new entry');
  if (operation === 'compare_and_set') return `set ${entry} from ${short(expected)} to ${short(value)}`;
  if (operation === 'clear') return `delete ${entry}`;
  if (value === null) return `${operation} ${entry}`;
  if (operation === 'transfer') return `transfer ${short(value)}`;
  if (operation === 'add' || operation === 'append') return `${operation} ${short(value)} to ${entry}`;
  if (operation === 'read' || operation === 'take') return `${operation} ${entry} → ${short(value)}`;
  return `write ${entry} = ${short(value)}`;
}

function short(value: unknown, lengthMax = VALUE_LENGTH_MAX): string {
  const text = String(value);
  return text.length > lengthMax ? `${mask(text).slice(0, lengthMax)}…` : text;
}
