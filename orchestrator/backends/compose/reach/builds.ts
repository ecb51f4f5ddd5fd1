/** A build runs outside the copy's networks, with the network that it has at home. So it must not name the user's running stack. */

import type { Layout } from '../../../inputs/compose/layout.ts';
import { hostsIn, variableSettings, withoutComments } from '../../../inputs/compose/named_hosts.ts';
import { dockerfileOf } from '../../../inputs/compose/services.ts';
import { GamedayError } from '../../../model/error.ts';
import { isLoopbackName } from '../../../model/routes.ts';
import { addressOf, isMachine } from './machine.ts';
import type { RunningContainer } from './running_original.ts';

/** @throws COMPOSE */
export function assertBuildsStayApart({ project, started }: Layout, running: readonly RunningContainer[]): void {
  for (const name of started) {
    const service = project.services[name]!;
    const { args, network, extra_hosts: extraHosts, dockerfile_inline: inline } = service.build ?? {};
    const lines = withoutComments(inline ?? dockerfileOf(service)).replaceAll(/\\\r?\n/g, ' ');
    if (!/^\s*RUN\s/im.test(lines)) continue;
    const steps = { where: 'its Dockerfile', text: lines.replaceAll(/^\s*(CMD|ENTRYPOINT|HEALTHCHECK)\s.*/gim, '') };
    for (const { host, port, where } of [...variableSettings(args), steps].flatMap(hostsIn)) {
      const isHere = isMachine(addressOf(host, extraHosts)) || (network === 'host' && isLoopbackName(host));
      const owner = running.find(({ ports }) => ports.some(({ published }) => Number(published) === port));
      if (!isHere || owner === undefined) continue;
      const message = `the container ${owner.name} runs on port ${port}, and the build of ${name} can reach it at ${host}:${port} (${where})`;
      throw new GamedayError('COMPOSE', message, { hint: 'stop your stack for the run: `docker compose stop`' });
    }
  }
}
