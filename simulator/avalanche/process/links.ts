import type { Incoming } from '../../../services/avalanche/host/incoming.ts';
import {
  bytesOfBallot,
  bytesOfCertificate,
  bytesOfReport,
  bytesOfVertex,
  SIGNED_BYTES,
} from '../../../services/avalanche/host/sizes.ts';
import type { Envelope } from '../../../services/avalanche/wire/envelope.ts';
import type { Letter } from '../types.ts';

export interface LinksParts {
  /** The number of this process among all. */
  readonly sender: number;
  /** See `AvalancheSetup`. */
  readonly linkBytes: number;
  now(): number;
  send(to: number, letter: Letter): void;
}

/** The transport of a process, for one of its lives. It carries envelopes without encoding them. */
export class Links {
  readonly #parts: LinksParts;
  /** By process: the bytes that were sent to it at `#sentMs`. */
  #sentBytes: number[] = [];
  #sentMs = 0;
  /** By process: what has come while the host does not read from it. */
  readonly #unread = new Map<number, Letter[]>();

  constructor(parts: LinksParts) {
    this.#parts = parts;
  }

  /** As a real link does, it drops what is sent while its queue is full. */
  post(envelope: Envelope, to: readonly number[] = []): void {
    // Keys are for relays, which no seed has.
    if (envelope.type === 'key') return;
    const { sender, linkBytes, now, send } = this.#parts;
    if (now() !== this.#sentMs) this.#sentBytes = [];
    this.#sentMs = now();
    const letter = { sender, ...envelope };
    const bytes = bytesOf(envelope);
    for (const receiver of to) {
      const queued = this.#sentBytes[receiver] ?? 0;
      this.#sentBytes[receiver] = queued + bytes;
      if (queued < linkBytes) send(receiver, letter);
    }
  }

  flush(): void {}

  receive(letter: Letter, incoming: Incoming): void {
    const unread = this.#unread.get(letter.sender);
    if (unread === undefined) this.#read(letter.sender, [letter], incoming);
    else unread.push(letter);
  }

  #read(sender: number, letters: readonly Letter[], incoming: Incoming): void {
    const received = letters.map((envelope) => ({ envelope, bytes: bytesOf(envelope) }));
    const busy = incoming.receiveEnvelopes(sender, received.values());
    if (busy === null) return;
    const unread: Letter[] = [];
    this.#unread.set(sender, unread);
    void busy.then(() => {
      this.#unread.delete(sender);
      if (unread.length > 0) this.#read(sender, unread, incoming);
    });
  }
}

/** The size with real signatures. What has none counts as nothing. */
function bytesOf(envelope: Envelope): number {
  switch (envelope.type) {
    case 'statement':
      return envelope.statement.type === 'vertex' ? bytesOfVertex(envelope.statement.vertex) : SIGNED_BYTES;
    case 'found':
      return sumOf(envelope.vertices, bytesOfVertex) + sumOf(envelope.reports, bytesOfReport);
    case 'certificates':
      return sumOf(envelope.certificates, bytesOfCertificate);
    case 'messages':
      return envelope.message.type === 'ballots' ? sumOf(envelope.message.ballots, bytesOfBallot) : 0;
    default:
      return 0;
  }
}

function sumOf<Item>(items: readonly Item[], bytesOfItem: (item: Item) => number): number {
  return items.reduce((sum, item) => sum + bytesOfItem(item), 0);
}
