/** What a manifest gets from its `connect`: the role `leader`, checkers and a probe. */

import type { SystemManifest } from '../../../api/system.ts';
import { entriesAtBridge, isLeaderAtBridge } from '../../programs/bridge_api.ts';

/** `connect` with the file from which the bridge, a process of its own, imports it again. */
type ConnectInFile = NonNullable<SystemManifest['connect']> & { readonly file?: string };

/** A manifest with `connectFor: 'workloads'`. It has no `connect` until a workload asks for it. */
type Deferring = SystemManifest & { readonly deferredConnect?: ConnectInFile };

/** Adds the defaults. The manifest's own `checkers` take precedence. @param file the manifest's absolute path */
export function withConnection(manifest: SystemManifest, file: string): Deferring {
  const { connect, ...others } = manifest;
  if (connect === undefined) return manifest;
  const inFile = Object.assign(connect.bind(manifest), { file });
  return manifest.connectFor === 'workloads' ? { ...others, deferredConnect: inFile } : connected(others, inFile);
}

/** Returns the manifest as a ready-made workload sees it. With `connectFor: 'workloads'`, `checkers` and `roles.leader` belong to the scripts. */
export function forWorkloads(manifest: Deferring): SystemManifest {
  const { deferredConnect, checkers, ...others } = manifest;
  return deferredConnect === undefined ? manifest : connected(others, deferredConnect);
}

function connected(manifest: SystemManifest, connect: ConnectInFile): SystemManifest {
  return {
    ...manifest,
    connect,
    roles: { ...manifest.roles, leader: isLeaderAtBridge },
    checkers: manifest.checkers ?? { model: 'register', readAll: entriesAtBridge },
  };
}

/** Returns the file whose default export has the manifest's `connect`, or undefined if it has no `connect`. */
export function fileOfConnect({ connect }: SystemManifest): string | undefined {
  return (connect as ConnectInFile | undefined)?.file;
}

/** Whether a client's request can show that the service has recovered. */
export function isProbed({ paths, connect }: SystemManifest): boolean {
  return paths?.probe !== undefined || connect !== undefined;
}
