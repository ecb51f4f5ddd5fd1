/** Words and paths for commands that a person copies. */
import { relative } from 'node:path';

/** A word as a shell takes it. */
export function shellWord(text: string): string {
  return /[^\w./@:,+-]/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : text;
}

/** A path as a person would write it in the working directory. */
export function pathFrom(workingDirectory: string, path: string): string {
  const inside = relative(workingDirectory, path) || '.';
  return inside.length < path.length ? inside : path;
}
