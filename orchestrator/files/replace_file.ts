import { renameSync, rmSync, writeFileSync } from 'node:fs';

/** By rename: whoever reads the file at any moment, or after a SIGKILL, sees the old content or the new one, whole. */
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
