/** The data directory of a node: whether it is still to be prepared, its owner, and the `files` of commands. */

import {
  chmodSync,
  chownSync,
  existsSync,
  lchownSync,
  lstatSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  writeFileSync,
} from 'node:fs';
import { dirname, join, normalize } from 'node:path';
import type { NodeCommand } from '../../../api/system.ts';
import { giveTree } from '../../files/owned_tree.ts';
import { SECRET_FILE } from '../../members/stored_secret.ts';
import { GamedayError } from '../../model/error.ts';
import { type Account, accountOf } from './account.ts';

/** The group may write, and the sticky bit keeps it from renaming or removing the files of others. */
const SHARED_BITS = 0o1070;

export class NodeData {
  readonly #directory: string;
  /** Exists while the directory is being prepared. It lies outside, since `initdb` wants an empty directory. */
  readonly #unfinishedMark: string;
  readonly #secretMark: string;
  readonly #allDirectories: readonly string[];

  /** @param allDirectories the data directories of all servers of the cluster, each of which may have another `user` */
  constructor(directory: string, allDirectories: readonly string[]) {
    this.#directory = directory;
    this.#allDirectories = allDirectories;
    this.#secretMark = `${directory}.has-secret`;
    this.#unfinishedMark = `${directory}.unfinished`;
  }

  /** Whether the directory is missing, is empty, or has only the remains of a preparation that failed or was interrupted. */
  get isBlank(): boolean {
    return this.#isUnfinished || this.#entries().length === 0;
  }

  /** Begins the preparation of a blank directory: empties it, and gives it to `user`. */
  begin(user: string | undefined): void {
    const account = accountOf(user);
    // The directory itself stays, since it may be a mount point.
    mkdirSync(this.#directory, { recursive: true });
    const remains = this.#entries();
    if (remains.length > 0 || account !== undefined) this.#refuseLink();
    this.markUnfinished();
    for (const name of remains) rmSync(join(this.#directory, name), { recursive: true, force: true });
    if (account === undefined) return;
    lchownSync(this.#directory, account.uid, account.gid);
    this.#share(account);
  }

  /**
   * Gives kept data to `user`. While a cluster is down they belong to the user of sudo, or to root if the manifest
   * had no `user` when they were written.
   */
  reclaim(user: string | undefined): void {
    const account = accountOf(user);
    if (account === undefined) return;
    this.#refuseLink();
    const keeper = lstatSync(this.#directory).uid;
    if (keeper !== account.uid)
      giveTree(this.#directory, account, ({ stats }) => (stats.uid === keeper ? 'give' : 'leave'));
    this.#share(account);
  }

  /** Notes that the set-up or the files have put the cluster's secret into the data. */
  markSecret(): void {
    rmSync(this.#secretMark, { force: true });
    writeFileSync(this.#secretMark, '', { flag: 'wx' });
  }

  /** Throws if kept data were set up without the secret. They get no new set-up, so their server would run without a password. */
  requireSecret(): void {
    if (existsSync(this.#secretMark)) return;
    throw new GamedayError('PROCESS_START', `${this.#directory} was set up before the manifest used \`plan.secret\``, {
      hint: 'remove the data with `gameday down --delete-data`, and start the cluster again',
    });
  }

  /**
   * Lets the account write to `plan.sharedDirectory`. The folder must belong to root, which mounts the disk images in it.
   * Files of the nodes that were given to the user of sudo go back to the account.
   */
  #share(account: Account): void {
    const shared = dirname(this.#directory);
    const keeper = statSync(shared).uid;
    if (keeper !== 0) {
      const kept = [join(shared, SECRET_FILE), ...this.#allDirectories];
      const inodes = kept.map((path) => lstatSync(path, { throwIfNoEntry: false })?.ino);
      giveTree(shared, account, ({ stats, depth }) => {
        if (depth === 0) return 'enter';
        return stats.uid === keeper && !inodes.includes(stats.ino) ? 'give' : 'leave';
      });
    }
    chownSync(shared, 0, account.gid);
    chmodSync(shared, statSync(shared).mode | SHARED_BITS);
  }

  markUnfinished(): void {
    if (!this.#isUnfinished) writeFileSync(this.#unfinishedMark, '', { flag: 'wx' });
  }

  finish(): void {
    rmSync(this.#unfinishedMark, { force: true });
  }

  /**
   * PostgreSQL refuses a data directory that others can enter, and `pg_basebackup` keeps the mode that it finds. Redis writes
   * its password into files that all can read.
   */
  makePrivate(): void {
    chmodSync(this.#directory, 0o700);
  }

  /** Writes the command's `files`, which replace files of the same names. They belong to the command's user. */
  writeFiles({ files = {}, user }: NodeCommand): void {
    for (const [name, text] of Object.entries(files)) {
      const account = accountOf(user);
      if (account) this.#refuseLink();
      const file = this.#makeFolders(name, account);
      // Removing first replaces a symbolic link instead of writing through it.
      rmSync(file, { force: true });
      writeFileSync(file, text, { flag: 'wx', mode: 0o600, flush: true });
      if (account) lchownSync(file, account.uid, account.gid);
    }
  }

  /** Removes a file that `writeFiles` has written. */
  removeFile(name: string): void {
    this.#refuseLink();
    rmSync(this.#makeFolders(name, undefined), { force: true });
  }

  get #isUnfinished(): boolean {
    return lstatSync(this.#unfinishedMark, { throwIfNoEntry: false }) !== undefined;
  }

  /** Throws if the directory is a symbolic link. A node may have made it, so nothing behind it may be deleted or given away. */
  #refuseLink(): void {
    const link = [dirname(this.#directory), this.#directory].find((path) => lstatSync(path).isSymbolicLink());
    if (link !== undefined) throw new GamedayError('PROCESS_START', `${link} is a symbolic link: remove it`);
  }

  /** Creates the folders on the way to a file, and returns its path. Throws if the way leads out of the directory. */
  #makeFolders(name: string, account: Account | undefined): string {
    const parts = normalize(name).split('/');
    let folder = this.#directory;
    for (const part of parts.slice(0, -1)) {
      folder = join(folder, part);
      const found = lstatSync(folder, { throwIfNoEntry: false });
      if (part === '..' || found?.isSymbolicLink())
        throw new GamedayError(
          'MANIFEST_ANSWER',
          `"${name}" in \`files\` points outside the data directory at ${folder}`,
        );
      if (found !== undefined) continue;
      mkdirSync(folder, { mode: 0o700 });
      if (account) lchownSync(folder, account.uid, account.gid);
    }
    return join(folder, parts.at(-1)!);
  }

  /** Lists the directory without `lost+found`, which every new file system has. */
  #entries(): string[] {
    return existsSync(this.#directory) ? readdirSync(this.#directory).filter((name) => name !== 'lost+found') : [];
  }
}
