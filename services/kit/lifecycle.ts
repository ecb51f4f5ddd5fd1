import type { EventEmitter } from 'node:events';
import { constants } from 'node:os';
import type { Logger } from './logger.ts';

/** The part of `process` that the lifecycle uses. Tests pass a fake. */
export interface Host extends Pick<EventEmitter, 'on'> {
  exit(code: number): void;
}

export interface LifecycleOptions {
  readonly logger: Logger;
  /** The time limit of a clean shutdown. When it expires, the process exits with 1. */
  readonly timeoutMs: number;
  /** The default is `process`. */
  readonly host?: Host;
}

interface Part {
  readonly name: string;
  close(): Promise<unknown> | unknown;
}

const SIGNALS = ['SIGINT', 'SIGTERM'] as const;

/**
 * Shuts the process down on a signal. Parts are closed in reverse order, so the HTTP application drains while the node under
 * it still works. The exit code is 0 after a clean shutdown; 1 if closing failed or timed out, or after an unhandled error;
 * and 128 + the signal's number after a second signal.
 */
export class Lifecycle {
  readonly #logger: Logger;
  readonly #timeoutMs: number;
  readonly #host: Host;
  readonly #parts: Part[] = [];
  #stopping = false;

  constructor({ logger, timeoutMs, host = process }: LifecycleOptions) {
    this.#logger = logger;
    this.#timeoutMs = timeoutMs;
    this.#host = host;
    for (const signal of SIGNALS) host.on(signal, () => this.#onSignal(signal));
    for (const event of ['uncaughtException', 'unhandledRejection']) {
      host.on(event, (error: unknown) => this.#onBug(event, error));
    }
  }

  /** Registers a part to close at shutdown. The part that was opened last is closed first. */
  opened(name: string, close: Part['close']): void {
    this.#parts.push({ name, close });
  }

  /** Closes everything and exits; does nothing when that is already under way. */
  async stop(reason: string, exitCode = 0): Promise<void> {
    if (this.#stopping) return;
    this.#stopping = true;
    this.#logger.info({ reason }, 'stopping');
    let current = 'nothing';
    const timer = setTimeout(() => {
      this.#logger.fatal({ closing: current, timeout_ms: this.#timeoutMs }, 'shutdown timed out');
      this.#host.exit(1);
    }, this.#timeoutMs);
    let failed = false;
    for (const part of this.#parts.toReversed()) {
      current = part.name;
      try {
        await part.close();
      } catch (error) {
        failed = true;
        this.#logger.error({ err: error, closing: part.name }, 'could not be closed');
      }
    }
    clearTimeout(timer);
    this.#logger.info('stopped');
    this.#host.exit(failed ? 1 : exitCode);
  }

  #onSignal(signal: (typeof SIGNALS)[number]): void {
    if (!this.#stopping) return void this.stop(signal);
    this.#logger.fatal({ signal }, 'second signal: exiting immediately');
    this.#host.exit(128 + constants.signals[signal]);
  }

  /** Exits at once, because the state of the process is unknown after a bug. Nodes are designed to survive a crash. */
  #onBug(event: string, error: unknown): void {
    this.#logger.fatal({ err: error, event }, 'unhandled error');
    this.#host.exit(1);
  }
}
