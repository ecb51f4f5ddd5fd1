import { renameSync, rmSync, writeFileSync } from 'node:fs';

/** Replaces a file atomically by renaming. A reader sees either the old or the new content, even after a SIGKILL. */
export function replaceFile(file: string, content: string | Uint8Array): void {
  const temporary = `${file}.${process.pid}.tmp`;
  try {
    writeFileSync(temporary, content);
    renameSync(temporary, file);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}
