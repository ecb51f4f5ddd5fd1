/**
 * One direction between two processes that have no connection. A forwarder carries the frames, and can neither read nor
 * change them: they are encrypted with AES-256-GCM, under a key that the sender has given the receiver over TLS. As in
 * TLS, the nonce counts the packets and is not sent, so nothing opens after a packet was left out, repeated or moved.
 */
import { createCipheriv, createDecipheriv, randomBytes } from 'node:crypto';

export const KEY_BYTES = 32;
const TAG_BYTES = 16;
const NONCE_BYTES = 12;
const CIPHER = 'aes-256-gcm';
const EMPTY = new Uint8Array();

/** The first byte of a packet, and of its nonce. */
const WAY = { frame: 0, receipt: 1 } as const;

/** The sender asks for a receipt at every third check, and waits two checks for it: together as long as a connection may be silent. */
export const CHECKS = { between: 3, late: 2 };

export function isReceipt(packet: Uint8Array): boolean {
  return packet[0] === WAY.receipt;
}

/** The packets of one way, at one end: each end only seals or only opens them. */
class Packets {
  readonly #key: Uint8Array;
  readonly #way: number;
  #count = 0;

  constructor(key: Uint8Array, way: number) {
    this.#key = key;
    this.#way = way;
  }

  seal(body: Uint8Array): Buffer {
    const cipher = createCipheriv(CIPHER, this.#key, this.#nonce());
    this.#count += 1;
    return Buffer.concat([Uint8Array.of(this.#way), cipher.update(body), cipher.final(), cipher.getAuthTag()]);
  }

  /** @returns null unless it is the next packet, unchanged */
  open(packet: Uint8Array): Uint8Array | null {
    if (packet.length < 1 + TAG_BYTES) return null;
    const decipher = createDecipheriv(CIPHER, this.#key, this.#nonce(), { authTagLength: TAG_BYTES });
    decipher.setAuthTag(packet.subarray(-TAG_BYTES));
    const body = decipher.update(packet.subarray(1, -TAG_BYTES));
    try {
      decipher.final();
    } catch {
      return null;
    }
    this.#count += 1;
    return body;
  }

  #nonce(): Buffer {
    const nonce = Buffer.allocUnsafe(NONCE_BYTES).fill(0);
    nonce[0] = this.#way;
    nonce.writeUIntBE(this.#count, NONCE_BYTES - 6, 6);
    return nonce;
  }
}

/** The sender's end. */
export class TunnelEntry {
  readonly key = randomBytes(KEY_BYTES);
  readonly forwarder: number;
  readonly #frames = new Packets(this.key, WAY.frame);
  readonly #receipts = new Packets(this.key, WAY.receipt);
  /** Since the last question. The key is the first. */
  #checks = 0;
  #isAnswered = false;

  constructor(forwarder: number) {
    this.forwarder = forwarder;
  }

  seal(frame: Uint8Array): Buffer {
    return this.#frames.seal(frame);
  }

  get isLate(): boolean {
    return !this.#isAnswered && this.#checks >= CHECKS.late;
  }

  /** @returns a packet that asks for a receipt of all before it, if it is time for one */
  check(): Buffer | null {
    if (++this.#checks < CHECKS.between || !this.#isAnswered) return null;
    this.#checks = 0;
    this.#isAnswered = false;
    return this.seal(EMPTY);
  }

  /** @returns whether the receipt is genuine */
  takeReceipt(packet: Uint8Array): boolean {
    if (this.#receipts.open(packet) === null) return false;
    this.#isAnswered = true;
    return true;
  }
}

/** The receiver's end. */
export class TunnelExit {
  readonly forwarder: number;
  readonly #frames: Packets;
  readonly #receipts: Packets;

  constructor(forwarder: number, key: Uint8Array) {
    this.forwarder = forwarder;
    this.#frames = new Packets(key, WAY.frame);
    this.#receipts = new Packets(key, WAY.receipt);
  }

  /** @returns the frame, which is empty if a receipt is wanted; null for a packet that is not the next */
  open(packet: Uint8Array): Uint8Array | null {
    return this.#frames.open(packet);
  }

  receipt(): Buffer {
    return this.#receipts.seal(EMPTY);
  }
}
