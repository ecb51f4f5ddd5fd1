import { type ApiError, JetStreamApiCodes, type PubAck } from '@nats-io/jetstream';
import { createInbox, type Msg, type MsgHdrs, type NatsConnection, type Subscription } from '@nats-io/transport-node';
import type { Reply } from '../core/author.ts';
import { type Timeout, Timeouts } from '../timeouts.ts';

type Answer = Partial<Pick<PubAck, 'seq' | 'duplicate'>> & { readonly error?: ApiError };

interface Waiting extends Timeout {
  readonly resolve: (reply: Reply | null) => void;
}

/**
 * Publishes to JetStream and waits for its answer. The client's own `publish` sets a timer and builds an error with a stack trace for each
 * message, also when all goes well, and a lone client would wait for both.
 */
export class Publisher {
  readonly #connection: Pick<NatsConnection, 'publish' | 'subscribe'>;
  readonly #answerMsMax: number;
  readonly #inbox = createInbox();
  /** By the subject of their answers. */
  readonly #waiting = new Map<string, Waiting>();
  readonly #timeouts = new Timeouts();
  #answers: Subscription | null = null;
  #published = 0;

  constructor(connection: Pick<NatsConnection, 'publish' | 'subscribe'>, answerMsMax: number) {
    this.#connection = connection;
    this.#answerMsMax = answerMsMax;
  }

  /** Never rejects. @returns the server's answer; null when it is unknown whether the message is stored */
  publish(subject: string, bytes: Uint8Array, headers: MsgHdrs): Promise<Reply | null> {
    const reply = `${this.#inbox}.${++this.#published}`;
    try {
      this.#answers ??= this.#subscribe();
      this.#connection.publish(subject, bytes, { reply, headers });
    } catch {
      // The connection is closed, or the message is too large for this server.
      return Promise.resolve(null);
    }
    return new Promise((resolve) => {
      const deadlineMs = performance.now() + this.#answerMsMax;
      const waiting: Waiting = { deadlineMs, resolve, expire: () => this.#end(reply, null) };
      this.#waiting.set(reply, waiting);
      this.#timeouts.add(waiting);
    });
  }

  #subscribe(): Subscription {
    const answers = this.#connection.subscribe(`${this.#inbox}.*`, {
      callback: (error, message) => {
        if (error === null) this.#end(message.subject, replyOf(message));
      },
    });
    // It ends with the connection, or when the user loses the permission. That may come back.
    void answers.closed.then(() => {
      this.#answers = null;
      for (const subject of this.#waiting.keys()) this.#end(subject, null);
    });
    return answers;
  }

  #end(subject: string, reply: Reply | null): void {
    const waiting = this.#waiting.get(subject);
    if (waiting === undefined) return;
    this.#waiting.delete(subject);
    this.#timeouts.cancel(waiting);
    waiting.resolve(reply);
  }
}

function replyOf(message: Msg): Reply | null {
  const { seq, duplicate, error } = answerOf(message) ?? {};
  if (!error) return seq ? { kind: duplicate ? 'dropped' : 'stored', sequence: seq } : null;
  const last = /^wrong last sequence: (\d+)$/.exec(error.description)?.[1];
  if (last !== undefined) return { kind: 'refused', sequence: Number(last) };
  // Another copy of it is being stored.
  if (error.err_code === JetStreamApiCodes.StreamWrongLastSequenceUnknown) return null;
  if (error.err_code === JetStreamApiCodes.JetStreamNotEnabledForAccount) return null;
  return { kind: 'rejected', reason: `${error.description} (code ${error.err_code})` };
}

/** Null when it is not JetStream that answers: the server sends an empty message when no stream listens. */
function answerOf(message: Msg): Answer | null {
  try {
    return message.json<Answer | null>();
  } catch {
    return null;
  }
}
