import type { Certificate, Height, NodeIndex, TransactionEvent } from '../core/types.ts';
import type { Archive } from '../storage/archive.ts';
import type { Nodes } from './nodes.ts';
import { SNAPSHOT_HEIGHTS } from './parameters.ts';

export interface CheckpointsParts {
  readonly archive: Pick<Archive, 'putCertificate' | 'putDecisions' | 'putPassed' | 'putSnapshot'>;
  readonly nodes: Pick<Nodes, 'slowest'>;
  readonly onFailure: (error: Error) => void;
}

/** Stores final checkpoints and the progress of each node: see `recovery.ts`. */
export class Checkpoints {
  readonly #parts: CheckpointsParts;
  #snapshotHeight: Height;
  #decisions = Promise.resolve();

  /** @param height of the last snapshot */
  constructor(parts: CheckpointsParts, height: Height) {
    this.#parts = parts;
    this.#snapshotHeight = height;
  }

  /** Resolves when all decisions so far are on the disk; rejects when they could not be written. */
  get decisionsStored(): Promise<void> {
    return this.#decisions;
  }

  /** The first node of this process knows these. @param events of the same step: clients may ask for their transactions after a restart */
  reached(certificates: readonly Certificate[], events: readonly TransactionEvent[]): void {
    const { archive, onFailure } = this.#parts;
    for (const certificate of certificates) archive.putCertificate(certificate).catch(onFailure);
    const idsOf = (type: TransactionEvent['type']) =>
      events.filter((event) => event.type === type).map(({ transaction }) => transaction);
    const { height } = certificates.at(-1)!.checkpoint;
    const decisions = { height, atMs: Date.now(), final: idsOf('final'), rejected: idsOf('rejected') };
    this.#decisions = archive.putDecisions(decisions);
    this.#decisions.catch(onFailure);
  }

  /** A node has passed a checkpoint, and its preferences since then are being stored. */
  passed(index: NodeIndex, height: Height): void {
    const { archive, nodes, onFailure } = this.#parts;
    archive.putPassed(index, height).catch(onFailure);
    if (height < this.#snapshotHeight + SNAPSHOT_HEIGHTS) return;
    const { slowest } = nodes;
    if (slowest.height < this.#snapshotHeight + SNAPSHOT_HEIGHTS) return;
    this.#snapshotHeight = slowest.height;
    archive.putSnapshot(slowest.snapshot()).catch(onFailure);
  }
}
