/** Wraps the functions of a user's manifest, so that they get the plan that a user knows, and return complete commands. */

import type {
  ClusterPlan,
  Command,
  Group,
  GroupPlace,
  NodeGroup,
  NodePlace,
  Plan,
  System,
} from '../../../api/system.ts';
import { completeCommand, completeCommands } from './command.ts';

/** The functions that the top of a manifest and its groups have in common. */
type NodeFunctions = Partial<Pick<Group, 'start' | 'setUp' | 'sidecars' | 'connect' | 'user'>>;

/** Returns the plan as the manifest's functions get it: with all parameters, and with the nodes by group. */
export function userPlan(system: Pick<System, 'parameters'>, plan: ClusterPlan): Plan {
  const places = [...plan.nodes, ...(plan.backing ?? [])].filter(({ group }) => group !== undefined);
  return {
    ...plan,
    nodes: plan.nodes as Plan['nodes'],
    parameters: { ...system.parameters, ...plan.parameters },
    groups: Object.fromEntries(Map.groupBy(places, ({ group }) => group!)) as unknown as Plan['groups'],
  };
}

/** @param field the function's path in the manifest, for messages */
function wrapCommand(
  system: System,
  field: string,
  make: (node: GroupPlace, plan: Plan) => Command,
  user = system.user,
) {
  return (node: NodePlace, plan: ClusterPlan) => {
    const command = make(node as GroupPlace, userPlan(system, plan));
    return completeCommand(command, { field, dataDirectory: node.dataDirectory, user });
  };
}

/** @param owner the manifest, or the group of it at `path`, such as `groups.broker.` */
export function wrapNodeFunctions(
  system: System,
  owner: NodeFunctions = system,
  path = '',
): Pick<NodeGroup, 'start' | 'setUp' | 'sidecars' | 'connect'> {
  const { start, setUp, sidecars, connect, user = system.user } = owner;
  const named = Object.entries(sidecars ?? {}).map(([name, make]) => [
    name,
    wrapCommand(system, `${path}sidecars.${name}`, make, user),
  ]);
  return {
    ...(start && { start: wrapCommand(system, `${path}start`, start.bind(owner), user) }),
    ...(setUp && {
      setUp(node, plan) {
        const commands = setUp.call(owner, node as GroupPlace, userPlan(system, plan));
        return completeCommands(commands, { field: `${path}setUp`, dataDirectory: node.dataDirectory, user });
      },
    }),
    ...(sidecars && { sidecars: Object.fromEntries(named) }),
    ...(connect && { connect: (node, plan) => connect.call(owner, node as GroupPlace, userPlan(system, plan)) }),
  };
}

/** Opens a connection to a node, by the `connect` of its group or else of the manifest. */
export function connectTo(system: System, node: NodePlace, plan: ClusterPlan): unknown {
  const group = system.groups?.[node.group!];
  const owner = group?.connect === undefined ? system : group;
  return owner.connect!(node as GroupPlace, userPlan(system, plan));
}
