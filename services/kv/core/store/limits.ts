/** Sizes of the store's structures. The state does not depend on them. The simulator draws them, so that a run reaches each. */
export interface StoreLimits {
  /** Bytes of a segment of rows. Fewer dead bytes than the least size are never copied away. */
  readonly segmentBytesMin: number;
  readonly segmentBytesMax: number;
  /** Entries in one block of an ordered set. */
  readonly blockEntries: number;
  /** A page ends with the entry that makes it longer than this: answering it must not keep a node from its heartbeats. */
  readonly pageBytes: number;
  /** Bits of a hash that the indexes use. With few, keys collide. */
  readonly hashBits: number;
}

export const STORE_LIMITS: StoreLimits = {
  segmentBytesMin: 4 * 1024,
  segmentBytesMax: 1024 * 1024,
  blockEntries: 512,
  pageBytes: 4 * 1024 * 1024,
  hashBits: 32,
};
