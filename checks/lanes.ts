/** Runs each item after those before it in its lane. One without a lane runs alone, after all before it. Results are in the order given. */
export function inLanes<Item extends { readonly lane?: string }, Result>(
  items: readonly Item[],
  run: (item: Item) => Promise<Result>,
): Promise<Result[]> {
  const results: Promise<Result>[] = [];
  for (const item of items) {
    const before = results.filter((_, i) => item.lane === undefined || [undefined, item.lane].includes(items[i]!.lane));
    results.push(Promise.all(before).then(() => run(item)));
  }
  return Promise.all(results);
}
