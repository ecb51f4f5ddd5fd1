import { isJoint, members } from '../../services/kv/core/raft/membership.ts';
import type { NodeId } from '../../services/kv/core/raft/types.ts';
import type { Clients } from './clients.ts';
import { wrongInStores } from './final_state.ts';
import type { SimulatedNode } from './node.ts';
import type { Operator } from './operator.ts';
import type { Reference } from './reference.ts';

/** The parts of the driver that show whether the cluster has recovered. */
interface ClusterView {
  readonly nodes: ReadonlyMap<NodeId, SimulatedNode>;
  readonly clients: Clients;
  readonly operator: Operator;
  readonly reference: Reference;
  leader(): SimulatedNode | null;
}

/** Returns the liveness invariant that a healed cluster does not meet yet, and why; null if the cluster is at rest. */
export function whatIsMissing(driver: ClusterView): { readonly invariant: string; readonly message: string } | null {
  const leader = driver.leader();
  if (leader === null) return { invariant: 'leader', message: 'nobody leads' };
  if (driver.clients.open > 0)
    return { invariant: 'operations', message: `${driver.clients.open} requests are not answered` };
  if (!driver.operator.isDone || isJoint(leader.membership))
    return { invariant: 'membership', message: 'a membership change is not finished' };
  const status = leader.engine!.status();
  const nodes = members(leader.membership).map((id) => driver.nodes.get(id)!);
  const behind = nodes.filter((node) => !node.isUp || node.appliedIndex !== status.lastIndex);
  if (behind.length > 0) {
    const where = behind
      .map((node) => `node ${node.id} ${node.isUp ? `at ${node.appliedIndex}` : 'is down'}`)
      .join(', ');
    return { invariant: 'convergence', message: `the log ends at ${status.lastIndex}; ${where}` };
  }
  const stores = nodes.map(({ store }) => store);
  const wrong = wrongInStores(stores, driver.reference.finalState());
  return wrong === null ? null : { invariant: 'convergence', message: wrong };
}
