/** The faults `add`, `remove` and `replace`. Each is over when the change is complete, and has nothing to heal. */

import type { MembershipFaultKind } from '../../api/system.ts';
import { type Excuse, MemberChange } from '../members/membership.ts';
import { changesMembers } from '../model/membership.ts';
import type { FaultRecord } from '../model/record.ts';
import { Turns } from './turns.ts';
import type { Fault, Strike } from './types.ts';

export interface MembershipOptions {
  /** Called when a node has become a member, or has ceased to be one. */
  readonly onMembers?: (() => void) | undefined;
  /** When this aborts, a change that is under way is given up. */
  readonly cutShort?: AbortSignal | undefined;
  /** With it, a change waits for the end of other faults, and makes a step again that has failed under one. */
  readonly excuse?: Excuse | undefined;
}

/**
 * Excuses a step during which the system had not recovered from another fault.
 * @param limit no step is made again after its `giveUpAt`
 */
export function excusedByFaults(faults: () => readonly FaultRecord[], limit: { readonly giveUpAt: number }): Excuse {
  return (since) =>
    Date.now() < limit.giveUpAt &&
    faults().some((fault) => {
      const { injectedAt, isPermanent, healedAt, recoveredAt, error } = fault;
      if (injectedAt === undefined || isPermanent || changesMembers(fault)) return false;
      return (recoveredAt ?? (error === undefined ? since : (healedAt ?? injectedAt))) >= since;
    });
}

export function membershipFaults(options: MembershipOptions = {}): Readonly<Record<MembershipFaultKind, Fault>> {
  const { onMembers, cutShort, excuse } = options;
  // Like an operator, a run makes one change at a time, and none after one that has failed halfway.
  const turns = new Turns<'members'>();
  let unfinished: string | undefined;
  const inject = async (kind: MembershipFaultKind, strike: Strike) => {
    const signal = AbortSignal.any([strike.signal, ...(cutShort ? [cutShort] : [])]);
    const change = new MemberChange(strike.nodes[0]!, signal, onMembers, excuse);
    change.assertOthers();
    strike.struck();
    const release = await turns.take(['members']);
    try {
      if (unfinished !== undefined) throw new Error(`the earlier change "${unfinished}" failed`);
      await change.verifyStart(kind !== 'add');
      unfinished = strike.name;
      strike.note({ effect: await change[kind](strike.parameters.as === 'dead') });
      unfinished = undefined;
      return async () => {};
    } catch (error) {
      throw signal.aborted ? new Error('the run was stopped before the change was complete') : error;
    } finally {
      release();
    }
  };
  const fault = (kind: MembershipFaultKind): Fault => ({
    kind,
    available: () => true,
    inject: (strike) => inject(kind, strike),
  });
  return { add: fault('add'), remove: fault('remove'), replace: fault('replace') };
}
