/** Makes the image of Gameday's own program, for the containers that run next to those of a copy. No registry is asked. */

import { Readable } from 'node:stream';
import { LINK_FILTER, obtainOwnProgram } from '../../../tools/programs/obtain.ts';
import type { RunContext } from '../../context/run_context.ts';
import { docker } from '../../programs/docker.ts';
import { helperImage } from './copy_place.ts';

/** Builds the program for the machine on which Docker runs containers, unless the cache has it. The image holds nothing else. */
export async function importHelper(copy: string, { options }: RunContext, signal: AbortSignal): Promise<void> {
  const architecture = (await docker(['version', '--format', '{{.Server.Arch}}'], { signal })).trim();
  const { name, folder } = await obtainOwnProgram(LINK_FILTER, architecture, {
    signal,
    onProgress: (progress) => options.emit({ type: 'tool', progress }),
  });
  const { create } = await import('tar');
  const input = Readable.from(create({ cwd: folder, portable: true, strict: true }, [name]));
  await docker(['import', '-', helperImage(copy, name)], { input, signal });
}
