/** The folder in which a search keeps what it has found: `.gameday/searches/<id>/`. */
import { existsSync, readdirSync, renameSync, rmdirSync } from 'node:fs';
import { join } from 'node:path';
import { makeFolder } from '../files/data_directory.ts';
import { tidy, tidyAway } from '../files/housekeeping.ts';
import { replaceFile } from '../files/replace_file.ts';
import { RUN_FILES } from '../model/record.ts';
import type { TrialResult } from '../model/trial.ts';

export const SEARCHES = 'searches';

type Trial = Pick<TrialResult, 'directory'>;

export class SearchFolder {
  readonly path: string;
  /** The scenario of the trial under way. */
  readonly #scratch: string;

  /** @param job the number of the worker process that uses it */
  constructor(path: string, job?: number) {
    this.path = path;
    this.#scratch = job === undefined ? 'trial.yaml' : `job-${job}-trial.yaml`;
  }

  /** Replaces the file atomically, so that it is complete whenever the search ends. Returns its path. */
  write(name: string, text: string): string {
    const file = join(this.path, name);
    makeFolder(this.path);
    replaceFile(file, text);
    return file;
  }

  writeScratch(text: string): string {
    return this.write(this.#scratch, text);
  }

  /** Moves the history, the logs and any data of a trial here, and returns their folder. */
  keep(name: string, { directory }: Trial): string {
    const place = join(this.path, name);
    makeFolder(this.path);
    renameSync(directory, place);
    return place;
  }

  /** As `keep`, without the nodes' data. */
  keepLogs(name: string, trial: Trial): string {
    tidyAway(join(trial.directory, RUN_FILES.nodes));
    return this.keep(name, trial);
  }

  /** Removes the folder of a trial, unless it was kept. */
  discard({ directory }: Trial): void {
    tidyAway(directory);
  }

  /** Removes the folder if nothing was kept. */
  close(): void {
    tidyAway(join(this.path, this.#scratch));
    tidy(`delete ${this.path}`, () => {
      if (existsSync(this.path) && readdirSync(this.path).length === 0) rmdirSync(this.path);
    });
  }
}
