import type { NodeId } from '../core/raft/types.ts';
import type { FirstMembers } from './formation.ts';
import { parseMember } from './members.ts';

/**
 * A new cluster has no leader whose silence must be waited out, so one founder asks for votes at once. It asks at each
 * tick until a term has begun, since the others may be a little later. After one election timeout it is a node like
 * the others. PreVote keeps it from disturbing a cluster that has a leader.
 */
export class FirstElection {
  #ticksLeft: number;

  /** The founder is the one with the lowest instance id. Those are random, so any node may become the first leader. */
  constructor(founders: FirstMembers, self: NodeId, electionTicks: number) {
    const instanceOf = (id: NodeId) => parseMember(founders[id]!).instanceId;
    const ids = Object.keys(founders).map(Number);
    const first = ids.reduce((lowest, id) => (instanceOf(id) < instanceOf(lowest) ? id : lowest));
    this.#ticksLeft = first === self ? electionTicks : 0;
  }

  /** Call it at each tick. @returns whether to ask for votes now */
  isDue(term: () => number): boolean {
    if (this.#ticksLeft === 0) return false;
    this.#ticksLeft -= 1;
    return term() === 0;
  }
}
