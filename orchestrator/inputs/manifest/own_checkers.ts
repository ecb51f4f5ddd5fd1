/** A manifest's `ownCheckers` run in threads, which import its file again. */
import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import type { OwnCheckersSource } from '../../model/checkers.ts';

type InFile = SystemManifest & { readonly ownCheckersFile?: string };

/** Remembers the manifest's absolute path for those threads. */
export function withOwnCheckers(manifest: SystemManifest, file: string): InFile {
  return manifest.ownCheckers === undefined ? manifest : { ...manifest, ownCheckersFile: file };
}

/** Returns where the threads find the manifest's own checkers, or undefined if it has none. */
export function ownCheckersOf(manifest: InFile, parameters: ParameterValues = {}): OwnCheckersSource | undefined {
  const { ownCheckers = {}, ownCheckersFile: file } = manifest;
  return file === undefined ? undefined : { file, names: Object.keys(ownCheckers), parameters };
}
