/** Formats arguments and paths for commands that a user copies. */
import { relative } from 'node:path';

/** Quotes a word for the shell, if it needs quoting. zsh expands a word that begins with `=`. */
export function shellWord(text: string): string {
  return /^=|[^\w./@:,+=-]/.test(text) ? `'${text.replaceAll("'", "'\\''")}'` : text;
}

/** Returns the path relative to the working directory, if that is shorter. */
export function pathFrom(workingDirectory: string, path: string): string {
  const inside = relative(workingDirectory, path) || '.';
  return inside.length < path.length ? inside : path;
}
