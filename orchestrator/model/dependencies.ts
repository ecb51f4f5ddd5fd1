/** The services on which the tested ones depend. */

import type { SystemManifest } from '../../api/system.ts';
import { groupsOf, NODE_GROUP } from './groups.ts';

export interface Dependencies {
  /** The services that answer the load: those that take it, or those behind a proxy that takes it. */
  readonly tested: readonly string[];
  readonly names: readonly string[];
  /** The other services, each with the reason why it is no dependency. */
  readonly others: readonly { readonly name: string; readonly reason: string }[];
  /** Returns the target by which a scenario names a service, or undefined if no fault can strike it. */
  targetOf(name: string): string | undefined;
}

/** A backend adds this to a manifest if it runs members that the groups do not describe. A user cannot write it. */
export interface WithDependencies {
  readonly dependencies?: ((manifest: SystemManifest) => Dependencies) | undefined;
}

/** Unless the backend knows more, the dependencies are the groups that take no load. */
export function findDependencies(manifest: SystemManifest & WithDependencies): Dependencies {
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
