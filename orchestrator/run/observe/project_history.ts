/** Finds the runs and gates of a project or of a download, with their small records and the folders that still exist. */
import { existsSync, lstatSync } from 'node:fs';
import { basename, dirname, join } from 'node:path';
import { setImmediate } from 'node:timers/promises';
import { counted } from '../../../basics/counted.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { mask } from '../../../basics/secrets/mask.ts';
import { datedFoldersIn, type RunDirectory } from '../../context/directory.ts';
import type { DataDirectory } from '../../files/data_directory.ts';
import { RUN_FILES } from '../../model/record.ts';
import {
  entryFileOf,
  entryFiles,
  type HistoryEntry,
  isEntry,
  keepEntry,
  ROOMS,
  type Room,
  readEntry,
} from '../../report/history/index.ts';
import type { Site } from '../../report/index.ts';

export class ProjectHistory implements Site {
  readonly #root: string;
  readonly #data: DataDirectory;
  readonly #opened: RunDirectory | undefined;
  /** The content of each file, for as long as its time of change stays the same. */
  readonly #read = new Map<string, { readonly changedAt: number; readonly entry: ReturnType<typeof readEntry> }>();
  /** The records that this process has made, by their folders. Those of a download are stored nowhere else. */
  readonly #made = new Map<string, HistoryEntry | undefined>();
  #completing: Promise<void> | undefined;

  /** @param opened if it is a download, the history has the runs and gates that came with it */
  constructor(root: string, data: DataDirectory, opened?: RunDirectory) {
    this.#root = root;
    this.#data = data;
    this.#opened = opened;
  }

  folders(room: Room): ReadonlyMap<string, string> {
    const opened = this.#opened;
    const beside = opened === undefined ? [] : [opened.path, ...(opened.others ?? [])].map(dirname);
    // An artifact has all its folders side by side, and its gates are found among the runs.
    const parents = [...this.#bases().map((base) => join(base, room)), ...(room === 'runs' ? beside : [])];
    const found = [...new Set(parents)].flatMap((parent) => orUndefined(() => datedFoldersIn(parent)) ?? []);
    // A link in a download may lead anywhere.
    const real = found.filter(({ path }) => orUndefined(() => lstatSync(path).isDirectory()));
    return new Map([...real, ...(room === 'runs' && opened ? [opened] : [])].map(({ id, path }) => [id, path]));
  }

  /** Makes the records that are missing or damaged, from the folders that have a report. Never rejects. */
  complete(signal?: AbortSignal): Promise<void> {
    this.#completing ??= this.#complete(signal).finally(() => {
      this.#completing = undefined;
    });
    return this.#completing;
  }

  isEmpty(): boolean {
    return this.#bases().flatMap(entryFiles).length + this.folders('gates').size === 0;
  }

  read(): ReturnType<Site['read']> {
    const files = this.#bases().flatMap(entryFiles);
    const stored = files.map((file) => this.#entryIn(file));
    const all = [...this.#made.values(), ...stored].filter((entry) => typeof entry === 'object');
    const manifests = [...new Set(all.map(({ manifestFile }) => manifestFile))];
    // A cache may have come from a checkout in another place, whose manifest is not here.
    const foreign = new Set(
      manifests.filter((file) => this.#bases().length > 0 && this.#data.isForeign(file) && existsSync(file!)),
    );
    const own = new Map(all.filter(({ manifestFile }) => !foreign.has(manifestFile)).map((entry) => [entry.id, entry]));
    const leftOut = (wanted: 'newer' | undefined, why: string) => {
      const some = files.filter((_, place) => stored[place] === wanted);
      return some.length === 0 ? [] : `Left out: ${counted(some.length, 'record')} ${why}, such as ${some[0]}.`;
    };
    return {
      entries: [...own.values()].sort((one, other) => (one.id < other.id ? 1 : -1)),
      notes: [
        leftOut(undefined, 'that cannot be read'),
        leftOut('newer', 'of a later release of Gameday'),
        this.#completing === undefined ? [] : 'Older runs are still being read. Reload the page to see them.',
      ].flat(),
    };
  }

  #bases(): string[] {
    if (this.#opened?.isOutside) return [];
    return [...new Set([this.#data.base, ...this.#data.others().map(({ data }) => data.base)])];
  }

  #entryIn(file: string): ReturnType<typeof readEntry> {
    const changedAt = orUndefined(() => lstatSync(file).ctimeMs);
    if (changedAt === undefined) return undefined;
    if (this.#read.get(file)?.changedAt !== changedAt) this.#read.set(file, { changedAt, entry: readEntry(file) });
    return this.#read.get(file)!.entry;
  }

  async #complete(signal: AbortSignal | undefined): Promise<void> {
    const isOutside = this.#opened?.isOutside;
    // One warning is enough for a folder that is read-only.
    let canWrite = !isOutside;
    for (const path of ROOMS.filter((room) => room !== 'searches').flatMap((room) => [
      ...this.folders(room).values(),
    ])) {
      if (this.#made.has(path) || (!isOutside && this.#entryIn(entryFileOf(path)) !== undefined)) continue;
      // A run that is under way has no report yet, and one that a gate makes never has one.
      if (!isOutside && !existsSync(join(path, RUN_FILES.reportMarkdown))) continue;
      await setImmediate();
      const entry = await this.#summarise({ id: basename(path), path, isOutside }, signal).catch(() => undefined);
      if (signal?.aborted) return;
      // A downloaded run or gate may hold anything.
      this.#made.set(path, isEntry(entry) ? { ...mask(entry), id: basename(path) } : undefined);
      if (canWrite) canWrite = keepEntry(path, () => this.#made.get(path));
    }
  }

  /** Records are rarely missing, so `list --runs` does not wait for the modules that make one. */
  async #summarise(directory: RunDirectory, signal: AbortSignal | undefined): Promise<HistoryEntry | undefined> {
    const { entryOfGate, summariseStoredRun } = await import('../../report/index.ts');
    const { recallRun } = await import('../../bundle/index.ts');
    const { readConfinedRecord } = await import('../confinement.ts');
    if (!existsSync(join(directory.path, RUN_FILES.record))) return entryOfGate(directory.path);
    const run = { root: this.#root, record: await readConfinedRecord(directory), directory };
    recallRun(run);
    return (await summariseStoredRun({ ...run, signal })).entry;
  }
}
