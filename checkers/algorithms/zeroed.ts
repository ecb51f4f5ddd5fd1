/**
 * Typed arrays for the search of one key. It needs about twenty, and for a short key it takes longer to give each its
 * own buffer than to search. So short ones lie in Node's pool of buffers, which aligns them at 8 bytes.
 */

export function zeroedInt32s(length: number): Int32Array {
  const { buffer, byteOffset } = Buffer.allocUnsafe(length * Int32Array.BYTES_PER_ELEMENT);
  return new Int32Array(buffer, byteOffset, length).fill(0);
}

export function zeroedFloat64s(length: number): Float64Array {
  const { buffer, byteOffset } = Buffer.allocUnsafe(length * Float64Array.BYTES_PER_ELEMENT);
  return new Float64Array(buffer, byteOffset, length).fill(0);
}
