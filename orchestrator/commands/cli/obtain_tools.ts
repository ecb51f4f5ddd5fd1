/** Obtains tools and programs for commands other than runs. A run shows this progress itself. */

import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import {
  type ObtainedTool,
  type ObtainOptions,
  obtain,
  type ToolName,
  type ToolProgress,
} from '../../../tools/obtain.ts';
import { obtainPrograms, programFolders } from '../../../tools/programs/obtain.ts';
import { createProgressRenderer } from '../../../tools/progress.ts';
import { programsOf } from '../../inputs/manifest/programs.ts';
import { isEnclosed } from '../../programs/namespaces/own.ts';
import type { Context } from './context.ts';

/** Shows progress on stderr when a tool has to be downloaded or built. */
export async function obtainTools(
  context: Context,
  names: readonly ToolName[],
): Promise<ReadonlyMap<ToolName, ObtainedTool>> {
  if (names.length === 0) return new Map();
  return withProgress(context, (options) => obtain([...names], options));
}

/** Obtains the manifest's `programs`, and returns the folders for the PATH of its nodes. */
export async function obtainProgramFolders(
  context: Context,
  manifest: SystemManifest,
  parameters: ParameterValues | undefined,
): Promise<string[]> {
  const names = programsOf(manifest, parameters);
  if (names.length === 0) return [];
  return programFolders(await withProgress(context, (options) => obtainPrograms(names, options)));
}

async function withProgress<T>(
  { terminal, signals }: Context,
  work: (options: ObtainOptions) => Promise<T>,
): Promise<T> {
  const progress = createProgressRenderer(terminal.stderr);
  // The process outside of the namespaces has obtained the same tools, and has said what there is to say.
  const onProgress = (line: ToolProgress) => line.step === 'ready' || isEnclosed() || progress.onProgress(line);
  try {
    return await work({ signal: signals.signal, onProgress });
  } finally {
    progress.end();
  }
}
