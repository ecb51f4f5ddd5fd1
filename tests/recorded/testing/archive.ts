/** Stores the runs or the gate of one command in an archive, and unpacks them for a test. */
import { mkdtempSync, readdirSync, realpathSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { create, extractSync } from 'tar';
import { copyRun } from '../../../orchestrator/bundle/artifact.ts';

/** A replay writes these files again, or never reads them. */
const DERIVED =
  /\/((report|overview)\.(html|md)|(junit|overview)\.xml|(result|overview)\.json|queries\.active|logs\/(prometheus|judge|stored-series)[^/]*\.log)$/;

/** The folder of an entry's archive and golden files. */
export function folderOf(name: string): string {
  return join(import.meta.dirname, '../testdata', name);
}

export function archiveOf(name: string): string {
  return join(folderOf(name), 'recorded.tar.gz');
}

/** Packs what CI's artifact would hold of these runs, which is without secrets and node data. */
export async function pack(directories: readonly string[], file: string): Promise<void> {
  using copies = new Folder();
  for (const directory of directories) {
    const { warnings } = await copyRun(directory, copies.path);
    if (warnings.length > 0) throw new Error(warnings.join('; '));
  }
  const filter = (path: string) => !DERIVED.test(path);
  await create({ file, cwd: copies.path, gzip: { level: 9 }, portable: true, filter }, copies.ids);
}

/** Returns a folder with a copy of each run. Gameday treats them as downloads, and so follows no path that they name. */
export function unpack(file: string): Folder {
  const folder = new Folder();
  extractSync({ file, cwd: folder.path, strict: true });
  return folder;
}

/** A temporary folder of runs, for `using`. */
export class Folder {
  readonly path = realpathSync(mkdtempSync(join(tmpdir(), 'gameday-recorded-')));

  /** The oldest run comes first. */
  get ids(): string[] {
    return readdirSync(this.path).sort();
  }

  [Symbol.dispose](): void {
    rmSync(this.path, { recursive: true, force: true });
  }
}
