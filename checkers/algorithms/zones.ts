/**
 * Decides the linearizability of entries in log-linear time, by the zones of Gibbons and Korach, "Testing Shared
 * Memories" (SIAM J. Comput. 26(4), 1997, section 4), in the light of Lee and Mathur, "Efficient Decrease-and-Conquer
 * Linearizability Monitoring" (arXiv 2410.04581): a history whose writes are told apart by their values needs no
 * search.
 *
 * Applies to a key that was created at most once and under which no value was written twice. Then an order has the
 * shape
 *
 *     I · C · (the other clusters in some order) · A
 *
 * where a *cluster* is a write with all reads of its value, C is the create's, I are observations of an entry that is
 * not there yet, and A is the one delete that found it with the observations of its absence: a second create would be
 * needed to go on. Reads of one value stand together behind their write, so a cluster is a block, and a history is
 * linearizable exactly if its blocks can be ordered. Let f(X) be the earliest end and s(X) the latest start of X's
 * operations. An operation of X ends before one of Y starts exactly if f(X) < s(Y): then X has to come before Y,
 * written X → Y.
 *
 * **Within a block** a read may not end before its write starts: start(write) ≤ f(X). Ends are later than starts, so
 * this says it of every read.
 *
 * **Between the others.** An order exists exactly if → has no cycle. If it has one, it has one of length two: in a
 * cycle let Z be the block with the largest s, and N the one after it. f(Z) < s(N) ≤ s(Z). If N leads on to M, f(N) <
 * s(M) ≤ s(Z), so N → Z as well as Z → N. Two blocks with f(X) < s(Y) and f(Y) < s(X) are in conflict. Call [f, s] a
 * forward zone if f < s and [s, f] a backward zone otherwise: two forward zones are in conflict if they overlap, a
 * forward and a backward one if the backward one lies strictly inside, two backward ones never. So sorting by f finds
 * every conflict.
 *
 * **C first** needs no X → C: s(C) ≤ f(X) for all others. **A last** needs no A → X: s(X) ≤ f(A). What remains between
 * the others is as above, since the ends of the order are settled.
 *
 * **I or A?** Let m be the earliest end of everything but observations of absence. One that starts after m cannot be in
 * I. All others can: nothing that is not in I precedes them (an observation of absence in A that ended before one in I
 * started would itself have started before m), and what leaves A can only make A's conditions weaker.
 * So each observation of absence goes into I if it can.
 *
 * **Unknown outcomes** end at infinity. A write that nobody read may be taken never to have happened: without it every
 * other operation still sees what it saw. One that was read has to have happened, and f comes from its reads. The
 * create has happened if anything but absence was seen. Of deletes that nobody knows of, the one that started first
 * does all that any other could do, and is needed only if A is not empty and has no delete that is known to have found
 * the entry.
 *
 * **Several creates** do no harm to a key without updates and deletes, such as a register of Jepsen's: nothing but I
 * asks whether the entry is there, so every create's cluster is one of the others, and A is empty.
 *
 * Ties: intervals are closed, hence the strict `<`. Reads of what nobody wrote, and a second delete that found the
 * entry, have no order at all. `chains.ts` extends the proof to compare-and-set.
 */
import {
  ABSENT,
  CLEAR,
  COMPARE_AND_SET,
  type Columns,
  CREATE,
  DELETE,
  NONE,
  OK,
  READ,
  REFUSED,
  UNKNOWN,
  UPDATE,
} from '../history/history.ts';
import { joinChains } from './chains.ts';
import { sortBy } from './order.ts';

/** The operations that prove that a key has no order. `rows` is sufficient, but not yet minimal. */
export interface Conflict {
  readonly key: number;
  readonly rows: readonly number[];
}

/** The key is not linearizable, and that needs no search. */
export const VIOLATED = 1;
/**
 * Only a search can decide the key: it was created or written twice, or cleared, or it has an order if its refusals are left out.
 */
export const UNDECIDED = 2;

const INFINITY = Number.POSITIVE_INFINITY;

