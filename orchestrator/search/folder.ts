/** The folder in which a search keeps what it has found: `.gameday/searches/<id>/`. */
import { existsSync, readdirSync, renameSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder, replaceFile, tidy, tidyAway } from '../files/index.ts';
import type { TrialResult } from '../model/index.ts';
import { RUN_FILES } from '../model/index.ts';

export const SEARCHES = 'searches';
/** The scenario of the trial under way. */
const SCRATCH = 'trial.yaml';

type Trial = Pick<TrialResult, 'directory'>;

export class SearchFolder {
  readonly path: string;

  constructor(path: string) {
    this.path = path;
  }

  /** Replaces the file atomically, so that it is complete whenever the search ends. Returns its path. */
  write(name: string, text: string): string {
    const file = join(this.path, name);
    makeFolder(this.path);
    replaceFile(file, text);
    return file;
  }

  writeScratch(text: string): string {
    return this.write(SCRATCH, text);
  }

  /** Moves the history and the logs of a trial here, and returns their folder. */
  keep(name: string, { directory }: Trial): string {
    const place = join(this.path, name);
    makeFolder(this.path);
    tidyAway(join(directory, RUN_FILES.nodes));
    renameSync(directory, place);
    return place;
  }

  /** Removes the folder of a trial, unless it was kept. */
  discard({ directory }: Trial): void {
    tidyAway(directory);
  }

  /** Removes the folder if nothing was kept. */
  close(): void {
    tidyAway(join(this.path, SCRATCH));
    tidy(`delete ${this.path}`, () => {
      if (existsSync(this.path) && readdirSync(this.path).length === 0) rmdirSync(this.path);
    });
  }
}
