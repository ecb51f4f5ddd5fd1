/** `docker compose config` doubles each `$`, and Compose reads the copy's file in the same way. */

export function unescaped(written: string): string {
  return written.replaceAll('$$', '$');
}

export function escaped(text: string): string {
  return text.replaceAll('$', () => '$$');
}
