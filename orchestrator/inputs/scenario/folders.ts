/** Where a system's scenarios and load scripts lie. */

import { statSync } from 'node:fs';
import { join, normalize, sep } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';

type Files = Partial<Pick<SystemManifest['files'], 'scenarios' | 'loadtests'>>;

/** The folder from which names count: the usual one, unless the manifest names a folder outside it. */
function rootOf(usual: string, named = usual): string {
  return normalize(named).split(sep)[0] === usual ? usual : normalize(named).replace(/\/$/, '');
}

export function scenarioFolder(files: Files = {}): string {
  return rootOf('scenarios', files.scenarios);
}

export function scriptFolder(files: Files = {}): string {
  return rootOf('loadtests', files.loadtests);
}

/**
 * The path from the home of a scenario's `load.script`, which is a path from the folder of the scripts or else from the
 * home. Undefined if there is no such file.
 */
export function findScript(home: string, files: Files, script: string): string | undefined {
  const isFile = (path: string) => statSync(join(home, path), { throwIfNoEntry: false })?.isFile() === true;
  return [join(scriptFolder(files), script), normalize(script)].find(isFile);
}
