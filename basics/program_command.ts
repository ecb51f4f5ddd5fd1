import { join } from 'node:path';
import type { ClusterPlan, NodeCommand } from '../api/system.ts';
import { MODULE_ENDING } from './installation.ts';

/** For NODE_COMPILE_CACHE, as `bin/handover.mjs` has it: a program that was started once is neither stripped of its types nor compiled again. */
export const COMPILE_CACHE = join(import.meta.dirname, '../node_modules/.cache/node');

/**
 * How to start a program of Gameday's own, named by its source file. It runs on the Node that the manifest's `tools` ask for,
 * otherwise on this one.
 */
export function programCommand(
  program: string,
  flags: Readonly<Record<string, string | number>>,
  { tools = {} }: Partial<Pick<ClusterPlan, 'tools'>> = {},
): NodeCommand {
  return {
    command: tools.node ?? process.execPath,
    arguments: [
      '--no-warnings',
      program.replace(/\.ts$/, MODULE_ENDING),
      ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, String(value)]),
    ],
    environment: { NODE_COMPILE_CACHE: COMPILE_CACHE },
  };
}
