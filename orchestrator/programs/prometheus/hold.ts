/**
 * Holds a starting Prometheus back before it opens its store and reads its targets. Most of its start comes before that
 * point (it renders its OpenAPI document), so it can begin long before it is needed. At that point it reads
 * `--web.config.file`, and waits if that is a named pipe.
 */
import { execFile } from 'node:child_process';
import { closeSync, constants, linkSync, mkdirSync, openSync, rmSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { promisify } from 'node:util';
import { tidyAway } from '../../files/housekeeping.ts';
import { replaceFile } from '../../files/replace_file.ts';

export class Hold {
  /** The value of `--web.config.file`. Prometheus reads it again for each request. */
  readonly file: string;
  readonly #folder: string;
  /** The pipe under a second name, which `release` does not replace. */
  readonly #pipe: string;

  private constructor(folder: string) {
    this.#folder = folder;
    this.#pipe = join(folder, 'pipe');
    this.file = join(folder, 'web.yml');
  }

  /**
   * Makes a folder beside the store. Undefined where there are no named pipes, as in some shared folders of virtual
   * machines.
   */
  static async create(store: string): Promise<Hold | undefined> {
    const folder = join(dirname(store), `.hold-${basename(store)}`);
    const hold = new Hold(folder);
    try {
      mkdirSync(folder, { mode: 0o700 });
      await promisify(execFile)('mkfifo', [hold.#pipe]);
      linkSync(hold.#pipe, hold.file);
      return hold;
    } catch {
      hold.remove();
      return undefined;
    }
  }

  /**
   * Puts an empty configuration in the place of the pipe, and ends the wait of whoever is opening that. Repeat it until
   * Prometheus listens: it may have been just about to open the pipe.
   */
  release(): void {
    replaceFile(this.file, '');
    closeSync(openSync(this.#pipe, constants.O_RDWR | constants.O_NONBLOCK));
  }

  /** Call it when Prometheus listens. A killed run would leave the pipe behind, and whoever copies that waits for ever. */
  removePipe(): void {
    rmSync(this.#pipe, { force: true });
  }

  /** Call it when Prometheus has ended. */
  remove(): void {
    tidyAway(this.#folder);
  }
}
