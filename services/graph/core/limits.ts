/** Every bound of a replica and of its exchange with others. The simulator draws them, so that a run reaches each. */
export interface CoreLimits {
  /** Up to this number hashes are listed. For more of them, sums are compared first. */
  readonly listedHashes: number;
  /** Characters of one answer, and of the operations in one message. */
  readonly messageCharacters: number;
  /** Characters of operations that are sent for one request: the rest is asked for again, when these have arrived. */
  readonly sentCharacters: number;
  /** Operations that are requested at once. */
  readonly wantedOperations: number;
  /** A request that is not answered within this time is repeated. */
  readonly requestTimeoutMs: number;
  /** A peer that is silent for this long counts as gone, with the operations that only it has. */
  readonly goneMs: number;
  /** `HashTree.includes` tries every choice of this number of operations. */
  readonly latestOperations: number;
  /** Ids in one bucket of an index. */
  readonly bucketIds: number;
  /** A page ends after this number of characters, even if it has few elements. */
  readonly pageCharacters: number;
}

export const CORE_LIMITS: CoreLimits = {
  listedHashes: 64,
  messageCharacters: 131_072,
  sentCharacters: 2_000_000,
  wantedOperations: 2000,
  requestTimeoutMs: 2000,
  goneMs: 5000,
  latestOperations: 6,
  bucketIds: 512,
  pageCharacters: 8_000_000,
};
