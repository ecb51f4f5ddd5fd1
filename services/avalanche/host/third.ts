/**
 * The highest of these values that a third of the stake has reached, or 0.
 * A smaller share of the stake may be hostile, and no checkpoint waits for it.
 * @param stakes the stake of each process
 */
export function ofAThird(
  values: Iterable<readonly [process: number, value: number]>,
  stakes: readonly number[],
): number {
  let left = stakes.reduce((sum, stake) => sum + stake) / 3;
  for (const [process, value] of [...values].sort((a, b) => b[1] - a[1])) {
    left -= stakes[process]!;
    if (left <= 0) return value;
  }
  return 0;
}
