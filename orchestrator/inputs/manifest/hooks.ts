/** Hooks are the functions of a manifest that act on a running cluster. A process of their own imports the manifest to call them. */
import type { SystemManifest } from '../../../api/system.ts';

type InFile = SystemManifest & { readonly hookFile?: string };

/** @param file the manifest's absolute path */
export function withHookFile(manifest: SystemManifest, file: string): InFile {
  return { ...manifest, hookFile: file };
}

/** Returns the file whose default export has the hooks. Gameday's own systems have none. */
export function fileOfHooks({ hookFile }: InFile): string | undefined {
  return hookFile;
}
