/** Locates a system's scenarios and load scripts. */

import { statSync } from 'node:fs';
import { join, normalize, sep } from 'node:path';
import type { SystemManifest } from '../../../api/system.ts';

type Files = Partial<Pick<SystemManifest['files'], 'scenarios' | 'loadtests'>>;

/** Returns the folder that names are relative to. It is the usual one, unless the manifest names a folder outside it. */
function baseFolder(usual: string, named = usual): string {
  return normalize(named).split(sep)[0] === usual ? usual : normalize(named).replace(/\/$/, '');
}

export function scenarioFolder(files: Files = {}): string {
  return baseFolder('scenarios', files.scenarios);
}

export function scriptFolder(files: Files = {}): string {
  return baseFolder('loadtests', files.loadtests);
}

/**
 * Resolves `load.script`, first in the folder of the scripts and then in the home. Returns its path relative to the
 * home, or undefined if there is no such file.
 */
export function findScript(home: string, files: Files, script: string): string | undefined {
  const isFile = (path: string) => statSync(join(home, path), { throwIfNoEntry: false })?.isFile() === true;
  return [join(scriptFolder(files), script), normalize(script)].find(isFile);
}
