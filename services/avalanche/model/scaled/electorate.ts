import { Electorate } from '../../core/agreement.ts';
import { consensusRules } from '../../core/rules.ts';
import type { Height, NodeIndex } from '../../core/types.ts';
import type { Network } from '../network.ts';

/** The signers of checkpoints: either each node, or each process with the stake of all its nodes. */
export class ProcessElectorate extends Electorate {
  readonly perProcess: number;
  /** The leaders by height and view. They are cached, since all processes ask for the same ones. */
  readonly #leaders: NodeIndex[][] = [];

  constructor({ machines, hostNodes }: Network, perProcess: number) {
    super(Array<number>(machines.count * perProcess).fill(hostNodes / perProcess), consensusRules);
    this.perProcess = perProcess;
  }

  override leaderOf(height: Height, view: number): NodeIndex {
    this.#leaders[height] ??= [];
    this.#leaders[height][view] ??= super.leaderOf(height, view);
    return this.#leaders[height][view];
  }
}
