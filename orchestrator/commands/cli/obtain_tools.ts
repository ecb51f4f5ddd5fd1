/** Obtains tools for commands other than runs. A run shows this progress itself. */
import { type ObtainedTool, obtain, type ToolName, type ToolProgress } from '../../../tools/obtain.ts';
import { createProgressRenderer } from '../../../tools/progress.ts';
import type { Context } from './context.ts';

/** Shows progress on stderr when a tool has to be downloaded or built. */
export async function obtainTools(
  { terminal, signals }: Context,
  names: readonly ToolName[],
): Promise<ReadonlyMap<ToolName, ObtainedTool>> {
  if (names.length === 0) return new Map();
  const progress = createProgressRenderer(terminal.stderr);
  const onProgress = (line: ToolProgress) => line.step === 'ready' || progress.onProgress(line);
  try {
    return await obtain([...names], { signal: signals.signal, onProgress });
  } finally {
    progress.end();
  }
}
