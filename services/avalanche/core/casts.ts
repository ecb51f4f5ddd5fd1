import type { Rules } from './rules.ts';
import type { Ballot, NodeIndex } from './types.ts';

/**
 * Tracks which ballots the nodes of a core may still cast in one view. The nodes vote together, unless they signed
 * different ballots before a restart: each node is bound by its own signatures.
 */
export class Casts {
  readonly #rules: Pick<Rules, 'mayFinalize'>;
  readonly #left: Record<Ballot['kind'], readonly NodeIndex[]>;
  hasSkipped = false;
  hasProposed = false;

  constructor(nodes: readonly NodeIndex[], rules: Pick<Rules, 'mayFinalize'>) {
    this.#rules = rules;
    this.#left = { notarize: nodes, skip: nodes, finalize: nodes };
  }

  /** The nodes that may cast such a ballot, ascending. */
  left(kind: Ballot['kind']): readonly NodeIndex[] {
    return this.#left[kind];
  }

  /** These nodes have cast such a ballot. */
  note(kind: Ballot['kind'], signers: readonly NodeIndex[]): void {
    const bar = (barred: Ballot['kind']) => {
      this.#left[barred] = without(this.#left[barred], signers);
    };
    bar(kind);
    if (kind === 'finalize') bar('skip');
    if (kind !== 'skip') return;
    this.hasSkipped = true;
    if (!this.#rules.mayFinalize(true)) bar('finalize');
  }
}

export function without(nodes: readonly NodeIndex[], others: readonly NodeIndex[]): readonly NodeIndex[] {
  return nodes === others ? [] : nodes.filter((node) => !others.includes(node));
}
