/**
 * Runs a service's `pre_stop` and `post_start` when a fault stops or starts its container. `docker compose start` would run them,
 * too, but it also starts the service's dependencies.
 */

import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { unescaped } from '../../inputs/compose/dollars.ts';
import type { Hook } from '../../inputs/compose/project.ts';
import { docker } from '../../programs/docker.ts';

export type HookKind = 'pre_stop' | 'post_start';

/**
 * @param folder the private folder of the copy. The variables go there, since every user can read a command line.
 * @throws COMPOSE if the command fails
 */
export async function runHook(container: string, hook: Hook, folder: string, signal: AbortSignal): Promise<void> {
  const { command, user, working_dir: directory, privileged, environment = {} } = hook;
  const variables = Object.entries(environment).flatMap(([name, value]) =>
    value === null ? [] : `${name}=${unescaped(value)}`,
  );
  // A file of variables cannot hold a value of several lines.
  const multiline = variables.filter((variable) => variable.includes('\n'));
  const file = join(folder, `${container}.env`);
  writeFileSync(file, variables.filter((variable) => !multiline.includes(variable)).join('\n'));
  const flags = [
    ...['--env-file', file, ...multiline.flatMap((variable) => ['--env', variable])],
    ...(user ? ['--user', user] : []),
    ...(directory ? ['--workdir', unescaped(directory)] : []),
    ...(privileged ? ['--privileged'] : []),
  ];
  await docker(['exec', ...flags, container, ...(command ?? []).map(unescaped)], { signal });
}
