/** Formats a number with its noun: `1 node`, `2,000 nodes`, `3 processes`. */
export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${grouped(count)} ${count === 1 ? noun : plural}`;
}

/** Formats a count with separators for thousands: `2,000`. */
export function grouped(count: number): string {
  // The first call of `toLocaleString` loads the locale's data, which noticeably slows a short command.
  return Number.isSafeInteger(count) ? String(count).replace(/\B(?=(\d{3})+$)/g, ',') : count.toLocaleString('en');
}
