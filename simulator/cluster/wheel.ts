import type { Micros } from '../types.ts';

const SLOT_BITS = 5;
const BLOCK_BITS = 4;
/** Events within so many microseconds share a slot, and come in the order in which they were added. */
const SLOT_US = 1 << SLOT_BITS;
const SLOTS = 1 << 15;
const LAP_US = SLOTS * SLOT_US;
/** The events of a slot lie side by side in blocks of this many, so that taking them seldom waits for memory. */
const BLOCK = 1 << BLOCK_BITS;
const NONE = -1;

type Later = readonly [atUs: Micros, code: number, value: number, reference: unknown];

/**
 * A timing wheel (Varghese and Lauck, 1987) over typed arrays: adding and taking an event allocate nothing, unless it is more than a lap away. An
 * event is two integers and a reference.
 */
export class Wheel {
  /** For each slot: the place of its first event, and the place after its last one. */
  readonly #ends = new Int32Array(2 * SLOTS).fill(NONE);
  /** For each place: the time within the slot, `code` and `value`. */
  #fields = new Int32Array(0);
  readonly #references: unknown[] = [];
  /** For each block: the next one of its slot, or of the free ones. */
  #nextBlocks = new Int32Array(0);
  #freeBlock = NONE;
  #slot = 0;
  #slotBeginUs = 0;
  /** By lap. */
  readonly #later = new Map<number, Later[]>();
  now: Micros = 0;
  /** The event that `next` has taken. */
  code = 0;
  value = 0;
  #taken = 0;

  /** Of that event, until another is added. */
  get reference(): unknown {
    return this.#references[this.#taken];
  }

  /** @param atUs a whole number, not before now */
  add(atUs: Micros, code: number, value: number, reference: unknown): void {
    if (atUs - this.#slotBeginUs >= LAP_US) return void this.#putOff([atUs, code, value, reference]);
    const aheadUs = (atUs - this.#slotBeginUs) | 0;
    const slot = (this.#slot + (aheadUs >> SLOT_BITS)) & (SLOTS - 1);
    const ends = this.#ends;
    let place = ends[2 * slot + 1]!;
    if (place === NONE || (place & (BLOCK - 1)) === 0) place = this.#extend(slot, place);
    ends[2 * slot + 1] = place + 1;
    const fields = this.#fields;
    fields[3 * place] = aheadUs & (SLOT_US - 1);
    fields[3 * place + 1] = code;
    fields[3 * place + 2] = value;
    this.#references[place] = reference;
  }

  /** Takes the next event. @returns false when none is left in the slots before `endUs`; then it is that time */
  next(endUs: Micros): boolean {
    const ends = this.#ends;
    while (this.#slotBeginUs + SLOT_US <= endUs) {
      const slot = 2 * this.#slot;
      const place = ends[slot]!;
      if (place === NONE) {
        this.#turn();
        continue;
      }
      const fields = this.#fields;
      this.now = Math.max(this.now, this.#slotBeginUs + fields[3 * place]!);
      this.code = fields[3 * place + 1]!;
      this.value = fields[3 * place + 2]!;
      this.#taken = place;
      if (place + 1 === ends[slot + 1]) {
        ends[slot] = ends[slot + 1] = NONE;
        this.#release(place);
      } else ends[slot] = ((place + 1) & (BLOCK - 1)) === 0 ? BLOCK * this.#release(place) : place + 1;
      return true;
    }
    this.now = endUs;
    return false;
  }

  #turn(): void {
    this.#slot = (this.#slot + 1) & (SLOTS - 1);
    this.#slotBeginUs += SLOT_US;
    if (this.#slot !== 0) return;
    const lap = this.#slotBeginUs / LAP_US;
    for (const event of this.#later.get(lap) ?? []) this.add(...event);
    this.#later.delete(lap);
  }

  #putOff(event: Later): void {
    const lap = Math.floor(event[0] / LAP_US);
    if (!this.#later.get(lap)?.push(event)) this.#later.set(lap, [event]);
  }

  /** Gives a slot another block. @param end the place after its last event @returns the first place of the block */
  #extend(slot: number, end: number): number {
    if (this.#freeBlock === NONE) this.#grow();
    const block = this.#freeBlock;
    this.#freeBlock = this.#nextBlocks[block]!;
    if (end === NONE) this.#ends[2 * slot] = block * BLOCK;
    else this.#nextBlocks[(end >> BLOCK_BITS) - 1] = block;
    return block * BLOCK;
  }

  /** Frees the block of a place. Its references stay until it is used again. @returns the block that came after it */
  #release(place: number): number {
    const block = place >> BLOCK_BITS;
    const next = this.#nextBlocks[block]!;
    this.#nextBlocks[block] = this.#freeBlock;
    this.#freeBlock = block;
    return next;
  }

  #grow(): void {
    const fields = this.#fields;
    const nextBlocks = this.#nextBlocks;
    const blocks = Math.max(64, 2 * nextBlocks.length);
    this.#fields = new Int32Array(3 * BLOCK * blocks);
    this.#fields.set(fields);
    this.#nextBlocks = Int32Array.from(
      { length: blocks },
      (_, block) => nextBlocks[block] ?? (block + 1 < blocks ? block + 1 : NONE),
    );
    while (this.#references.length < BLOCK * blocks) this.#references.push(null);
    this.#freeBlock = nextBlocks.length;
  }
}
