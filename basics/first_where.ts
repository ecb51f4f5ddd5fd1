/**
 * Returns the index of the first item that passes the test, or the length if none does. It is a binary search, so all
 * later items must pass too.
 */
export function firstWhere<Item>(items: ArrayLike<Item>, test: (item: Item) => boolean): number {
  let low = 0;
  let high = items.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    if (test(items[middle]!)) high = middle;
    else low = middle + 1;
  }
  return low;
}
