import type { PeerLink, PeerLinkOptions } from './peer_link.ts';
import { headOf, KIND } from './protocol.ts';
import { TunnelEntry } from './tunnel.ts';

/** After two tunnels have failed, the connection is kept for so many checks. That doubles with each further failure. */
const DIRECT_CHECKS = { first: 10, most: 640 };

export interface FarPeerParts {
  readonly process: number;
  /** The connections to the neighbours that the two have in common. */
  readonly forwarders: readonly PeerLink[];
  readonly dial: (onState: PeerLinkOptions['onState']) => PeerLink;
  readonly onState: PeerLinkOptions['onState'];
}

/**
 * One direction to a peer that is no neighbour. It is dialled to give it the key of a tunnel, and the connection is closed
 * when the tunnel works. If tunnels lose or delay frames, the connection is kept and used instead.
 */
export class FarPeer {
  readonly #parts: FarPeerParts;
  #link: PeerLink | null = null;
  #tunnel: TunnelEntry | null = null;
  #isOpen = false;
  #agreed: Pick<PeerLink, 'group' | 'protocol'> = { group: null, protocol: null };
  /** Tunnels in a row that have failed. */
  #failures = 0;
  /** The forwarder of the last tunnel that failed. */
  #failedForwarder: number | null = null;
  /** Since the last tunnel was made or given up. */
  #checks = 0;

  constructor(parts: FarPeerParts) {
    this.#parts = parts;
  }

  get isOpen(): boolean {
    return this.#isOpen;
  }

  get group(): string | null {
    return this.#isOpen ? this.#agreed.group : null;
  }

  get protocol(): string | null {
    return this.#isOpen ? this.#agreed.protocol : null;
  }

  get forwarder(): number | undefined {
    return this.#isOpen ? this.#tunnel?.forwarder : undefined;
  }

  get waitedMs(): number {
    return (this.#tunnel === null ? this.#link : this.#forwarderLink())?.waitedMs ?? 0;
  }

  /** Whether nothing happens until `dial` is called. */
  get isIdle(): boolean {
    return this.#link === null && this.#tunnel === null;
  }

  /** Makes one attempt. */
  dial(): void {
    this.#link = this.#parts.dial((isOpen, reason) => (isOpen ? this.#connected() : this.#disconnected(reason)));
  }

  /** @returns false when the frame was dropped */
  send(frame: Uint8Array): boolean {
    if (!this.#isOpen) return false;
    if (this.#tunnel === null) return this.#link!.send(frame);
    // A packet that is sealed and not sent would end the tunnel.
    return this.#forwarderLink().hasRoomFor(frame) && this.#forward(this.#tunnel.seal(frame));
  }

  /** To be called every `checkMs`. */
  check(): void {
    this.#checks += 1;
    if (this.#tunnel === null) {
      if (this.#isOpen) this.#chooseWay();
      return;
    }
    const question = this.#tunnel.check();
    if (this.#tunnel.isLate || !this.#forwarderLink().isOpen) this.#giveUp(this.#tunnel);
    else if (question !== null) this.#forward(question);
  }

  /** Gives up the tunnel, if it goes through this process. */
  avoid(forwarder: number): void {
    if (this.#tunnel?.forwarder === forwarder) this.#giveUp(this.#tunnel);
  }

  takeReceipt(forwarder: number, packet: Uint8Array): void {
    if (forwarder !== this.#tunnel?.forwarder || !this.#tunnel.takeReceipt(packet) || this.#isOpen) return;
    void this.#hangUp();
    this.#become(true, null);
  }

  close(): Promise<void> {
    this.#tunnel = null;
    this.#isOpen = false;
    return this.#hangUp();
  }

  #connected(): void {
    this.#agreed = { group: this.#link!.group, protocol: this.#link!.protocol };
    this.#chooseWay();
  }

  #disconnected(reason: string | null): void {
    void this.close();
    this.#parts.onState(false, reason);
  }

  /** While there is a connection: tries a tunnel if it is time for one, and otherwise uses the connection. */
  #chooseWay(): void {
    const { first, most } = DIRECT_CHECKS;
    const directChecks = this.#failures < 2 ? 0 : Math.min(most, first * 2 ** (this.#failures - 2));
    const open = this.#parts.forwarders.filter(({ isOpen }) => isOpen).map(({ place }) => place.process);
    if (this.#checks < directChecks || open.length === 0) {
      this.#become(true, null);
      return;
    }
    // Frames in the tunnel must not overtake those on the connection, so none are sent until the receiver has the key.
    this.#become(false, 'its frames must go through a forwarder');
    this.#tunnel = new TunnelEntry(open.find((process) => process !== this.#failedForwarder) ?? open[0]!);
    this.#checks = 0;
    this.#link!.send(this.#tunnel.key, headOf(KIND.key, this.#tunnel.forwarder));
  }

  #giveUp({ forwarder }: TunnelEntry): void {
    this.#failures = this.#checks > DIRECT_CHECKS.most ? 1 : this.#failures + 1;
    this.#failedForwarder = forwarder;
    this.#checks = 0;
    this.#tunnel = null;
    this.#become(false, `process ${forwarder} does not forward frames in time`);
    if (this.#link !== null) this.#chooseWay();
  }

  #forwarderLink(): PeerLink {
    return this.#parts.forwarders.find(({ place }) => place.process === this.#tunnel!.forwarder)!;
  }

  #forward(packet: Uint8Array): boolean {
    return this.#forwarderLink().send(packet, headOf(KIND.forward, this.#parts.process));
  }

  async #hangUp(): Promise<void> {
    const link = this.#link;
    this.#link = null;
    await link?.close();
  }

  #become(isOpen: boolean, reason: string | null): void {
    if (isOpen === this.#isOpen) return;
    this.#isOpen = isOpen;
    this.#parts.onState(isOpen, reason);
  }
}