export class Zones {
  /** By key: {@link VIOLATED}, {@link UNDECIDED}, or 0 if it is linearizable. */
  readonly verdicts: Uint8Array;
  readonly #columns: Columns;
  /** By value: row of its write. */
  readonly #writer: Int32Array;
  /** By value: earliest end and latest start of its cluster. */
  readonly #f: Float64Array;
  readonly #s: Float64Array;
  /** By value: whether anybody found it. */
  readonly #isSeen: Uint8Array;
  /** By value: the first of its chain. Undefined in a history without compare-and-set. */
  readonly #heads: Int32Array | undefined;
  /** By key: whether a compare-and-set was refused. */
  readonly #hasRefusal: Uint8Array;
  /** By key: whether it was created more than once, and whether it has an update or a delete. */
  readonly #isRecreated: Uint8Array;
  readonly #isEdited: Uint8Array;
  /** By key: row of the create, of the delete that found the entry, of the first delete of which nobody knows. */
  readonly #create: Int32Array;
  readonly #delete: Int32Array;
  readonly #maybeDelete: Int32Array;
  /** By key: the earliest end of everything but observations of absence, which the proof calls m. */
  readonly #m: Float64Array;
  /** By key: earliest end of the observations of absence in A. */
  readonly #absentEnd: Float64Array;
  /**
   * By key: the proof of a conflict. Each entry is a row, or -1 - value for the operations that give that value's
   * cluster its f and s.
   */
  readonly #found = new Map<number, readonly number[]>();
  /** Buffers for the current key: its values sorted by f, and those with forward zones. */
  #sorted = new Int32Array(16);
  #forward = new Int32Array(16);

  constructor(columns: Columns) {
    const { keyCount, valueCount } = columns;
    this.#columns = columns;
    this.verdicts = new Uint8Array(keyCount);
    this.#writer = new Int32Array(valueCount).fill(NONE);
    this.#f = new Float64Array(valueCount).fill(INFINITY);
    this.#s = new Float64Array(valueCount).fill(-INFINITY);
    this.#isSeen = new Uint8Array(valueCount);
    this.#hasRefusal = new Uint8Array(keyCount);
    this.#isRecreated = new Uint8Array(keyCount);
    this.#isEdited = new Uint8Array(keyCount);
    this.#create = new Int32Array(keyCount).fill(NONE);
    this.#delete = new Int32Array(keyCount).fill(NONE);
    this.#maybeDelete = new Int32Array(keyCount).fill(NONE);
    this.#m = new Float64Array(keyCount).fill(INFINITY);
    this.#absentEnd = new Float64Array(keyCount).fill(INFINITY);
    this.#gather();
    // So it is in most of Jepsen's tests, which write a few values again and again.
    if (this.verdicts.every((verdict) => verdict === UNDECIDED)) return;
    if (columns.kinds.includes(COMPARE_AND_SET)) this.#heads = this.#joinChains();
    this.#gatherAbsences();
    this.#order();
  }

