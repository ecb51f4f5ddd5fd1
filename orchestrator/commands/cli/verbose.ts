/** `--verbose`: shows each program that a command starts, and how it ends. */

import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { mask } from '../../../basics/secrets/mask.ts';
import { shellWord } from '../../model/shell_word.ts';

export function showPrograms(write: (line: string) => void): void {
  subscribe('child_process', (message) => {
    const child = (message as { readonly process: ChildProcess }).process;
    child.once('spawn', () => write(`started [${child.pid}] ${commandLineOf(child.spawnargs)}`));
    child.once('exit', (code, signal) => write(`exited [${child.pid}] ${signal ?? `with code ${code}`}`));
  });
}

/** Hides the passwords in URLs: this output ends up in the logs of CI jobs. */
export function commandLineOf(words: readonly string[]): string {
  return mask(mask(words), 'address').map(shellWord).join(' ');
}
