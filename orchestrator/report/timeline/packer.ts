/** Compresses rows for the page. Beyond its limit it drops those that are farthest from the failure and the faults. */
import { deflateSync } from 'node:zlib';
import type { RunRecord } from '../../model/record.ts';
import type { Pack } from '../../print/timeline/data.ts';
import { loadStart } from '../input.ts';
import { distance, type FailureTimes } from '../logs/failure_times.ts';

/** Level 6 saves a tenth more, in three times the time. */
const LEVEL = 3;

export class Packer {
  /** The base64 of each pack by its id; null if it was dropped. */
  readonly texts: (string | null)[] = [];
  /** The moments that matter, since the start of the load. */
  readonly #moments: readonly number[];
  /** The packs that are kept, the nearest first. */
  readonly #kept: { readonly id: number; readonly away: number; readonly bytes: number }[] = [];
  #bytesLeft: number;
  /** The distance from which on there is no room. */
  #reach = Number.POSITIVE_INFINITY;

  constructor(bytesMax: number, record: RunRecord, times: FailureTimes | null) {
    const moments = times?.turns ?? record.faults.flatMap(({ injectedAt }) => injectedAt ?? []);
    this.#moments = moments.length === 0 ? [0] : moments.map((at) => at - loadStart(record));
    this.#bytesLeft = bytesMax;
  }

  /** @param isPreferred whether it is among the last to be dropped, wherever it is */
  add(rows: readonly (readonly [at: number, ...unknown[]])[], isPreferred = false): Pack {
    const from = rows.reduce((first, [at]) => Math.min(first, at), Number.POSITIVE_INFINITY);
    const to = rows.reduce((last, [at]) => Math.max(last, at), from);
    const pack = { id: this.texts.push(null) - 1, from, to, count: rows.length };
    const nearest = this.#moments.reduce((least, at) => Math.min(least, distance(at, [pack])), Number.MAX_VALUE);
    const away = isPreferred ? -1 / (1 + nearest) : nearest;
    if (away < this.#reach) this.#keep(pack.id, away, deflateSync(JSON.stringify(rows), { level: LEVEL }));
    return pack;
  }

  #keep(id: number, away: number, packed: Buffer): void {
    this.texts[id] = packed.toString('base64');
    this.#bytesLeft -= packed.length;
    this.#kept.splice(this.#kept.findLastIndex((each) => each.away <= away) + 1, 0, { id, away, bytes: packed.length });
    while (this.#bytesLeft < 0) {
      const farthest = this.#kept.pop()!;
      this.texts[farthest.id] = null;
      this.#bytesLeft += farthest.bytes;
      this.#reach = farthest.away;
    }
  }
}
