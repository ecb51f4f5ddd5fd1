/** The user who ran sudo, and which of root's files may be given to that user. */
import { spawnSync } from 'node:child_process';
import { existsSync, lstatSync, readdirSync, type Stats } from 'node:fs';
import { dirname, join, sep } from 'node:path';
import { cacheDirectory } from '../../../tools/places.ts';
import { tidy } from '../../files/housekeeping.ts';
import { type Choice, type Entry, giveTree, type Owner } from '../../files/owned_tree.ts';
import { RUN_FILES } from '../../model/record.ts';
import { IMAGE_ENDING } from '../../programs/disk/image.ts';
import { isAlive, isRunning } from '../../programs/process/process_tree.ts';
import { readRegistry } from '../../programs/process/registry.ts';

/** Where npm, Go and conda clients write below a home while they obtain a tool. */
const CLIENT_FOLDERS = [
  '.npm',
  'go/pkg',
  '.cache/go-build',
  '.config/go',
  '.conda',
  '.mamba',
  'micromamba',
  '.cache/conda',
  '.cache/mamba',
  '.local/share/mamba',
];
/** The times of files come from a coarser clock. */
const CLOCK_SLACK_MS = 20;

/** What is given to the user: a whole tree, only its top folder, or only what this command has created in it. */
type Extent = 'tree' | 'top' | 'new';

export class SudoUser {
  readonly #owner: Owner;
  readonly #since: number;

  /** @param since when the command began, in milliseconds since 1970 */
  constructor(owner: Owner, since = performance.timeOrigin) {
    this.#owner = owner;
    this.#since = since;
  }

  /**
   * Makes the user the owner of a file or a tree, if it lies where the user could have created it. Returns the number
   * of changed entries.
   */
  give(path: string, extent: Extent = 'tree'): number {
    let count = 0;
    tidy(`give ${path} to the user who ran sudo`, () => {
      count = giveTree(path, this.#owner, (entry) => {
        const choice = this.#choose(entry);
        if (choice === 'leave' || extent === 'tree') return choice;
        if (extent === 'top') return 'alone';
        return this.#isNew(entry.stats) ? choice : 'enter';
      });
    });
    return count;
  }

  /** The caches are the user's if sudo has kept `HOME`, as it does on macOS. */
  giveCaches(environment: NodeJS.ProcessEnv): void {
    const { HOME: home = sep } = environment;
    const giveWithAncestors = (path: string, extent: Extent) => {
      const ancestors = [];
      for (let folder = dirname(path); folder.startsWith(home + sep); folder = dirname(folder))
        ancestors.unshift(folder);
      for (const folder of ancestors) this.give(folder, 'top');
      return this.give(path, extent);
    };
    const hasObtained = giveWithAncestors(dirname(cacheDirectory(environment)), 'tree') > 0;
    if (!hasObtained) return;
    for (const folder of CLIENT_FOLDERS.map((name) => join(home, name)).filter(existsSync))
      giveWithAncestors(folder, 'new');
  }

  #choose({ path, stats, parent, depth }: Entry): Choice {
    const { uid } = this.#owner;
    if (depth === 0 && stats.uid !== uid && !this.#couldHaveMade(stats, parent.stats)) return 'leave';
    if (stats.isDirectory() && isInUse(path)) return 'leave';
    if (stats.uid === uid) return 'enter';
    if (stats.uid === 0) return 'give';
    // The account of a node owns files only inside a run or a cluster. Any other owner shares the folder with this user.
    const isOfNode = depth > 0 && (parent.stats.uid !== uid || hasRegistry(parent.path));
    return isOfNode || (depth > 0 && stats.isFile() && hasRegistry(`${parent.path}/..`)) ? 'give' : 'leave';
  }

  /** In a folder that the user shares with others, such as `/tmp`, only what this command has created counts. */
  #couldHaveMade(stats: Stats, { uid, gid, mode }: Stats): boolean {
    if (uid === this.#owner.uid) return true;
    if (!this.#isNew(stats)) return false;
    return (mode & 0o002) !== 0 || ((mode & 0o020) !== 0 && this.#groups().includes(gid));
  }

  #isNew({ birthtimeMs }: Stats): boolean {
    return birthtimeMs >= this.#since - CLOCK_SLACK_MS;
  }

  #groups(): number[] {
    const { stdout } = spawnSync('id', ['-G', String(this.#owner.uid)], { encoding: 'utf8' });
    return [this.#owner.gid, ...(stdout?.match(/\d+/g) ?? []).map(Number)];
  }
}

function hasRegistry(folder: string): boolean {
  return existsSync(`${folder}/${RUN_FILES.processes}`);
}

/**
 * A folder must stay root's while its nodes run, or while it has a disk image: root mounts only images that are its
 * own.
 */
function isInUse(folder: string): boolean {
  const names = readdirSync(folder);
  const isImage = (name: string) => name.endsWith(IMAGE_ENDING) && lstatSync(join(folder, name)).uid === 0;
  if (names.some(isImage)) return true;
  const file = join(folder, RUN_FILES.processes);
  if (!names.includes(RUN_FILES.processes) || !lstatSync(file).isFile()) return false;
  const { orchestrator, processes = [] } = readRegistry(file) ?? {};
  // What this process has just killed may not have ended yet.
  if (orchestrator?.pid === process.pid) return false;
  return (orchestrator !== undefined && isRunning(orchestrator)) || processes.some(isAlive);
}
