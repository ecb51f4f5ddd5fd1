/** `--verbose`: shows each program that a command starts, and how it ends. */

import type { ChildProcess } from 'node:child_process';
import { subscribe } from 'node:diagnostics_channel';
import { mask } from '../../../basics/secrets/mask.ts';
import { shellWord } from '../../model/shell_word.ts';

export function showPrograms(write: (line: string) => void): void {
  subscribe('child_process', (message) => {
    const child = (message as { readonly process: ChildProcess }).process;
    // The passwords in URLs are hidden, since this output ends up in the logs of CI jobs.
    const commandLine = () => mask(mask(child.spawnargs), 'address').map(shellWord).join(' ');
    child.once('spawn', () => write(`started [${child.pid}] ${commandLine()}`));
    child.once('exit', (code, signal) => write(`exited [${child.pid}] ${signal ?? `with code ${code}`}`));
  });
}
