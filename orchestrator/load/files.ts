/**
 * Runs the manifest's `prepareLoad` for each k6 process. The next segment's files are prepared while the current one
 * runs, so that the next k6 is ready in time.
 */
import { mkdir, rm } from 'node:fs/promises';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { LoadRequest, SystemManifest } from '../../api/system.ts';

type Variables = Readonly<Record<string, string>> | undefined;
type Common = Omit<LoadRequest, 'operations'> & { readonly signal: AbortSignal };

interface NextSegment {
  readonly segment: number;
  readonly operations: number;
  readonly variables: Promise<Variables>;
  /** Aborting this skips the delay before the preparation. */
  readonly skipDelay: AbortController;
}

export class LoadFiles {
  readonly #manifest: Pick<SystemManifest, 'prepareLoad'>;
  readonly #common: Common;
  readonly #closed = new AbortController();
  #next: NextSegment | undefined;

  constructor(manifest: Pick<SystemManifest, 'prepareLoad'>, common: Common) {
    this.#manifest = manifest;
    this.#common = { ...common, signal: AbortSignal.any([common.signal, this.#closed.signal]) };
  }

  /** Starts preparing a segment's files after `afterMs`, or when `take` is called if that is earlier. */
  prepare(segment: number, operations: number, afterMs: number): void {
    const skipDelay = new AbortController();
    const signal = AbortSignal.any([skipDelay.signal, this.#common.signal]);
    const waited = delay(afterMs, undefined, { signal }).catch(() => this.#common.signal.throwIfAborted());
    this.#next = { segment, operations, skipDelay, variables: waited.then(() => this.#make(segment, operations)) };
    // `take` reports a rejection.
    this.#next.variables.catch(() => {});
  }

  /**
   * Returns the environment variables for a segment once its files are ready. Deletes the previous segment's files,
   * except those of the first, because a day of them could fill the disk. A running k6 has its files in memory.
   */
  async take(segment: number, operations: number): Promise<Variables> {
    this.#next?.skipDelay.abort();
    if (segment > 1) await rm(this.#segmentDirectory(segment - 1), { recursive: true, force: true });
    const variables = await this.#next?.variables;
    return this.#next?.segment === segment && this.#next.operations === operations
      ? variables
      : this.#make(segment, operations);
  }

  close(): void {
    this.#closed.abort();
  }

  async #make(segment: number, operations: number): Promise<Variables> {
    if (this.#manifest.prepareLoad === undefined) return undefined;
    const directory = this.#segmentDirectory(segment);
    await mkdir(directory, { recursive: true });
    // No two k6 processes of a run are given the same seed.
    return this.#manifest.prepareLoad({ ...this.#common, operations, directory, seed: this.#common.seed + segment });
  }

  #segmentDirectory(segment: number): string {
    return join(this.#common.directory, segment === 0 ? '' : `segment-${segment}`);
  }
}
