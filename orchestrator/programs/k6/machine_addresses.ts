/** The addresses by which a script can reach this machine, and so the ports that the user's own containers publish. */
import { hostname, networkInterfaces } from 'node:os';

export function machineIps(): string[] {
  return Object.values(networkInterfaces()).flatMap((addresses = []) => addresses.map(({ address }) => address));
}

/** Returns the machine's name and IP addresses. An unspecified address leads to the machine, too. */
export function machineHosts(): string[] {
  return [hostname().toLowerCase(), '0.0.0.0', '::', ...machineIps()];
}
