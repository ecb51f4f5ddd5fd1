/** The containers of a run with Compose, and the words by which a scenario names them. */

import type { SystemManifest } from '../../api/system.ts';
import { QUORUM_TARGETS } from './targets.ts';

/** One container of a service. */
export interface ContainerName {
  readonly service: string;
  /** The index of the container within its service, from 0. */
  readonly replica: number;
}

export interface Containers {
  /** All containers of the run, by their position in the cluster. */
  readonly members: readonly ContainerName[];
  /** Why no fault can strike a service, by its name. Each reason completes "a fault cannot strike NAME, since". */
  readonly refusals: ReadonlyMap<string, string>;
  /** The networks of each service that the run starts. One with a `network_mode` has none. */
  readonly networks: ReadonlyMap<string, readonly string[]>;
}

/** A manifest as the backend `compose` completes it. A user cannot write `containers`. */
export type WithContainers = SystemManifest & { readonly containers?: Containers };

/** With this prefix a target names a service, even if the name has another meaning, as `all` has. */
export const SERVICE_PREFIX = 'service:';

/** Whether the target has a meaning that no service can take from it. */
export function isReservedTarget(target: string, { roles = {}, backing }: SystemManifest): boolean {
  const followers = roles.leader === undefined ? [] : ['follower', 'followers'];
  const words = ['any', 'all', 'same', ...QUORUM_TARGETS, ...Object.keys(roles), ...followers];
  return words.includes(target) || /^node:\d+$/.test(target) || target.split(':')[0] === backing?.name;
}

/** Reads `api`, `api:1` or `service:all`. The service need not exist. */
export function parseServiceTarget(target: string): { readonly service: string; readonly replica?: number } {
  const [, service = target, replica] = /^(?:service:(?=.*\D))?([^:]+)(?::(\d+))?$/.exec(target) ?? [];
  return replica === undefined ? { service } : { service, replica: Number(replica) };
}

/** Returns the word by which a scenario names a service. */
export function serviceTarget(service: string, manifest: SystemManifest): string {
  return isReservedTarget(service, manifest) ? `${SERVICE_PREFIX}${service}` : service;
}

/** Returns the positions of the containers that a target names by their service, or undefined if it names none. */
export function containersNamed(target: string, manifest: WithContainers): number[] | undefined {
  if (isReservedTarget(target, manifest)) return undefined;
  const { service, replica } = parseServiceTarget(target);
  const positions = (manifest.containers?.members ?? []).flatMap((member, position) =>
    member.service === service && (replica ?? member.replica) === member.replica ? [position] : [],
  );
  return positions.length === 0 ? undefined : positions;
}
