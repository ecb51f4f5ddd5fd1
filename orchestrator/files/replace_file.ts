import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { noteWritten } from './housekeeping.ts';

/** Replaces a file atomically by renaming. A reader sees either the old or the new content, even after a SIGKILL. */
export function replaceFile(file: string, content: string | Uint8Array): void {
  const temporary = `${file}.${process.pid}.tmp`;
  try {
    // Remove any existing file of that name first: it may be a link, or a leftover of another user's command.
    rmSync(temporary, { force: true });
    writeFileSync(temporary, content, { flag: 'wx' });
    renameSync(temporary, file);
    noteWritten(file);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}
