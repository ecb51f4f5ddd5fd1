import { hostname } from 'node:os';
import { JetStreamApiCodes, type JetStreamApiError, type JetStreamClient, jetstream } from '@nats-io/jetstream';
import { nanos } from '@nats-io/transport-node';
import { messageOf } from '../../../basics/message_of.ts';
import type { CounterConfig } from '../config.ts';
import type { DeltaStream } from './delta_stream.ts';
import { StreamError } from './errors.ts';

interface Holder {
  /** Identity of its data directory. */
  readonly owner: string;
  /** Id of the process. */
  readonly life: string;
  readonly pid: number;
  readonly host: string;
  /** RFC 3339. */
  readonly since: string;
}

export type LeaseOptions = Pick<CounterConfig, 'stream' | 'streamReplicas' | 'nodeId' | 'leaseSeconds'> & {
  readonly owner: string;
  readonly life: string;
};

/** More than one, since a renewal can fail. */
const RENEWALS_A_LEASE = 3;

/**
 * Reserves a node's id for one process. Each node has a message in a separate stream, which deletes it after `leaseSeconds`; compare and set lets
 * only one process write it. The counters are right without leases, but two processes with one id would replace each other again and again.
 */
export class Lease {
  readonly #stream: DeltaStream;
  readonly #client: JetStreamClient;
  readonly #options: LeaseOptions;
  readonly #self: Holder;

  private constructor(stream: DeltaStream, options: LeaseOptions) {
    this.#stream = stream;
    this.#client = jetstream(stream.connection);
    this.#options = options;
    this.#self = {
      owner: options.owner,
      life: options.life,
      pid: process.pid,
      host: hostname(),
      since: new Date().toISOString(),
    };
  }

  /** @throws StreamError, final, when another process holds it */
  static async acquire(stream: DeltaStream, options: LeaseOptions): Promise<Lease> {
    const lease = new Lease(stream, options);
    const { leaseSeconds, streamReplicas: num_replicas } = options;
    await stream.manager.streams
      .add({
        name: lease.#name,
        subjects: [`${lease.#name}.*`],
        num_replicas,
        max_age: nanos(leaseSeconds * 1000),
        max_msgs_per_subject: 1,
        duplicate_window: nanos(Math.min(leaseSeconds, 120) * 1000),
      })
      .catch((error: unknown) => {
        // It exists with another `leaseSeconds`.
        if (!/already in use/.test(messageOf(error))) throw error;
      });
    // A restarted node takes its lease back at once. Of two processes with copies of one directory the later one wins.
    await lease.#take(({ owner }) => owner === options.owner);
    return lease;
  }

  get renewEveryMs(): number {
    return (this.#options.leaseSeconds * 1000) / RENEWALS_A_LEASE;
  }

  /** @throws StreamError, final, when another process holds it */
  async renew(): Promise<void> {
    await this.#take(({ life }) => life === this.#options.life);
  }

  async #take(isOwn: (holder: Holder) => boolean): Promise<void> {
    const { nodeId, leaseSeconds } = this.#options;
    for (;;) {
      const found = await this.#holderOf(nodeId);
      if (found !== null && !isOwn(found.holder)) {
        const { pid, host, since } = found.holder;
        throw new StreamError(
          `node id ${nodeId} is held by process ${pid} on ${host} since ${since}: choose another --node-id, or stop that process and wait ${leaseSeconds} s`,
          true,
        );
      }
      const expect = { lastSubjectSequence: found?.sequence ?? 0 };
      try {
        await this.#client.publish(`${this.#name}.${nodeId}`, JSON.stringify(this.#self), { expect });
        return;
      } catch (error) {
        // It has expired or was taken in the meantime.
        if ((error as JetStreamApiError).code !== JetStreamApiCodes.StreamWrongLastSequence) throw error;
      }
    }
  }

  async isHeld(node: number): Promise<boolean> {
    return (await this.#holderOf(node)) !== null;
  }

  /** Lets another process take this id at once. */
  async release(): Promise<void> {
    const found = await this.#holderOf(this.#options.nodeId);
    if (found?.holder.life !== this.#options.life) return;
    await this.#stream.manager.streams.purge(this.#name, { filter: `${this.#name}.${this.#options.nodeId}` });
  }

  get #name(): string {
    return `${this.#options.stream}_leases`;
  }

  async #holderOf(node: number): Promise<{ readonly holder: Holder; readonly sequence: number } | null> {
    const found = await this.#stream.manager.streams.getMessage(this.#name, { last_by_subj: `${this.#name}.${node}` });
    return found === null ? null : { holder: found.json<Holder>(), sequence: found.seq };
  }
}
