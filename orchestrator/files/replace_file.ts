import { renameSync, rmSync, writeFileSync } from 'node:fs';

/** Replaces a file atomically by renaming. A reader sees either the old or the new content, even after a SIGKILL. */
export function replaceFile(file: string, text: string): void {
  const temporary = `${file}.${process.pid}.tmp`;
  try {
    writeFileSync(temporary, text);
    renameSync(temporary, file);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}
