/** Cuts a run short at the first Ctrl-C or, with `--fail-fast`, at the first forbidden alert or failure. The run is still checked and judged. */

import type { RunEvent } from '../context/events.ts';
import type { Journal } from '../context/journal.ts';
import type { PhaseName } from '../model/record.ts';
import { findingsSoFar } from '../verdict/index.ts';

export interface EarlyEndOptions {
  /** Whether a forbidden alert ends the run, or the names of those that do. */
  readonly failFast?: boolean | readonly string[] | undefined;
  /** Hands the first Ctrl-C to the listener. Without it, Ctrl-C ends the run without a verdict. */
  readonly takeCtrlC?: ((listener: () => void) => Disposable) | undefined;
  readonly emit: (event: RunEvent) => void;
}

const POLL_MS = 500;
const STEPS = 'stopping the load, healing faults and judging the run so far';

export class EarlyEnd implements Disposable {
  readonly #options: EarlyEndOptions;
  readonly #journal: Pick<Journal, 'record' | 'update'>;
  readonly #controller = new AbortController();
  #phase: PhaseName = 'starting';
  #ctrlC: Disposable | undefined;
  readonly #poll: NodeJS.Timeout | undefined;

  constructor(options: EarlyEndOptions, journal: Pick<Journal, 'record' | 'update'>) {
    this.#options = options;
    this.#journal = journal;
    if (options.failFast === true) this.#poll = setInterval(() => this.#noteFailure(), POLL_MS).unref();
  }

  /** Aborts when the run is cut short. */
  get signal(): AbortSignal {
    return this.#controller.signal;
  }

  /** Call it with each event of the run. */
  follow(event: RunEvent): void {
    if (event.type === 'phase') this.#phase = event.phase;
    // Before the load there is nothing to judge.
    if (this.#phase === 'loading') this.#ctrlC ??= this.#options.takeCtrlC?.(() => this.#interrupt());
    if (
      event.type === 'phase' &&
      this.#isLoading &&
      this.#journal.record.capacitySearch?.notRecoveredMs !== undefined
    ) {
      // A service that the search has brought down needs no spike.
      this.#journal.update({ cutShort: { at: Date.now() } });
      this.#controller.abort();
    }
    if (event.type === 'alert' && event.firing.forbiddenAt !== undefined) this.#noteForbidden(event.firing.alert);
  }

  [Symbol.dispose](): void {
    clearInterval(this.#poll);
    this.#ctrlC?.[Symbol.dispose]();
  }

  get #isLoading(): boolean {
    return this.#phase === 'loading' && !this.signal.aborted;
  }

  #noteForbidden(alert: string): void {
    const { forbiddenAlerts = [] } = this.#journal.record;
    if (!forbiddenAlerts.includes(alert)) this.#journal.update({ forbiddenAlerts: [...forbiddenAlerts, alert] });
    const { failFast } = this.#options;
    const endsRun = typeof failFast === 'object' ? failFast.includes(alert) : failFast;
    if (endsRun && this.#isLoading) this.#failFast({ alert });
  }

  #noteFailure(): void {
    const failure = this.#isLoading && findingsSoFar(this.#journal.record).find(({ result }) => result === 'fail');
    if (failure) this.#failFast({ failed: failure.subject });
  }

  #failFast(cause: { readonly alert?: string; readonly failed?: string }): void {
    this.#say('stop', `--fail-fast: ${STEPS}`);
    this.#journal.update({ cutShort: { at: Date.now(), ...cause } });
    this.#controller.abort();
  }

  #interrupt(): void {
    this.#say('stop', `Ctrl-C: ${this.#isLoading ? STEPS : 'finishing the checks and the verdict'}`);
    this.#say('', 'press Ctrl-C again to quit without a verdict');
    // In later phases all data are in, so nothing is cut short.
    if (this.#phase !== 'loading' && this.#phase !== 'settling') return;
    const at = Date.now();
    const { cutShort = { at } } = this.#journal.record;
    this.#journal.update({ cutShort, interrupted: { signal: 'SIGINT', at } });
    this.#controller.abort();
  }

  #say(label: string, text: string): void {
    this.#options.emit({ type: 'backend', label, text });
  }
}
