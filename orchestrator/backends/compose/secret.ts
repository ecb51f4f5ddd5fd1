/** Gives the services of a Compose file the run's secret, where their `environment` names its variable. */

import { ensureSecret } from '../../members/stored_secret.ts';
import { GamedayError } from '../../model/error.ts';
import { COMPOSE_SECRET } from '../../model/secret.ts';
import type { OwnCopy } from './own_copy.ts';

/**
 * @param directory the folder of the nodes' data, where `connect` finds the secret, too
 * @throws COMPOSE
 */
export function withSecret(copy: OwnCopy, directory: string): OwnCopy {
  const { variable, placeholder } = COMPOSE_SECRET;
  const secret = ensureSecret(directory);
  const services = Object.entries(copy.services).map(([name, service]) => {
    const { environment, ...rest } = service;
    if (JSON.stringify(rest).includes(placeholder))
      throw new GamedayError('COMPOSE', `the service ${name} has ${variable} outside its \`environment\``, {
        hint: 'move it there: every user of this machine can read a command line',
      });
    if (environment === undefined) return [name, service];
    return [name, { ...rest, environment: JSON.parse(JSON.stringify(environment).replaceAll(placeholder, secret)) }];
  });
  return { ...copy, services: Object.fromEntries(services) };
}
