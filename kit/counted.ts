/** A number with its noun: `1 node`, `2,000 nodes`, `3 processes`. */
export function counted(count: number, noun: string, plural = `${noun}s`): string {
  return `${count.toLocaleString('en')} ${count === 1 ? noun : plural}`;
}
