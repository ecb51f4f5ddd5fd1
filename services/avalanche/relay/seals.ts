import { hash, randomBytes, timingSafeEqual } from 'node:crypto';
import { BinaryWriter } from '../../../basics/binary.ts';
import type { Id } from '../core/types.ts';
import { writeId, writeNodes } from '../wire/contents.ts';
import { SEAL_BYTES, type SealedVotes } from '../wire/envelope.ts';

export type Votes = Omit<SealedVotes, 'seal'>;

/**
 * Proves to the issuer of a vertex who has voted, although a relay carries the votes. The issuer gives each process a key of its own, over their
 * authenticated channel; a seal is SHA3-256 of that key and the votes. Keys are new with each start.
 */
export class Seals {
  /** By the process that votes. */
  readonly #given = new Map<number, Uint8Array>();
  /** By the process that asks. */
  readonly #taken = new Map<number, Uint8Array>();
  readonly #writer = new BinaryWriter();
  readonly #seal = Buffer.alloc(SEAL_BYTES);

  /** With which a process seals its votes for this one. */
  keyFor(voter: number): Uint8Array {
    const key = this.#given.get(voter) ?? randomBytes(SEAL_BYTES);
    this.#given.set(voter, key);
    return key;
  }

  keep(asker: number, key: Uint8Array): void {
    this.#taken.set(asker, key);
  }

  /** Null without a key of that process. */
  seal(asker: number, vertex: Id, votes: Votes): Uint8Array | null {
    const key = this.#taken.get(asker);
    return key === undefined ? null : new Uint8Array(this.#sealOf(key, vertex, votes));
  }

  isSealedBy(voter: number, vertex: Id, votes: SealedVotes): boolean {
    return timingSafeEqual(votes.seal, this.#sealOf(this.keyFor(voter), vertex, votes));
  }

  /** Valid until the next call. An issuer checks hundreds for a vertex, and a new buffer would cost as much as the hash. */
  #sealOf(key: Uint8Array, vertex: Id, { voters, preferred }: Votes): Uint8Array {
    const writer = this.#writer;
    writer.clear();
    writer.bytes(key);
    writeId(writer, vertex);
    writer.varint(preferred >>> 0);
    writeNodes(writer, voters);
    this.#seal.write(hash('sha3-256', writer.view(), 'binary'), 'binary');
    return this.#seal;
  }
}
