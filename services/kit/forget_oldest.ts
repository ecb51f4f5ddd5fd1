/**
 * When a map has more than `max` entries, deletes the oldest. It deletes a sixteenth at once: to find the oldest entry,
 * V8 walks over all that were deleted before it.
 */
export function forgetOldest<Key>(entries: Map<Key, unknown>, max: number): void {
  if (entries.size <= max) return;
  const kept = max - Math.floor(max / 16);
  for (const key of entries.keys()) {
    entries.delete(key);
    if (entries.size === kept) return;
  }
}
