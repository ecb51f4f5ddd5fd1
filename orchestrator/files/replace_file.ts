import { renameSync, rmSync, writeFileSync } from 'node:fs';
import { noteWritten } from './housekeeping.ts';

/** Replaces a file atomically by renaming. A reader sees either the old or the new content, even after a SIGKILL. */
export function replaceFile(file: string, content: string | Uint8Array): void {
  const temporary = `${file}.${process.pid}.tmp`;
  try {
    // Whatever has that name is not written through: it may be a link, or the remains of another account's command.
    rmSync(temporary, { force: true });
    writeFileSync(temporary, content, { flag: 'wx' });
    renameSync(temporary, file);
    noteWritten(file);
  } catch (error) {
    rmSync(temporary, { force: true });
    throw error;
  }
}
