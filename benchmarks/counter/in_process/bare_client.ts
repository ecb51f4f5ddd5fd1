/** Asks of the server what a node asks of it, and does nothing else: no node can be faster. */
import { DeliverPolicy, jetstream, jetstreamManager, PubHeaders } from '@nats-io/jetstream';
import { connect, headers, type NatsConnection } from '@nats-io/transport-node';
import { Publisher } from '../../../services/counter/jetstream/publisher.ts';

const ANSWER_MS_MAX = 30_000;
/** About as long as a delta with one increment. */
const DELTA = new Uint8Array(32);

export class BareClient implements AsyncDisposable {
  readonly #connections: NatsConnection[];
  readonly #stream: string;
  readonly #publisher: Publisher;
  /** Null if nobody reads the stream. */
  #readBack: PromiseWithResolvers<void> | null = null;
  #last = 0;

  private constructor(connection: NatsConnection, stream: string) {
    this.#connections = [connection];
    this.#stream = stream;
    this.#publisher = new Publisher(connection, ANSWER_MS_MAX);
  }

  /** With a new stream of that name. @param readers connections that read it; the first is the one that publishes */
  static async open(server: string, stream: string, readers: number): Promise<BareClient> {
    const options = { servers: server, noAsyncTraces: true };
    const client = new BareClient(await connect(options), stream);
    const connections = client.#connections;
    try {
      while (connections.length < readers) connections.push(await connect(options));
      await (await jetstreamManager(connections[0]!)).streams.add({ name: stream, subjects: [stream] });
      const settings = { deliver_policy: DeliverPolicy.StartSequence, opt_start_seq: 1, mem_storage: true };
      for (const [place, connection] of connections.slice(0, readers).entries()) {
        const consumer = await jetstream(connection).consumers.getPushConsumer(stream, settings);
        await consumer.consume({ callback: place === 0 ? () => client.#readBack?.resolve() : () => {} });
        client.#readBack = Promise.withResolvers();
      }
      return client;
    } catch (error) {
      await client[Symbol.asyncDispose]();
      throw error;
    }
  }

  /** Resolves when the message is read back or, if nobody reads, when it is stored. */
  publish(): Promise<void> {
    const fields = headers();
    fields.append(PubHeaders.MsgIdHdr, `1.${this.#last}`);
    fields.append(PubHeaders.ExpectedLastSubjectSequenceHdr, String(this.#last++));
    const stored = this.#publisher.publish(this.#stream, DELTA, fields).then((reply) => {
      if (reply?.kind !== 'stored') throw new Error(`JetStream did not store a message: ${JSON.stringify(reply)}`);
    });
    if (this.#readBack === null) return stored;
    this.#readBack = Promise.withResolvers();
    stored.catch(this.#readBack.reject);
    return this.#readBack.promise;
  }

  async [Symbol.asyncDispose](): Promise<void> {
    await Promise.all(this.#connections.map((connection) => connection.close()));
  }
}
