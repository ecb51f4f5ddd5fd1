/** Returns the middle value, or the lower of the middle two, so the result is always one of the values. It needs at least one. */
export function lowerMedian(values: readonly number[]): number {
  return values.toSorted((a, b) => a - b)[Math.floor((values.length - 1) / 2)]!;
}
