/** Makes images of Gameday's own programs, for the containers that run next to those of a copy. No registry is asked. */

import { Readable } from 'node:stream';
import { type OwnProgram, obtainOwnProgram, type Program } from '../../../tools/programs/obtain.ts';
import type { RunContext } from '../../context/run_context.ts';
import { docker } from '../../programs/docker.ts';
import { helperImage } from './copy_place.ts';

/** Builds a program for the machine on which Docker runs containers, or finds it in the cache. */
export async function obtainHelper(own: OwnProgram, { options }: RunContext, signal: AbortSignal): Promise<Program> {
  const architecture = (await docker(['version', '--format', '{{.Server.Arch}}'], { signal })).trim();
  return obtainOwnProgram(own, architecture, {
    signal,
    onProgress: (progress) => options.emit({ type: 'tool', progress }),
  });
}

/** Makes an image that holds only the program, unless the copy has it. A second import would leave the first image behind. */
export async function importHelper(copy: string, { name, folder }: Program, signal: AbortSignal): Promise<void> {
  if ((await docker(['image', 'ls', '--quiet', helperImage(copy, name)], { signal })).trim() !== '') return;
  const { create } = await import('tar');
  const input = Readable.from(create({ cwd: folder, portable: true }, [name]));
  await docker(['import', '-', helperImage(copy, name)], { input, signal });
}
