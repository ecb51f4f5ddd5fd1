/** The addresses by which a script can reach this machine, and so the ports that the user's own containers publish. */
import { hostname, networkInterfaces } from 'node:os';
import { textOrEmpty } from '../../../basics/or_undefined.ts';
import { isLoopbackName, LOCAL_DOMAINS } from '../../model/routes.ts';

/** Returns the machine's name and IP addresses. An unspecified address leads to the machine, too. */
export function machineHosts(): string[] {
  const ips = Object.values(networkInterfaces()).flatMap((addresses = []) => addresses.map(({ address }) => address));
  return [hostname().toLowerCase(), '0.0.0.0', '::', ...ips];
}

/** Returns the names that a file in the form of /etc/hosts gives to this machine. */
export function localAliases(text = textOrEmpty('/etc/hosts')): string[] {
  const lines = text.split('\n').map((line) => line.replace(/#.*/, '').trim().toLowerCase().split(/\s+/));
  return lines.flatMap(([address = '', ...rest]) => (isLoopbackName(address) ? rest : []));
}

/** Returns all hosts by which a script may mean this machine, some as patterns such as `*.localhost`. */
export function localHosts(): string[] {
  const domains = LOCAL_DOMAINS.flatMap((domain) => [domain, `*.${domain}`]);
  return [...new Set(['127.0.0.1', ...domains, ...machineHosts(), ...localAliases()])];
}
