declare module 'snappyjs' {
  /** Snappy's block format. */
  export function compress(input: Uint8Array): Uint8Array;
  /** Throws, before it unpacks anything, if the result would have more than `bytesMax`. */
  export function uncompress<Bytes extends Uint8Array>(input: Bytes, bytesMax?: number): Bytes;
}
