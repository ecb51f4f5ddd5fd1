/** A manifest's `ownCheckers` run in threads, which import its file again. */
import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import type { OwnCheckersSource } from '../../../checkers/types/own_checkers.ts';

type InFile = SystemManifest & { readonly ownCheckersFile?: string };

/** @param file absolute */
export function withOwnCheckers(manifest: SystemManifest, file: string): InFile {
  return manifest.ownCheckers === undefined ? manifest : { ...manifest, ownCheckersFile: file };
}

/** Undefined if the manifest has none. */
export function ownCheckersOf(manifest: InFile, parameters: ParameterValues = {}): OwnCheckersSource | undefined {
  const { ownCheckers = {}, ownCheckersFile: file } = manifest;
  return file === undefined ? undefined : { file, names: Object.keys(ownCheckers), parameters };
}
