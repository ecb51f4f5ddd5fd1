/** What the search has learnt about how the system reacts to the loss of a node. */
import { isLeading, type TrialResult } from '../model/trial.ts';
import { holdMsFor } from './list/experiment.ts';

/** How long the leader is away until another one is seen. Most systems need only the first try. */
const PROBES_MS = [4000, 15_000];

export interface SavedReactions {
  /** The time that the system took to replace its leader. */
  readonly electionMs?: number | undefined;
  /** Set if it serves no client while a follower stays away. */
  readonly needsAllNodes?: boolean | undefined;
}

export class Reactions implements SavedReactions {
  electionMs: number | undefined;
  needsAllNodes: boolean;
  #probes = 0;

  constructor({ electionMs, needsAllNodes = false }: SavedReactions = {}) {
    this.electionMs = electionMs;
    this.needsAllNodes = needsAllNodes;
  }

  /** The length of the next fault that times the election. Undefined if none is needed any more. */
  get probeMs(): number | undefined {
    return this.electionMs === undefined ? PROBES_MS[this.#probes] : undefined;
  }

  get holdMs(): number {
    return holdMsFor(this.electionMs);
  }

  /** Whether one node may stay away for good. */
  get mayLoseNode(): boolean {
    return this.electionMs !== undefined && !this.needsAllNodes;
  }

  /** Notes when another node led in place of the one that the probe struck. */
  probed({ injections: [fault] = [], roleChanges = [] }: Partial<TrialResult>): void {
    this.#probes += 1;
    if (fault?.atMs === undefined) return;
    const { atMs: from, healedAtMs: to = Number.POSITIVE_INFINITY, nodes } = fault;
    const others = roleChanges.filter(({ node, role }) => !nodes.includes(node) && isLeading(role));
    const change = others.find(({ atMs }) => atMs > from && atMs < to);
    // A node that already leads a shard keeps its role when it takes over another. Then the old leader shows the
    // election, by coming back as a follower, and the length of the fault is the best estimate.
    const follows = roleChanges.some(
      ({ atMs, node, role }) => atMs > to && nodes.includes(node) && role !== 'down' && !isLeading(role),
    );
    if (change !== undefined) this.electionMs = Math.round(change.atMs - from);
    else if (follows && others.some(({ atMs }) => atMs <= from)) this.electionMs = Math.round(to - from);
  }

  /** Says why no node stays away, if the probes or the trials have shown a reason. */
  leftOut(): string[] {
    if (this.needsAllNodes) return ['nodes that stay down: no client is served while a follower is down'];
    if (this.electionMs !== undefined || this.probeMs !== undefined) return [];
    const seconds = PROBES_MS.at(-1)! / 1000;
    return [`elections, and nodes that stay down: no node replaced the leader within ${seconds} s`];
  }
}