  /**
   * Returns operations that cannot be ordered.
   * @param rows all rows of the key, whose verdict is {@link VIOLATED}
   */
  conflict(key: number, rows: Int32Array): Conflict {
    const found = this.#found.get(key) ?? [];
    const values = found.filter((entry) => entry < 0).map((entry) => -1 - entry);
    const shown = new Set(found.filter((entry) => entry >= 0));
    if (this.#create[key] !== NONE && this.#isRecreated[key] === 0) shown.add(this.#create[key]!);
    for (const value of values) for (const row of this.#extremes(value, rows)) shown.add(row);
    return { key, rows: [...shown].sort((a, b) => a - b) };
  }

  /** Collects the writes, their reads and the deletes in one pass. */
  #gather(): void {
    const { length, kinds, outcomes, keys, values, expected, starts, ends } = this.#columns;
    const writer = this.#writer;
    const f = this.#f;
    const s = this.#s;
    const m = this.#m;
    for (let row = 0; row < length; row++) {
      const key = keys[row]!;
      const outcome = outcomes[row]!;
      if (key === NONE || outcome === ABSENT) continue;
      if (outcome === REFUSED) {
        this.#hasRefusal[key] = 1;
        continue;
      }
      const kind = kinds[row]!;
      if (kind === CLEAR) {
        this.verdicts[key] = UNDECIDED;
        continue;
      }
      const start = starts[row]!;
      const end = ends[row]!;
      if (kind === UPDATE || kind === DELETE) this.#isEdited[key] = 1;
      if (kind === DELETE) {
        this.#gatherDelete(key, row);
        continue;
      }
      const value = values[row]!;
      if (kind === READ) {
        if (outcome === UNKNOWN) continue;
        this.#isSeen[value] = 1;
      } else {
        const mayCreate = kind === COMPARE_AND_SET && expected[row] === NONE;
        if (writer[value] !== NONE || mayCreate) this.verdicts[key] = UNDECIDED;
        writer[value] = row;
        if (kind === CREATE) {
          if (this.#create[key] !== NONE) this.#isRecreated[key] = 1;
          this.#create[key] = row;
        }
      }
      if (end < f[value]!) f[value] = end;
      if (start > s[value]!) s[value] = start;
      if (end < m[key]!) m[key] = end;
    }
  }

  #gatherDelete(key: number, row: number): void {
    const { outcomes, starts, ends } = this.#columns;
    if (outcomes[row] === UNKNOWN) {
      const known = this.#maybeDelete[key]!;
      if (known === NONE || starts[row]! < starts[known]!) this.#maybeDelete[key] = row;
      return;
    }
    if (this.#delete[key] !== NONE) this.#found.set(key, [this.#delete[key]!, row]);
    this.#delete[key] = row;
    if (ends[row]! < this.#m[key]!) this.#m[key] = ends[row]!;
  }

  #joinChains(): Int32Array {
    const clusters = { writer: this.#writer, f: this.#f, s: this.#s, isSeen: this.#isSeen };
    return joinChains(this.#columns, clusters, (key, values) => {
      const shown = values.map((value) => -1 - value);
      if (!this.#found.has(key)) this.#found.set(key, shown);
    });
  }

  #gatherAbsences(): void {
    const { length, outcomes, keys, starts, ends } = this.#columns;
    const absentEnd = this.#absentEnd;
    for (let row = 0; row < length; row++) {
      if (outcomes[row] !== ABSENT) continue;
      const key = keys[row]!;
      if (starts[row]! > this.#m[key]! && ends[row]! < absentEnd[key]!) absentEnd[key] = ends[row]!;
    }
  }

  /** Orders the blocks of each key, and records the violations. */
  #order(): void {
    const { keyCount } = this.#columns;
    const { offsets, values } = this.#happened();
    for (let key = 0; key < keyCount; key++) {
      if (this.#isRecreated[key] === 1 && this.#isEdited[key] === 1) this.verdicts[key] = UNDECIDED;
      if (this.verdicts[key] === UNDECIDED) continue;
      const shown = this.#found.get(key) ?? this.#orderKey(key, values.subarray(offsets[key]!, offsets[key + 1]!));
      if (this.#hasRefusal[key] === 1) this.verdicts[key] = UNDECIDED;
      if (shown === undefined) continue;
      this.#found.set(key, shown);
      this.verdicts[key] = VIOLATED;
    }
  }

  /**
   * Returns values by key that were certainly written, in the order of their numbers, without that of an only create.
   */
  #happened(): { offsets: Int32Array; values: Int32Array } {
    const { keyCount, valueCount, keys, outcomes, kinds } = this.#columns;
    const writer = this.#writer;
    const offsets = new Int32Array(keyCount + 1);
    const isBlock = (value: number) => {
      const row = writer[value]!;
      if (row === NONE || (outcomes[row] !== OK && this.#isSeen[value] === 0)) return false;
      return kinds[row] === UPDATE || (kinds[row] === CREATE && this.#isRecreated[keys[row]!] === 1);
    };
    for (let value = 0; value < valueCount; value++) if (isBlock(value)) offsets[keys[writer[value]!]! + 1]!++;
    for (let key = 0; key < keyCount; key++) offsets[key + 1]! += offsets[key]!;
    const next = offsets.slice(0, keyCount);
    const values = new Int32Array(offsets[keyCount]!);
    for (let value = 0; value < valueCount; value++) if (isBlock(value)) values[next[keys[writer[value]!]!]!++] = value;
    this.#findUnwritten();
    return { offsets, values };
  }

  /** Finds reads of values that nobody wrote. */
  #findUnwritten(): void {
    const { length, kinds, values, keys, outcomes } = this.#columns;
    if (!this.#writer.some((row, value) => row === NONE && this.#isSeen[value] === 1)) return;
    for (let row = 0; row < length; row++)
      if (kinds[row] === READ && outcomes[row] === OK && this.#writer[values[row]!] === NONE)
        this.#found.set(keys[row]!, [row]);
  }

  /** Returns the proof that the key's blocks have no order, encoded as in `#found`, or undefined if they have one. */
  #orderKey(key: number, values: Int32Array): readonly number[] | undefined {
    const hasHappened = this.#m[key]! < INFINITY;
    if (!hasHappened) return undefined;
    const create = this.#create[key]!;
    if (create === NONE) return [this.#firstPresence(key)];
    const first = this.#columns.values[create]!;
    const hasFirst = this.#isRecreated[key] === 0;
    if (hasFirst && !this.#isBlockSound(first)) return [-1 - first];
    const last = this.#last(key);
    if (!last.isSound) return last.rows;
    const firstStart = hasFirst ? this.#s[first]! : -INFINITY;
    if (firstStart > last.f) return [-1 - first, ...last.rows];
    for (const value of values) {
      if (!this.#isBlockSound(value)) return [-1 - value];
      if (this.#f[value]! < firstStart) return [-1 - value, -1 - first];
      if (this.#s[value]! > last.f) return [-1 - value, ...last.rows];
    }
    return this.#compare(values);
  }

  /** Whether no read of the value ended before its write began. */
  #isBlockSound(value: number): boolean {
    return this.#columns.starts[this.#writer[value]!]! <= this.#f[value]!;
  }

  /** Returns f(A), whether A itself has an order, and the rows that either comes from. */
  #last(key: number): { f: number; isSound: boolean; rows: readonly number[] } {
    const { starts, ends } = this.#columns;
    const absentEnd = this.#absentEnd[key]!;
    const isSeen = absentEnd < INFINITY;
    const row = this.#delete[key] !== NONE ? this.#delete[key]! : this.#maybeDelete[key]!;
    if (!isSeen && this.#delete[key] === NONE) return { f: INFINITY, isSound: true, rows: [] };
    const rows = isSeen ? [this.#firstAbsence(key)] : [];
    if (row !== NONE) rows.push(row);
    if (row !== NONE && starts[row]! <= absentEnd) return { f: Math.min(ends[row]!, absentEnd), isSound: true, rows };
    return { f: INFINITY, isSound: false, rows: [...rows, this.#firstPresence(key)] };
  }

  /** Finds conflicts between blocks other than the first and the last. */
  #compare(values: Int32Array): readonly number[] | undefined {
    const f = this.#f;
    const s = this.#s;
    const sorted = this.#sortByEnd(values);
    if (this.#forward.length < values.length) this.#forward = new Int32Array(values.length * 2);
    const forward = this.#forward;
    let forwards = 0;
    for (let index = 0; index < values.length; index++) {
      const value = sorted[index]!;
      if (f[value]! >= s[value]!) continue;
      if (forwards > 0 && s[forward[forwards - 1]!]! > f[value]!) return [-1 - forward[forwards - 1]!, -1 - value];
      forward[forwards++] = value;
    }
    if (forwards === 0) return undefined;
    for (let index = 0; index < values.length; index++) {
      const value = sorted[index]!;
      if (f[value]! < s[value]!) continue;
      // Forward zones do not overlap: the last one that begins before this zone also ends last.
      const around = lastBefore(forward, forwards, f, s[value]!);
      if (around !== NONE && s[around]! > f[value]!) return [-1 - around, -1 - value];
    }
    return undefined;
  }

  /** Sorts values by f. They are numbered in the order of the file, which is nearly that of their ends. */
  #sortByEnd(values: Int32Array): Int32Array {
    if (this.#sorted.length < values.length) this.#sorted = new Int32Array(values.length * 2);
    this.#sorted.set(values);
    sortBy(this.#sorted, values.length, this.#f);
    return this.#sorted;
  }

  /** Returns the row with the earliest end that shows the entry to be there. */
  #firstPresence(key: number): number {
    const { keys, outcomes, ends, length } = this.#columns;
    for (let row = 0; row < length; row++)
      if (keys[row] === key && outcomes[row] === OK && ends[row] === this.#m[key]) return row;
    return NONE;
  }

  #firstAbsence(key: number): number {
    const { keys, outcomes, starts, ends, length } = this.#columns;
    for (let row = 0; row < length; row++)
      if (keys[row] === key && outcomes[row] === ABSENT && starts[row]! > this.#m[key]!)
        if (ends[row] === this.#absentEnd[key]) return row;
    return NONE;
  }

  /** Returns the rows of a block's first write, and of its operations with the earliest end and the latest start. */
  #extremes(value: number, rows: Int32Array): number[] {
    const { values, outcomes, starts, ends } = this.#columns;
    const shown: number[] = [];
    if (this.#writer[value] !== NONE) shown.push(this.#writer[value]!);
    const own = (row: number) =>
      (this.#heads?.[values[row]!] ?? values[row]) === value &&
      (outcomes[row] === OK || row === this.#writer[values[row]!]);
    const earliest = rows.find((row) => own(row) && ends[row] === this.#f[value]);
    const latest = rows.find((row) => own(row) && starts[row] === this.#s[value]);
    if (earliest !== undefined) shown.push(earliest);
    if (latest !== undefined) shown.push(latest);
    return shown;
  }
}

/**
 * Returns the last of `count` values, which are in the order of f, whose f is smaller than `limit`; or {@link NONE}.
 */
function lastBefore(values: Int32Array, count: number, f: Float64Array, limit: number): number {
  let low = 0;
  let high = count;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (f[values[middle]!]! < limit) low = middle + 1;
    else high = middle;
  }
  return low > 0 ? values[low - 1]! : NONE;
}
