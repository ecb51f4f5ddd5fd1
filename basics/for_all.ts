/**
 * Runs the action on all items at once. It rejects with the first error only after all have ended, so that no clean-up begins
 * while an action still runs.
 */
export async function forAll<T, R>(items: readonly T[], action: (item: T) => Promise<R>): Promise<R[]> {
  const results = await Promise.allSettled(items.map(action));
  return results.map((result) => {
    if (result.status === 'rejected') throw result.reason;
    return result.value;
  });
}
