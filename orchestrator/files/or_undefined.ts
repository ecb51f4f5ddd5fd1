/** Reads what may be missing, damaged or another user's, such as a file in `/proc` whose process has just ended. */
import { readFileSync } from 'node:fs';

/** Returns the result of `read`, or undefined if it throws. */
export function orUndefined<T>(read: () => T): T | undefined {
  try {
    return read();
  } catch {
    return undefined;
  }
}

/** Returns the text of a file, or an empty text if it cannot be read. */
export function textOrEmpty(file: string): string {
  return orUndefined(() => readFileSync(file, 'utf8')) ?? '';
}

/** Returns the parsed content of a file, or undefined if it cannot be read or is not JSON. Its type is not checked. */
export function jsonOrUndefined<T>(file: string): T | undefined {
  return orUndefined(() => JSON.parse(readFileSync(file, 'utf8')) as T | null) ?? undefined;
}
