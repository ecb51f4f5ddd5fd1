/** Results that are kept on disk for the next command. Whatever cannot be written or read back counts as not kept. */
import { createHash } from 'node:crypto';
import { mkdirSync, readFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { deserialize, serialize } from 'node:v8';
import { replaceFile } from './replace_file.ts';

/** Names a result. A new result replaces the one of the same name, so edits do not make the folder grow. */
type Name = readonly string[];

/** This user's folder in an installation. Only those who can change its code can write there. */
export function keptFolder(root: string): string {
  return join(root, 'node_modules/.cache', `gameday-${process.getuid?.()}`);
}

export class KeptResults {
  readonly #folder: string;

  constructor(folder: string) {
    this.#folder = folder;
  }

  /** @param key the `keyOf` everything that the result depends on */
  read<Result>(name: Name, key: string): Result | undefined {
    try {
      const kept = deserialize(readFileSync(this.#file(name))) as { key: string; result: Result };
      return kept.key === key ? kept.result : undefined;
    } catch {
      return undefined;
    }
  }

  /** @param result plain data */
  write(name: Name, key: string, result: unknown): void {
    try {
      mkdirSync(dirname(this.#folder), { recursive: true });
      // Other users of the installation must not read what this user's files say.
      mkdirSync(this.#folder, { recursive: true, mode: 0o700 });
      replaceFile(this.#file(name), serialize({ key, result }));
    } catch {
      // The next command computes it again.
    }
  }

  #file(name: Name): string {
    return join(this.#folder, keyOf(name));
  }
}

/** A hash of the inputs, which JSON must be able to express. */
export function keyOf(inputs: unknown): string {
  return createHash('sha256').update(JSON.stringify(inputs)).digest('hex');
}
