/** The second Prometheus of a run. It opens a clone of the stored series once, for the judge and then for the report. */
import { deferred } from '../../basics/deferred.ts';
import type { PromApi } from '../programs/prometheus/api.ts';
import { openStoredSeries, type StoredOptions, type StoredSeries } from '../programs/prometheus/stored.ts';

export class RunSeries {
  readonly #options: StoredOptions;
  readonly #stored = deferred<void>();
  readonly #ahead = deferred<void>();
  #opened: Promise<StoredSeries | undefined> | undefined;

  constructor(options: StoredOptions) {
    this.#options = options;
    // Nobody waits for it unless `prepare` was called.
    this.#stored.promise.catch(() => undefined);
  }

  /** Starts the process ahead of time. It waits for `stored` before it reads any series. */
  prepare(): void {
    this.#open(this.#stored.promise);
    this.#stored.promise.then(this.#ahead.resolve, () => undefined);
  }

  /** Resolves after `prepare` and `stored`: the run can be judged, although its nodes may still be stopping. */
  get judgeable(): Promise<void> {
    return this.#ahead.promise;
  }

  /** Tells that nothing writes to the run's series any more. */
  stored(): void {
    this.#stored.resolve();
  }

  /** Undefined if the series did not open or the run was interrupted. Whoever then opens them learns why. */
  async api(): Promise<PromApi | undefined> {
    const { signal } = this.#options;
    this.stored();
    const series = signal?.aborted ? undefined : await this.#open(undefined);
    return signal?.aborted ? undefined : series?.api;
  }

  /** Leaves neither process nor clone behind. Safe at any time. */
  async close(): Promise<void> {
    this.#stored.reject(new Error('the series are not needed'));
    const opened = this.#opened;
    this.#opened = Promise.resolve(undefined);
    await (await opened)?.stop();
  }

  #open(after: Promise<void> | undefined): Promise<StoredSeries | undefined> {
    this.#opened ??= openStoredSeries({ ...this.#options, after }).catch(() => undefined);
    return this.#opened;
  }
}
