/** The containers of a run with Compose, and the words by which a scenario names them. */

import type { SystemManifest } from '../../api/system.ts';
import { groupNames } from './groups.ts';
import { parseGroupTarget, QUORUM_TARGETS } from './targets.ts';

/** One container of a service. */
export interface ContainerName {
  readonly service: string;
  /** The index of the container within its service, from 0. */
  readonly replica: number;
}

/** Names a container or a pod as a scenario does: `db`, or `worker:1` for one of several. */
export function containerLabel({ service, replica }: ContainerName, members: readonly ContainerName[]): string {
  return members.filter((member) => member.service === service).length === 1 ? service : `${service}:${replica}`;
}

export interface Containers {
  /** All containers of the run, by their position in the cluster. */
  readonly members: readonly ContainerName[];
  /** How many of the first are nodes. */
  readonly nodes: number;
  /** Why no fault can strike a service, by its name. Each reason completes "a fault cannot strike NAME, since". */
  readonly refusals: ReadonlyMap<string, string>;
  /** The networks of each service that the run starts. One with a `network_mode` has none. */
  readonly networks: ReadonlyMap<string, readonly string[]>;
  /** Where each service that the run starts keeps its data, as far as the Compose file shows that. */
  readonly dataFolders?: ReadonlyMap<string, readonly string[]>;
  /** Why a service cannot get a new address, by its name. Each reason completes "NAME cannot fail over, since". */
  readonly immovable?: ReadonlyMap<string, string>;
}

/** A manifest as the backend `compose` completes it. A user cannot write `containers`. */
export type WithContainers = SystemManifest & { readonly containers?: Containers };

/** The number of nodes, if they are not Gameday's own: it can then neither choose how many there are, nor knows that they start empty. */
export function givenNodes({ elsewhere, containers }: WithContainers): number | undefined {
  return containers?.nodes ?? elsewhere?.targets.length;
}

/** Returns the folders that `disk_full` is sure to fill in a service's containers. Its image may declare further volumes. */
export function dataFoldersOf({ containers }: WithContainers, service: string): readonly string[] {
  return containers?.dataFolders?.get(service) ?? [];
}

/** With this prefix a target names a service, even if the name has another meaning, as `all` has. */
export const SERVICE_PREFIX = 'service:';

/** Whether the target has a meaning that no service can take from it. */
export function isReservedTarget(target: string, manifest: SystemManifest): boolean {
  const { roles = {} } = manifest;
  const followers = roles.leader === undefined ? [] : ['follower', 'followers'];
  const words = ['any', 'all', 'same', ...QUORUM_TARGETS, ...Object.keys(roles), ...followers];
  return words.includes(target) || /^node:\d+$/.test(target) || groupNames(manifest).includes(target.split(':')[0]!);
}

/** Reads `api`, `api:1`, `api:any` or `service:all`. The service need not exist. */
export function parseServiceTarget(target: string) {
  const isExplicit = /^service:.*\D/.test(target);
  const { group: service, pick } = parseGroupTarget(isExplicit ? target.slice(SERVICE_PREFIX.length) : target);
  return { service, pick, isExplicit };
}

/** Returns the word by which a scenario names a service. */
export function serviceTarget(service: string, manifest: SystemManifest): string {
  return isReservedTarget(service, manifest) && !manifest.groups?.[service] ? `${SERVICE_PREFIX}${service}` : service;
}
