/** How a command may use `plan.secret`. */
import type { NodeCommand } from '../../../api/system.ts';
import { GamedayError } from '../../model/error.ts';
import { hasSecret } from '../../model/secret.ts';

export function holdsSecret({ environment, files = {} }: NodeCommand): boolean {
  return hasSecret(JSON.stringify([environment, files]));
}

/** @throws MANIFEST_ANSWER */
export function refuseSecretInWords(name: string, command: NodeCommand): void {
  if (![command.command, ...command.arguments].some(hasSecret)) return;
  throw new GamedayError(
    'MANIFEST_ANSWER',
    `the command line of ${name} has \`plan.secret\`, and every user of this machine can read a command line`,
    { hint: "pass the secret in the command's `environment` or `files`" },
  );
}
