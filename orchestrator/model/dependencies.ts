/** The services on which the tested ones depend. */

import type { SystemManifest } from '../../api/system.ts';
import { groupsOf, NODE_GROUP } from './groups.ts';
import { standInNames } from './stand_ins.ts';

export interface Dependencies {
  /** The services that answer the load: those that take it, or those behind a proxy that takes it. */
  readonly tested: readonly string[];
  readonly names: readonly string[];
  /** The other services, each with the reason why it is no dependency. */
  readonly others: readonly { readonly name: string; readonly reason: string }[];
  /** The services that a PodDisruptionBudget selects. */
  readonly budgeted?: readonly string[];
  /** How long a service has to be down until the liveness probe of each caller could have restarted that. */
  livenessMs?(name: string): number;
  /** False for a service that is known to speak another protocol. */
  speaksHttp?(name: string): boolean;
  /** Returns the target by which a scenario names a service, or undefined if no fault can strike it. */
  targetOf(name: string): string | undefined;
}

/** The dependencies including the outside hosts that have stand-ins. Those hosts come last in `names`. */
export interface AllDependencies extends Dependencies {
  /** Whether the name is that of a stand-in, which takes only the kinds in `STAND_IN_FAULTS`. */
  isStandIn(name: string): boolean;
}

/** A backend adds this to a manifest if it runs members that the groups do not describe. A user cannot write it. */
export interface WithDependencies {
  readonly dependencies?: ((manifest: SystemManifest) => Dependencies) | undefined;
}

export function findDependencies(manifest: SystemManifest & WithDependencies): AllDependencies {
  const members = memberDependencies(manifest);
  const hosts = standInNames(manifest);
  return {
    ...members,
    names: [...members.names, ...hosts],
    targetOf: (name) => (hosts.includes(name) ? name : members.targetOf(name)),
    isStandIn: (name) => hosts.includes(name),
  };
}

/** Unless the backend knows more, the dependencies are the groups that take no load. */
function memberDependencies(manifest: SystemManifest & WithDependencies): Dependencies {
  if (manifest.dependencies !== undefined) return manifest.dependencies(manifest);
  const groups = groupsOf(manifest);
  const loaded = groups.filter(({ takesLoad }) => takesLoad).map(({ name }) => name);
  return {
    tested: loaded.map((name) => (name === NODE_GROUP ? manifest.name : name)),
    names: groups.filter(({ takesLoad }) => !takesLoad).map(({ name }) => name),
    others: loaded.filter((name) => name !== NODE_GROUP).map((name) => ({ name, reason: 'it takes the load' })),
    targetOf: (name) => name,
  };
}
