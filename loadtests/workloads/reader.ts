/**
 * A client that only reads, always at the same node, on connections that the bridge has opened before the load. So
 * reads reach a node whose writes and new sessions hang. They are in the history, and in no figure of the load.
 */
import type { LoadInput } from '../lib/environment.ts';
import { afterIdle } from '../lib/idle.ts';
import type { Steps } from '../lib/steps.ts';
import { LATE } from './bridge.ts';
import { readerNumber, readerSeconds } from './reader_plan.ts';
import { type Host, WorkloadUser } from './user.ts';
import type { Answered, Call } from './workload.ts';

/** A reader sleeps in steps of at most this, so that it ends soon after a counted load. */
const STEP_SECONDS = 0.2;
/** With less time than this left, a read could only time out. */
const READ_SECONDS_MIN = 0.1;

/** With shards, a reader draws again if its node lacks the key. It believes that for this long, since shards change hands. */
const ELSEWHERE_SECONDS = 3;
const DRAWS_MAX = 32;

const now = () => Date.now() / 1000;

export class Reader extends WorkloadUser {
  protected override readonly isReader = true;
  readonly #node: number;
  readonly #needsLeader: boolean;
  readonly #startsAt: number;
  readonly #endsAt: number;
  #wasLate = false;
  /** With shards: when each key was last seen to lie on another node. */
  readonly #elsewhere = new Map<unknown, number>();
  #hasSkipped = false;

  /** @param leaders null with `send_to: any`; otherwise the reader reads only while its node says that it leads */
  constructor(input: LoadInput, node: number, leaders: readonly number[] | null, host: Host) {
    super(input, readerNumber(node), leaders, host);
    this.#node = node;
    this.#needsLeader = leaders !== null;
    this.#startsAt = host.runtime.startSeconds();
    this.#endsAt = this.#startsAt + readerSeconds(input);
  }

  /** How far the other clients have come. */
  override get operationNumber(): number {
    return this.host.runtime.completed();
  }

  /** Calls `read` at this rate until the load ends. Time that a read has lost is not made up for. */
  *readUntilEnd(perSecond: number, read: (() => Steps) | undefined): Steps {
    let dueAt = now() + this.random.float() / perSecond;
    while (!this.#isOver()) {
      const waitSeconds = Math.min(dueAt, this.#endsAt) - now();
      if (waitSeconds > 0) {
        yield this.host.runtime.sleep(Math.min(waitSeconds, STEP_SECONDS));
        continue;
      }
      dueAt = now() + 1 / perSecond;
      if (read === undefined || this.#isIdle() || !this.#mayRead()) continue;
      for (let draws = 0; draws < DRAWS_MAX && (draws === 0 || this.#hasSkipped); draws++) yield* read();
    }
  }

  /** Makes one attempt. After one without an answer the next waits longer, since a node may give a stale answer late. */
  override *perform<C extends Call<never>>(next: () => C): Steps<Answered<C> | null> {
    const { attemptTimeoutSeconds, deadlineSeconds } = this.input;
    const limit = this.#wasLate ? deadlineSeconds : attemptTimeoutSeconds;
    const timeoutSeconds = Math.max(READ_SECONDS_MIN, Math.min(limit, this.#endsAt - now()));
    const call = next();
    const [key] = call.arguments;
    this.#hasSkipped = now() - (this.#elsewhere.get(key) ?? 0) < ELSEWHERE_SECONDS;
    if (this.#hasSkipped) return null;
    const reply = (yield* this.send({ node: this.#node, timeoutSeconds }, [call]))[0]!;
    if ((reply.node ?? -1) >= 0 && reply.node !== this.#node) this.#elsewhere.set(key, now());
    this.#wasLate = reply.status === LATE;
    return reply.status === 200 ? { call, answer: reply.answer as never } : null;
  }

  #isOver(): boolean {
    const { closed } = this.input;
    const isCounted = closed !== undefined && this.host.runtime.completed() >= closed.count;
    return isCounted || now() > this.#endsAt - READ_SECONDS_MIN;
  }

  #isIdle(): boolean {
    const elapsed = now() - this.#startsAt;
    return afterIdle(this.input.idle, elapsed) > elapsed;
  }

  #mayRead(): boolean {
    if (this.isMember?.(this.#node) === false) return false;
    return !this.#needsLeader || this.host.bridge.roles()[this.#node] === 'leader';
  }
}
