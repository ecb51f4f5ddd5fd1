/** JetStream's own counters (ADR-49): one increment a message. */
import { type JetStreamClient, jetstream, jetstreamManager } from '@nats-io/jetstream';
import { connect, Empty, headers, type NatsConnection } from '@nats-io/transport-node';
import { Publisher } from '../../../services/counter/jetstream/publisher.ts';

const ANSWER_MS_MAX = 30_000;

export class OwnCounters implements AsyncDisposable {
  readonly #connection: NatsConnection;
  readonly #subject: string;
  readonly #publisher: Publisher;
  readonly #client: JetStreamClient;
  readonly #headers = headers();

  private constructor(connection: NatsConnection, subject: string) {
    this.#connection = connection;
    this.#subject = subject;
    this.#publisher = new Publisher(connection, ANSWER_MS_MAX);
    this.#client = jetstream(connection, { timeout: ANSWER_MS_MAX });
    this.#headers.set('Nats-Incr', '+1');
  }

  /** With a new stream of that name. */
  static async open(server: string, name: string): Promise<OwnCounters> {
    const connection = await connect({ servers: server, noAsyncTraces: true });
    try {
      const { streams } = await jetstreamManager(connection);
      await streams.add({ name, subjects: [`${name}.>`], allow_msg_counter: true, allow_direct: true });
      return new OwnCounters(connection, `${name}.c`);
    } catch (error) {
      await connection.close();
      throw error;
    }
  }

  /** At their best: through the publisher that a node uses. */
  async increment(): Promise<void> {
    const reply = await this.#publisher.publish(this.#subject, Empty, this.#headers);
    if (reply?.kind !== 'stored') throw new Error(`JetStream did not store an increment: ${JSON.stringify(reply)}`);
  }

  /** As the client library offers it. */
  incrementByLibrary(): Promise<unknown> {
    return this.#client.publish(this.#subject, Empty, { headers: this.#headers });
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await this.#connection.close();
  }
}
