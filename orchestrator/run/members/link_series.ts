/** Turns the readings of the meters, which know only addresses, into series for pairs of members. */

import type { Metrics } from '../../../basics/metrics.ts';
import type { LinkReading } from '../../programs/link_filter.ts';
import type { ConnectionEnd } from '../../programs/process/proc_net.ts';
import { labelsOf, type Named } from './series.ts';

const LABELS = ['member', 'group', 'peer', 'peer_group'] as const;
const PAIRS_MAX = 1000;
/** Bytes for an unknown address are kept for so many readings, since the meter of its owner may still be starting. */
const READINGS_KEPT = 5;

interface Sender {
  readonly bytes: Map<Named, number>;
  /** What it has sent to addresses of no known member, by reading. */
  unplaced: [address: string, bytes: number][][];
  /** Absent while its meter starts. */
  connections?: LinkReading['connections'] | undefined;
  /** A counter that nothing feeds would say that the member is silent, so it is left out. */
  isMetered: boolean;
}

export class LinkSeries {
  readonly #senders = new Map<Named, Sender>();
  /** An address stays with its member until another has it, because old connections still lead there. */
  readonly #owners = new Map<string, Named>();
  #pairs = 0;

  /** @param hasBytes false if the readings have only connections */
  constructor(metrics: Metrics, hasBytes = true) {
    const sent = metrics.counter({
      name: 'gameday_link_bytes_total',
      help: 'TCP payload that the member has sent to the peer, across restarts.',
      labels: LABELS,
    });
    const established = metrics.gauge({
      name: 'gameday_link_connections',
      help: 'Established TCP connections to or from the peer, as the member sees them.',
      labels: LABELS,
    });
    metrics.beforeScrape(() => {
      sent.reset();
      established.reset();
      for (const [node, { bytes, connections, isMetered }] of this.#senders) {
        const counts = connections && node.state !== 'stopped' ? this.#byPeer(connections) : undefined;
        for (const [peer, total] of isMetered ? bytes : []) {
          const { member, group } = labelsOf(peer);
          const labels = { ...labelsOf(node), peer: member, peer_group: group };
          if (hasBytes) sent.inc(labels, total);
          if (counts !== undefined) established.set(labels, counts.get(peer) ?? 0);
        }
      }
    });
  }

  /** Call it when the meter of a member is replaced, or has failed. */
  noteMeter(node: Named, isMetered: boolean): void {
    const sender = this.#senders.get(node);
    if (sender !== undefined) Object.assign(sender, { connections: undefined, isMetered });
  }

  note(node: Named, reading: LinkReading): void {
    // The first reading has what the open connections carried before the run.
    const isFirst = !this.#senders.has(node);
    const sent = Object.entries(reading.sent).map(([to, bytes]): [string, number] => [to, isFirst ? 0 : bytes]);
    const connected = Object.keys(reading.connections).map((to): [string, number] => [to, 0]);
    const { bytes = new Map(), unplaced = [] } = this.#senders.get(node) ?? {};
    const waiting = [[...sent, ...connected], ...unplaced].slice(0, READINGS_KEPT);
    this.#senders.set(node, { bytes, unplaced: waiting, connections: reading.connections, isMetered: true });
    const isNew = reading.addresses.some((address) => this.#owners.get(address) !== node);
    for (const address of reading.addresses) this.#owners.set(address, node);
    for (const each of isNew ? this.#senders.keys() : [node]) this.#place(each);
  }

  /**
   * Members on loopback have the same address, so the two ends of each connection are matched.
   * @param ends those of each member whose connections are known
   */
  noteEnds(ends: ReadonlyMap<Named, readonly ConnectionEnd[]>): void {
    const holders = new Map<string, string>();
    for (const [{ label }, held] of ends) for (const { own, peer } of held) holders.set(`${own} ${peer}`, label);
    for (const [node, held] of ends) {
      const peers = Map.groupBy(held, ({ own, peer }) => holders.get(`${peer} ${own}`) ?? '');
      const connections = Object.fromEntries([...peers].map(([label, { length }]) => [label, length]));
      this.note(node, { addresses: [node.label], sent: {}, connections });
    }
  }

  #place(node: Named): void {
    const sender = this.#senders.get(node)!;
    for (const [address, bytes] of sender.unplaced.flat()) {
      const peer = this.#owners.get(address);
      if (peer === undefined || peer === node) continue;
      if (!sender.bytes.has(peer) && this.#pairs >= PAIRS_MAX) continue;
      if (!sender.bytes.has(peer)) this.#pairs += 1;
      sender.bytes.set(peer, (sender.bytes.get(peer) ?? 0) + bytes);
    }
    sender.unplaced = sender.unplaced.map((reading) => reading.filter(([address]) => !this.#owners.has(address)));
  }

  #byPeer(connections: LinkReading['connections']): Map<Named | undefined, number> {
    const counts = new Map<Named | undefined, number>();
    for (const [address, count] of Object.entries(connections)) {
      const peer = this.#owners.get(address);
      counts.set(peer, (counts.get(peer) ?? 0) + count);
    }
    return counts;
  }
}
