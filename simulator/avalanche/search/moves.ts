import type { Height, Id, Vertex } from '../../../services/avalanche/core/types.ts';

/** What can happen to a process next. */
export type Move =
  /** The hostile issuer sends a vertex, or names it in a query and sends it on request. */
  | { readonly type: 'vertex'; readonly vertex: Vertex; readonly isAsked: boolean }
  /** Others want a checkpoint, and time passes. */
  | { readonly type: 'tick' }
  | CheckpointMove
  | { readonly type: 'sync' }
  /** `written`: so many of the writes that are under way are durable. */
  | { readonly type: 'crash'; readonly written: number; readonly writing: number };

/** The next checkpoint is certified. Its reports show these vertices, with a majority of their stake or without. */
export interface CheckpointMove {
  readonly type: 'checkpoint';
  readonly height: Height;
  readonly majority: readonly Id[] | 'as the process';
  readonly minorities: readonly Id[];
}

export function describeMove(move: Move): string {
  switch (move.type) {
    case 'vertex': {
      const { id, height, parents, transactions } = move.vertex;
      const below = parents.length === 0 ? '' : ` and the parent ${parents}`;
      const way = move.isAsked ? 'comes on request' : 'arrives';
      return `vertex ${id} ${way}, with ${transactions[0]!.id}, height ${height}${below}`;
    }
    case 'tick':
      return 'a tick: the process reports, unless it has';
    case 'checkpoint': {
      const { height, majority, minorities } = move;
      const most = majority === 'as the process' ? 'what the process has reported' : majority.join() || 'nothing';
      const few = minorities.length === 0 ? '' : `, and others ${minorities.join(' or ')}`;
      return `checkpoint ${height}: most reports show ${most}${few}`;
    }
    case 'sync':
      return 'its writes become durable';
    case 'crash':
      return move.writing === 0
        ? 'it crashes and starts again'
        : `it crashes after ${move.written} of ${move.writing} writes, and starts again`;
  }
}
