import { portOwner } from '../../basics/port_owner.ts';

/** A failed attempt to listen, as node:net reports it. */
interface ListenError extends NodeJS.ErrnoException {
  readonly address?: string;
  readonly port?: number;
}

/**
 * Explains why a node cannot start: the problem, the process that holds the port, and the remedy.
 * @param flagOf the flag that chose a port
 * @param consequence what else to change with it, e.g. ` and the same one in the other nodes' --peers`
 */
export function startFailure(error: Error, flagOf: (port: number) => string, consequence = ''): string {
  const { code, syscall, address, port } = error as ListenError;
  if (syscall !== 'listen' || port === undefined) return error.message;
  const flag = flagOf(port);
  switch (code) {
    case 'EADDRINUSE': {
      const owner = portOwner(port);
      const who = owner === undefined ? 'another process' : `process ${owner.pid} (${owner.command})`;
      return `port ${port} is in use by ${who}: stop it, or choose another port with ${flag}${consequence}`;
    }
    case 'EACCES':
      return `port ${port} needs privileges that this process does not have: choose one above 1023 with ${flag}`;
    case 'EADDRNOTAVAIL':
      return `--host ${address} is not an address of this machine`;
    default:
      return error.message;
  }
}
