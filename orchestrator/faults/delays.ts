/**
 * The fault `latency` between nodes that have namespaces. A link filter in the namespace of each sender holds its packets back, and
 * counts them as the evidence.
 */
import { messageOf } from '../../basics/message_of.ts';
import { GamedayError } from '../model/error.ts';
import type { Link } from '../model/links.ts';
import { LinkFilter, type LinkRule } from '../programs/link_filter.ts';
import type { NodeNetwork } from '../programs/namespaces/node_network.ts';
import { linksBetweenAll } from './struck_links.ts';
import type { Fault, Finding, Heal, Strike } from './types.ts';

type Network = Pick<NodeNetwork, 'count' | 'host' | 'wrap'>;

export class Delays {
  readonly #network: Network;
  /** By the position of the sender. */
  readonly #filters: readonly LinkFilter[];
  /** The links of the faults that are in force. */
  readonly #latencies = new Map<Strike, readonly Link[]>();
  readonly #partitions = new Map<Strike, readonly Link[]>();

  private constructor(network: Network, program: string) {
    this.#network = network;
    this.#filters = Array.from({ length: network.count }, (_, from) => new LinkFilter(network.wrap(from, [program])));
  }

  /**
   * Starts a filter for each member. Outside a fault no packet passes through it.
   * @param program the path of the filter
   * @throws FAULT_UNAVAILABLE
   */
  static async start(network: Network, program: string): Promise<Delays> {
    const delays = new Delays(network, program);
    try {
      await delays.#update();
      return delays;
    } catch (error) {
      await delays.stop();
      throw new GamedayError('FAULT_UNAVAILABLE', `\`latency\` cannot be injected here: ${messageOf(error)}`, {
        hint: 'the kernel needs veth devices and packet sockets; with `links` in the manifest, proxies inject it on any machine',
      });
    }
  }

  async stop(): Promise<void> {
    await Promise.all(this.#filters.map((filter) => filter.end()));
  }

  /** Returns `latency`, and a `partition` whose links no latency holds back or counts: their packets never arrive. */
  faults(partition: Fault): { readonly latency: Fault; readonly partition: Fault } {
    return {
      latency: { kind: 'latency', available: partition.available, inject: (strike) => this.#delay(strike) },
      partition: { ...partition, inject: (strike) => this.#cut(partition, strike) },
    };
  }

  async #delay(strike: Strike): Promise<Heal> {
    const lift = () => {
      this.#latencies.delete(strike);
      return this.#update();
    };
    this.#latencies.set(strike, linksBetweenAll(strike, this.#network.count));
    await this.#update().catch(async (error: unknown) => {
      await lift().catch(() => undefined);
      throw error;
    });
    return async () => {
      await lift();
      strike.note(describeEffect(this.#filters.reduce((sum, { met }) => sum + (met[strike.name] ?? 0), 0)));
    };
  }

  async #cut(partition: Fault, strike: Strike): Promise<Heal> {
    // A filter that has failed spoils only the latencies, whose heals say so.
    const update = () => this.#latencies.size > 0 && this.#update().catch(() => undefined);
    const heal = await partition.inject(strike);
    this.#partitions.set(strike, linksBetweenAll(strike, this.#network.count));
    await update();
    return async () => {
      this.#partitions.delete(strike);
      await update();
      await heal();
    };
  }

  /** Tells each filter its rules. If one fails, this rejects after all have answered. */
  async #update(): Promise<void> {
    const answers = await Promise.allSettled(this.#filters.map((filter, from) => filter.apply(this.#rules(from))));
    const failed = answers.find((answer) => answer.status === 'rejected');
    if (failed === undefined) return;
    const host = this.#network.host(answers.indexOf(failed));
    throw new GamedayError('FAULT_NOT_IN_FORCE', `the filter of ${host} failed: ${messageOf(failed.reason)}`);
  }

  #rules(sender: number): LinkRule[] {
    const receivers = (links: readonly Link[]) => links.filter(({ from }) => from === sender).map(({ to }) => to);
    const cutOff = [...this.#partitions.values()].flatMap(receivers);
    return [...this.#latencies].map(([{ name, parameters }, links]) => {
      const to = receivers(links).flatMap((member) => (cutOff.includes(member) ? [] : this.#network.host(member)));
      return { name, to, drops: false, delayMs: parameters.delayMs, jitterMs: parameters.jitterMs };
    });
  }
}

function describeEffect(packets: number): Finding {
  if (packets > 0) return { effect: `${packets === 1 ? '1 packet was' : `${packets} packets were`} delayed` };
  return {
    noEffect:
      'it delayed no packet while it lasted: nodes have to talk to each other at their `host`, on a link that no partition has cut. If they do, let it last longer',
  };
}
