/** The upgrades and the changes of members in one trial. Each depends on those before it. */
import type { SearchUpgrade } from '../../../api/system.ts';
import type { FaultKind } from '../../model/fault_kinds.ts';
import type { Fault } from '../design.ts';
import { evenly, oneIn, type Sampler } from './sampler.ts';

type Change = Pick<Fault, 'kind' | 'target' | 'settings'>;

export interface ChangeOptions {
  readonly nodes: number;
  /** The most nodes that the system can have. */
  readonly nodesMax: number;
  readonly hasLeader: boolean;
  readonly upgrade: Required<SearchUpgrade> | undefined;
}

/** Of fewer members, none can go: one that is dead would take the majority with it. */
export const MEMBERS_MIN = 3;
/** Nodes that are added to the cluster in one trial, at most. */
const ADDED_MAX = 2;

export class Changes {
  readonly #options: ChangeOptions;
  readonly #sampler: Sampler;
  /** The steps of the upgrade that are left: each node forward, and then back if it can go back. */
  readonly #steps: Change[] = [];
  #added = 0;
  #removed = 0;
  /** The node that was added last, until any node leaves. */
  #newcomer: string | undefined;

  constructor(options: ChangeOptions, sampler: Sampler) {
    const { nodes, upgrade } = options;
    this.#options = options;
    this.#sampler = sampler;
    if (upgrade === undefined) return;
    for (const to of upgrade.reversible ? [upgrade.to, 'start'] : [upgrade.to])
      for (let node = 0; node < nodes; node += 1)
        this.#steps.push({ kind: 'upgrade', target: `node:${node}`, settings: { to } });
  }

  /**
   * Returns the next change of one of these kinds, and counts it as made. Returns undefined if the cluster allows none.
   * @param isLate whether the cluster may shrink so far that it serves nobody under a fault
   */
  take(kinds: readonly FaultKind[], isLate: boolean): Change | undefined {
    const { nodes, hasLeader, upgrade } = this.#options;
    // A new node has the old version, which need not be able to join. And the steps name the nodes by their places.
    if (upgrade !== undefined) return this.#steps.shift();
    const possible = kinds.filter((kind) => this.#allows(kind, isLate));
    if (possible.length === 0) return undefined;
    const kind = this.#sampler.draw(`change after ${this.#newcomer !== undefined}`, evenly(possible));
    if (kind === 'add') {
      this.#newcomer = `node:${nodes + this.#added}`;
      this.#added += 1;
      return { kind, target: 'node', settings: {} };
    }
    if (kind === 'remove') this.#removed += 1;
    const member = this.#sampler.draw('who leaves', evenly(hasLeader ? ['leader', 'follower'] : ['any']));
    const isNewcomer = this.#newcomer !== undefined && this.#sampler.draw('the newcomer leaves', oneIn(2));
    const target = isNewcomer ? this.#newcomer! : member;
    this.#newcomer = undefined;
    return { kind, target, settings: { as: this.#sampler.draw('how it leaves', evenly(['planned', 'dead'])) } };
  }

  #allows(kind: FaultKind, isLate: boolean): boolean {
    const { nodes, nodesMax } = this.#options;
    const members = nodes + this.#added - this.#removed;
    if (kind === 'add') return this.#added < Math.min(ADDED_MAX, nodesMax - nodes);
    if (kind === 'remove') return members > MEMBERS_MIN || (members === MEMBERS_MIN && isLate);
    return kind === 'replace' && members >= MEMBERS_MIN;
  }
}
