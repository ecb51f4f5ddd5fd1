/** Reads what may be missing, damaged or another user's, such as a file in `/proc` whose process has just ended. */
import { readFileSync, realpathSync, statSync } from 'node:fs';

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

export function isFile(path: string): boolean {
  return orUndefined(() => statSync(path).isFile()) === true;
}

/** Resolves symbolic links, so that a file has only one name. A path that does not exist stays as it is. */
export function realPath(path: string): string {
  return orUndefined(() => realpathSync(path)) ?? path;
}

/** Returns the parsed content of a file, or undefined if it cannot be read or is not JSON. Its type is not checked. */
export function jsonOrUndefined<T>(file: string): T | undefined {
  return parseJson<T>(textOrEmpty(file));
}

/** Returns the parsed text, or undefined if it is `null` or not JSON. Its type is not checked. */
export function parseJson<T>(text: string): T | undefined {
  return orUndefined(() => JSON.parse(text) as T | null) ?? undefined;
}

/** Resolves with null if the file or folder does not exist. Other errors pass. */
export function unlessMissing<T>(reading: Promise<T>): Promise<T | null> {
  return reading.catch((error: NodeJS.ErrnoException) => (error.code === 'ENOENT' ? null : Promise.reject(error)));
}
