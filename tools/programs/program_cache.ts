/**
 * Keeps programs in the tool cache. A conda environment cannot be moved, so each attempt fills a new folder in its final
 * place, and a receipt that is written last says that the folder is complete.
 */
import { randomBytes } from 'node:crypto';
import { existsSync } from 'node:fs';
import { readdir, readFile, rename, rm, writeFile } from 'node:fs/promises';
import { join, sep } from 'node:path';
import { lockCache } from '../cache.mjs';
import { cacheDirectory } from '../places.mjs';
import { isOnNoexecMount, noexecFailure, StartFailure } from '../start_failure.mjs';
import { type InstallContext, type Program, Unobtainable } from './types.ts';

const RECEIPT = '.json';

export class ProgramCache {
  /** The path below the tool cache. */
  readonly #name: string;
  readonly #home: string;
  readonly #context: InstallContext;

  constructor(kind: 'conda' | 'go' | 'maven', context: InstallContext) {
    this.#name = join('programs', kind);
    this.#home = join(cacheDirectory(context.surroundings.environment), this.#name);
    this.#context = context;
  }

  /** Returns undefined if the program has to be installed. Throws a `StartFailure` if it cannot run from the cache. */
  async find(key: string): Promise<Program | undefined> {
    const program = await this.#read(key);
    if (program === undefined) return undefined;
    const files = await readdir(program.folder);
    if (files.some((file) => isOnNoexecMount(join(program.folder, file)))) throw noexecFailure(this.#home);
    return program;
  }

  /** Returns undefined if the program is missing, or if the cache was moved or cleaned since it was installed. */
  async #read(key: string): Promise<Program | undefined> {
    try {
      const program = JSON.parse(await readFile(join(this.#home, key + RECEIPT), 'utf8')) as Program;
      return program.folder.startsWith(this.#home + sep) && existsSync(program.folder) ? program : undefined;
    } catch {
      return undefined;
    }
  }

  /**
   * Installs a program, unless another run does so first. A failure leaves nothing behind.
   * @param install fills `place`, which does not exist yet; `scratch` is an empty folder that is removed afterwards
   */
  async add(key: string, install: (place: string, scratch: string) => Promise<Program>): Promise<Program> {
    await using lock = await this.#lock();
    const meanwhile = await this.find(key);
    if (meanwhile !== undefined) return meanwhile;
    await lock.assertExecutable();
    await this.#removeIncomplete();
    const place = join(this.#home, `${key}-${randomBytes(3).toString('hex')}`);
    try {
      const program = await install(place, lock.workDirectory);
      const draft = join(lock.workDirectory, key + RECEIPT);
      await writeFile(draft, JSON.stringify(program));
      await rename(draft, join(this.#home, key + RECEIPT));
      return program;
    } catch (error) {
      await rm(place, { recursive: true, force: true, maxRetries: 3 });
      throw error;
    }
  }

  #lock() {
    const { surroundings, signal, onStep } = this.#context;
    const onWait = () => onStep('waiting', 'for another run, which is obtaining a program');
    return lockCache({ name: this.#name, version: '' }, surroundings.environment, signal, onWait).catch(
      (error: Error) => {
        if (error instanceof StartFailure) throw error;
        throw new Unobtainable(
          `cannot write ${this.#home}: ${error.message}`,
          'make that directory writable, or set XDG_CACHE_HOME to one that is',
        );
      },
    );
  }

  /** Removes the folders that no receipt names, such as that of a killed run. */
  async #removeIncomplete(): Promise<void> {
    const entries = (await readdir(this.#home)).filter((entry) => !entry.startsWith('.'));
    const receipts = entries.filter((entry) => entry.endsWith(RECEIPT));
    const programs = await Promise.all(receipts.map((receipt) => this.#read(receipt.slice(0, -RECEIPT.length))));
    for (const entry of entries.filter((each) => !receipts.includes(each))) {
      const path = join(this.#home, entry);
      const isComplete = programs.some((program) => `${program?.folder}${sep}`.startsWith(path + sep));
      // The installer of a killed run may still write there. The next installation then tries again.
      if (!isComplete) await rm(path, { recursive: true, force: true }).catch(() => undefined);
    }
  }
}
