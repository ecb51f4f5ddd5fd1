/** Obtains tools and programs for commands other than runs. A run shows this progress itself. */

import type { ParameterValues, SystemManifest } from '../../../api/system.ts';
import { isSwitchedOff } from '../../../tools/locate.ts';
import {
  type ObtainedTool,
  type ObtainOptions,
  obtain,
  obtainAvailable,
  type ToolName,
  type ToolProgress,
} from '../../../tools/obtain.ts';
import { obtainPrograms, programFolders } from '../../../tools/programs/obtain.ts';
import { createProgressRenderer } from '../../../tools/progress.ts';
import { programsOf } from '../../inputs/manifest/programs.ts';
import { isInNamespaces } from '../../programs/namespaces/own.ts';
import { type Context, note } from './context.ts';

/** Shows progress on stderr when a tool has to be downloaded or built. */
export async function obtainTools(
  context: Context,
  names: readonly ToolName[],
): Promise<ReadonlyMap<ToolName, ObtainedTool>> {
  if (names.length === 0) return new Map();
  return withProgress(context, (options) => obtain([...names], options));
}

/**
 * Returns those of the tools that can be obtained. For each other tool it prints the reason and the remedy, unless the
 * user has switched that tool off.
 */
export async function obtainOptionalTools(
  context: Context,
  names: readonly ToolName[],
): Promise<ReadonlyMap<ToolName, ObtainedTool>> {
  const wanted = names.filter((name) => !isSwitchedOff(name, { environment: process.env }));
  const progress = createProgressRenderer(context.terminal.stderr);
  const onProgress = (line: ToolProgress) => ['ready', 'failed'].includes(line.step) || progress.onProgress(line);
  const { tools, failures } = await obtainAvailable(wanted, { signal: context.signals.signal, onProgress }).finally(
    () => progress.end(),
  );
  for (const { tools: missing, attempts, remedy } of failures) {
    const reasons = attempts.filter((attempt) => attempt.isPresent || attempt === attempts.at(-1));
    note(context, `continuing without ${missing.join(' and ')}: ${reasons.map(({ reason }) => reason).join('; ')}`);
    note(context, `to get it, ${remedy}`);
  }
  return tools;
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

export async function withProgress<T>(
  { terminal, signals }: Context,
  work: (options: ObtainOptions) => Promise<T>,
): Promise<T> {
  const progress = createProgressRenderer(terminal.stderr);
  // In namespaces, the parent process has already obtained these tools and shown its progress.
  const onProgress = (line: ToolProgress) => line.step === 'ready' || isInNamespaces() || progress.onProgress(line);
  try {
    return await work({ signal: signals.signal, onProgress });
  } finally {
    progress.end();
  }
}
