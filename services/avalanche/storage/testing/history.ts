import { hash } from 'node:crypto';
import type {
  Certificate,
  ChainSnapshot,
  Checkpoint,
  Id,
  Report,
  Statement,
  Transaction,
  Vertex,
} from '../../core/types.ts';
import { PUBLIC_KEY_BYTES, SIGNATURE_BYTES } from '../../signatures/algorithm.ts';
import { accountOf, digest } from '../../wire/digest.ts';
import { transactionId } from '../../wire/testing/samples.ts';
import type { Signatures } from '../check.ts';

/** All that belongs to one checkpoint. */
export interface Era {
  readonly vertices: readonly Vertex[];
  readonly reports: readonly Report[];
  /** Signed by one of the validators. */
  readonly statements: readonly Statement[];
  readonly certificate: Certificate;
  /** After the checkpoint. */
  readonly chain: ChainSnapshot;
}

/** Four validators, of whom three finalize. */
export const STAKES = [1, 1, 1, 1];

/** A history without attackers. ML-DSA would take most of the time, so what stands for a signature is a digest of the id. */
export class History {
  readonly #name: string;
  #transactions = 0;
  #last: Checkpoint | null;
  #tips: readonly Id[];

  /**
   * @param name histories with different names have no vertex in common
   * @param last the checkpoint after which it goes on
   * @param tips vertices before it
   */
  constructor(name: string, last: Checkpoint | null = null, tips: readonly Id[] = []) {
    this.#name = name;
    this.#last = last;
    this.#tips = tips;
  }

  next(): Era {
    const before = this.#last?.height ?? 0;
    const height = before + 1;
    const vertices = STAKES.map((_, issuer) => this.#vertex(issuer, before, this.#tips));
    const tips = vertices.map(({ id }) => id);
    const reports = STAKES.map((_, reporter) => {
      const content = { reporter, height, tips, loose: [] };
      return signed({ id: digest.report(content), ...content });
    });
    const content = { height, previous: this.#last?.id ?? '', reports: reports.map(({ id }) => id) };
    const checkpoint = { id: digest.checkpoint(content), ...content };
    const ballots = [0, 1, 2].map((voter) => {
      const content = { voter, kind: 'finalize', height, view: 0, checkpoint: checkpoint.id } as const;
      return signed({ id: digest.ballot(content), ...content });
    });
    this.#last = checkpoint;
    this.#tips = tips;
    return {
      vertices,
      reports,
      certificate: { checkpoint, ballots },
      statements: [
        { type: 'report', report: reports[0]! },
        { type: 'ballot', ballot: ballots[0]! },
      ],
      chain: { height, last: checkpoint.id, accounts: [], settled: tips.map((id) => [id, height]), contested: [] },
    };
  }

  #vertex(issuer: number, height: number, parents: readonly Id[]): Vertex {
    const content = { issuer, height, parents, transactions: [this.#transaction()] };
    return signed({ id: digest.vertex(content), ...content });
  }

  #transaction(): Transaction {
    const publicKey = new Uint8Array(PUBLIC_KEY_BYTES);
    publicKey.set(Buffer.from(`${this.#name} ${this.#transactions++}`));
    const content = { sequences: [0], payload: new Uint8Array(20), publicKey };
    return signed({ id: transactionId(content), account: accountOf(publicKey), ...content });
  }
}

export const historySignatures: Signatures = {
  vertex: async (vertex) => isSigned(vertex),
  report: async (report) => isSigned(report),
  statement: async (statement) => {
    if (statement.type === 'report') return isSigned(statement.report);
    return statement.type === 'ballot' && isSigned(statement.ballot);
  },
  certificate: async ({ ballots }) => ballots.every(isSigned),
};

interface Signed {
  readonly id: Id;
  readonly signature: Uint8Array;
}

/** Gives content a fake signature, which replaces any signature that it had. */
export function signed<T extends { readonly id: Id }>(content: T): T & Signed {
  const signature = new Uint8Array(SIGNATURE_BYTES);
  signature.set(hash('sha256', content.id, 'buffer'));
  return { ...content, signature };
}

function isSigned({ id, signature }: Signed): boolean {
  return Buffer.compare(signed({ id }).signature, signature) === 0;
}
