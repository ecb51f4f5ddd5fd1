import { ServiceError } from '../kit/errors.ts';
import type { RequestOptions } from '../kit/request_options.ts';
import { recordSpan } from '../kit/spans.ts';
import { type ChangeRequest, type Proposal, type Refusal, SENT_AGO_MS_MAX } from './core/author.ts';
import { type Entry, LIMITS } from './core/operation.ts';
import { StoreRefusedError } from './storage/operation_store.ts';

export interface WriterParts {
  /** Turns a request into operations, given the current state. */
  readonly propose: (request: ChangeRequest) => Proposal;
  /** Resolves when the operations are durable and applied. `traces` has the traceparent of each traced request. */
  readonly commit: (entries: readonly Entry[], traces: readonly string[]) => Promise<void>;
  /** Resolves when all that this node shows is durable. */
  readonly settled: () => Promise<void>;
}

interface Pending {
  readonly request: ChangeRequest;
  readonly traceparent: string | undefined;
  readonly done: (result: 'changed' | 'repeated') => void;
  readonly failed: (error: Error) => void;
  /** Once it is being written, it may take effect even if the client gets an error. */
  isUnderWay: boolean;
  isAnswered: boolean;
}

/**
 * Carries out requests in their order. Many share one sync of the disk, but only one for each element, so that the next one sees its result.
 */
export class Writer {
  readonly #parts: WriterParts;
  #waiting: Pending[] = [];
  #isWorking = false;

  constructor(parts: WriterParts) {
    this.#parts = parts;
  }

  get waiting(): number {
    return this.#waiting.length;
  }

  /** @throws ServiceError */
  change(request: ChangeRequest, { deadlineMs, trace }: RequestOptions): Promise<'changed' | 'repeated'> {
    return new Promise((resolve, reject) => {
      const answer = (settle: () => void) => {
        clearTimeout(timer);
        pending.isAnswered = true;
        settle();
      };
      const pending: Pending = {
        request,
        traceparent: trace?.traceparent,
        done: (result) => answer(() => resolve(result)),
        failed: (error) => answer(() => reject(error)),
        isUnderWay: false,
        isAnswered: false,
      };
      const timer = setTimeout(
        () => pending.failed(late(pending.isUnderWay)),
        Math.max(0, deadlineMs - performance.now()),
      );
      this.#waiting.push(pending);
      if (!this.#isWorking) void this.#work();
    });
  }

  async #work(): Promise<void> {
    this.#isWorking = true;
    while (this.#waiting.length > 0) {
      // All that come in this turn of the event loop.
      await new Promise(setImmediate);
      await this.#batch();
    }
    this.#isWorking = false;
  }

  async #batch(): Promise<void> {
    const [batch, later]: [{ pending: Pending; entries: readonly Entry[] }[], Pending[]] = [[], []];
    const touched = new Set<string>();
    for (const pending of this.#waiting) {
      if (pending.isAnswered) continue;
      const { element, id } = pending.request;
      const name = `${element} ${id}`;
      const entries = touched.has(name) ? 'later' : this.#judge(pending);
      if (entries === 'later') later.push(pending);
      else if (entries !== null) {
        touched.add(name);
        pending.isUnderWay = true;
        batch.push({ pending, entries });
      }
    }
    this.#waiting = later;
    if (batch.length === 0) return;
    const traces = batch.flatMap(({ pending }) => pending.traceparent ?? []);
    const startMs = performance.now();
    try {
      await this.#parts.commit(
        batch.flatMap(({ entries }) => entries),
        traces,
      );
      for (const traceparent of traces) recordSpan('store and publish', traceparent, startMs);
      for (const { pending } of batch) pending.done('changed');
    } catch (error) {
      for (const { pending } of batch) pending.failed(diskError(error, true));
    }
  }

  /** Null when it has been answered. */
  #judge(pending: Pending): readonly Entry[] | null {
    const { request, done, failed } = pending;
    let proposal: Proposal;
    try {
      proposal = this.#parts.propose(request);
    } catch (error) {
      failed(error as Error);
      return null;
    }
    switch (proposal.kind) {
      case 'operations':
        return proposal.entries;
      case 'repeated':
        // Another node may have acknowledged it. This one does so once it is on its own disk.
        pending.isUnderWay = true;
        this.#parts.settled().then(
          () => done('repeated'),
          (error) => failed(diskError(error, false)),
        );
        return null;
      case 'refused':
        failed(refusal(request, proposal.reason));
        return null;
    }
  }
}

/** @param definite false when another node may have made the change before */
function diskError(error: unknown, definite: boolean): ServiceError {
  if (!(error instanceof StoreRefusedError))
    return new ServiceError('INTERNAL', 'the disk of this node has failed', { cause: error });
  return error.reason === 'full'
    ? new ServiceError('STORAGE_FULL', 'the disk of this node is full: free some space, or try another node', {
        definite,
      })
    : new ServiceError('UNAVAILABLE', `this node cannot write now: ${error.message}`, { definite });
}

function refusal({ element, id }: ChangeRequest, reason: Refusal): ServiceError {
  const name = JSON.stringify(id);
  switch (reason) {
    case 'exists':
      return new ServiceError(
        'CONFLICT',
        `${element === 'node' ? 'a node' : 'an edge'} ${name} already exists with different content: use PATCH to change it`,
      );
    case 'absent':
      return new ServiceError('NOT_FOUND', `there is no ${element} ${name} on this node; it may not have arrived yet`);
    case 'removed':
      return new ServiceError(
        'CONFLICT',
        `this Idempotency-Key created the ${element} ${name}, which has since been removed: use a new key to create another`,
      );
    case 'overtaken':
      return new ServiceError(
        'CONFLICT',
        `the ${element} ${name} was changed at or after Graph-Sent, or Graph-Sent is over ${SENT_AGO_MS_MAX / 1000} s ago: to make the change now, send it with a time after the Graph-Time of this response`,
      );
    case 'too-large':
      return new ServiceError(
        'BODY_TOO_LARGE',
        `the ${element} would be too large: requires at most ${LIMITS.properties} properties, removed ones included, and ${LIMITS.textCharacters} characters in one request`,
      );
  }
}

function late(isUnderWay: boolean): ServiceError {
  return isUnderWay
    ? new ServiceError('TIMEOUT', 'the disk was too slow: the change may still take effect')
    : new ServiceError('TIMEOUT', 'the request waited too long behind others: nothing was changed', { definite: true });
}
