/** Checks that Docker can run the copy of a project, and that it would run it on this machine. */

import { lookup } from 'node:dns/promises';
import { GamedayError } from '../../model/error.ts';
import { docker } from '../../programs/docker.ts';

/** A context or `DOCKER_HOST` may lead to a server, where a run must start nothing. Throws COMPOSE. */
export async function assertLocalDocker(): Promise<void> {
  await docker(['compose', 'version']);
  // Podman's `docker` has no such contexts.
  const endpoint = await docker(['context', 'inspect', '--format', '{{.Endpoints.docker.Host}}']).catch(() => '');
  const host = /^(?:ssh|tcp):\/\/(?:[^@]*@)?(\[.*\]|[^:/\s]+)/.exec(endpoint)?.[1];
  if (host !== undefined && !(await isLoopback(host.replace(/^\[|\]$/g, ''))))
    throw new GamedayError(
      'COMPOSE',
      `Docker would start the containers on ${host}, and a run needs them on this machine: ` +
        'unset DOCKER_HOST, or set DOCKER_CONTEXT=default',
    );
  await docker(['ps', '--quiet']);
}

async function isLoopback(host: string): Promise<boolean> {
  const found = await lookup(host).catch(() => undefined);
  return /^(127\.|::1$)/.test(found?.address ?? '');
}
