/** The upgrades and the changes of members in one trial. Each depends on those before it. */
import type { SearchUpgrade } from '../../../api/system.ts';
import type { Prng } from '../../../basics/prng.ts';
import { FAULTS, type FaultKind } from '../../model/index.ts';
import type { Fault } from '../design.ts';

type Change = Pick<Fault, 'target' | 'settings'>;

export interface ChangeOptions {
  readonly nodes: number;
  /** The most nodes that the system can have. */
  readonly nodesMax: number;
  readonly hasLeader: boolean;
  readonly upgrade: Required<SearchUpgrade> | undefined;
}

/** Of fewer members, none can go: one that is dead would take the majority with it. */
const MEMBERS_MIN = 3;
/** Nodes that are added to the cluster in one trial, at most. */
const ADDED_MAX = 2;

export function isChange(kind: FaultKind): boolean {
  return kind === 'upgrade' || FAULTS[kind].family === 'membership';
}

export class Changes {
  readonly #options: ChangeOptions;
  readonly #random: Prng;
  /** The steps of the upgrade that are left: each node forward, and then back if it can go back. */
  readonly #steps: Change[] = [];
  #added = 0;
  #removed = 0;

  constructor(options: ChangeOptions, random: Prng) {
    const { nodes, upgrade } = options;
    this.#options = options;
    this.#random = random;
    if (upgrade === undefined) return;
    for (const to of upgrade.reversible ? [upgrade.to, 'start'] : [upgrade.to])
      for (let node = 0; node < nodes; node += 1) this.#steps.push({ target: `node:${node}`, settings: { to } });
  }

  /**
   * Returns the next change of this kind, and counts it as made. Returns undefined if the cluster allows none.
   * @param isLate whether the cluster may shrink so far that it serves nobody under a fault
   */
  take(kind: FaultKind, isLate: boolean): Change | undefined {
    const { nodes, nodesMax, hasLeader, upgrade } = this.#options;
    if (kind === 'upgrade') return this.#steps.shift();
    // A new node has the old version, which need not be able to join. And the steps name the nodes by their places.
    if (upgrade !== undefined) return undefined;
    if (kind === 'add') {
      if (this.#added === Math.min(ADDED_MAX, nodesMax - nodes)) return undefined;
      this.#added += 1;
      return { target: 'node', settings: {} };
    }
    const members = nodes + this.#added - this.#removed;
    if (members < MEMBERS_MIN || (members === MEMBERS_MIN && kind === 'remove' && !isLate)) return undefined;
    if (kind === 'remove') this.#removed += 1;
    const target = this.#random.pick(hasLeader ? ['leader', 'follower'] : ['any']);
    return { target, settings: { as: this.#random.pick(['planned', 'dead']) } };
  }
}
