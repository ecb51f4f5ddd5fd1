import type { Input } from '../core/types.ts';
import type { Envelope } from '../wire/envelope.ts';
import type { Groups } from './groups.ts';
import type { Seals } from './seals.ts';

/** What the three roles need of their process. */
export interface RelayParts {
  readonly process: number;
  /** Nodes in each process. */
  readonly hostNodes: number;
  /** For so long votes on a vertex count. */
  readonly pollTimeoutTicks: number;
  /** Between two batches of this process; it grows when all are busy. */
  readonly pauseTicks: () => number;
  readonly groups: Groups;
  readonly seals: Pick<Seals, 'keyFor' | 'keep' | 'seal' | 'isSealedBy'>;
  readonly isConnected: (process: number) => boolean;
  readonly post: (envelope: Envelope, to: readonly number[]) => void;
  /** To the core. */
  readonly deliver: (input: Input) => void;
}
