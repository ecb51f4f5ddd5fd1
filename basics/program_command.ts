import { join } from 'node:path';
import type { NodeCommand } from '../api/system.ts';
import { MODULE_ENDING } from './installation.ts';

/** The value of NODE_COMPILE_CACHE, as in `bin/entry.mjs`. With it, a program is compiled only at its first start. */
export const COMPILE_CACHE = join(import.meta.dirname, '../node_modules/.cache/node');

/** Returns the command that starts one of Gameday's programs, given its source file. */
export function programCommand(program: string, flags: Readonly<Record<string, string | number>>): NodeCommand {
  return {
    command: process.execPath,
    arguments: [
      '--no-warnings',
      program.replace(/\.ts$/, MODULE_ENDING),
      ...Object.entries(flags).flatMap(([name, value]) => [`--${name}`, String(value)]),
    ],
    environment: { NODE_COMPILE_CACHE: COMPILE_CACHE },
  };
}
