/** Decides the value of the variable from which a script takes its address. The team's own value stays if it fits the run. */

import type { Code } from '../../files/javascript/code.ts';
import { type Aliases, placeAt, type ReplicaPort } from '../../inputs/compose/hosts.ts';
import type { Layout } from '../../inputs/compose/layout.ts';
import { mainPort, publishedAs, runsK6, tcpPorts } from '../../inputs/compose/services.ts';
import { hostPortOf, isDeployedName } from '../../model/routes.ts';
import {
  type AddressVariable,
  addressValues,
  addressVariablesIn,
  isAddressName,
} from '../../programs/k6/address_variables.ts';
import { namedAddresses, variableAddress } from '../../programs/k6/named_hosts.ts';
import type { Call } from './host_map.ts';

export type Values = Readonly<Record<string, string>>;

export interface Script {
  /** The script and its modules. */
  readonly code: Code;
  /** The manifest's `environment`, which includes `scriptVariables`. */
  readonly environment: Values;
  readonly shell: NodeJS.ProcessEnv;
  /** Its own option `hosts`. */
  readonly ownHosts: Aliases;
  /** That option together with the names of /etc/hosts. */
  readonly aliases: Aliases;
  /** The manifest's `allow`. */
  readonly allow?: readonly string[] | undefined;
}

export interface MainAddress {
  /** The variables that hold the address, apart from those that the manifest sets. */
  readonly variables: readonly AddressVariable[];
  /** The team's values; the defaults if none fit. */
  readonly values: Values;
  /** Where those values lead; undefined if they have to be replaced. */
  readonly kept: Call | undefined;
}

/** The variables that the project's own k6 service gives its script, without k6's options and addresses outside the project. */
export function scriptVariables(layout: Layout): Record<string, string> {
  const loaders = Object.entries(layout.project.services).filter(([name, service]) => runsK6(name, service));
  const variables = Object.entries(loaders.length === 1 ? (loaders[0]![1].environment ?? {}) : {});
  const isKept = (name: string, value: string) => {
    if (name.startsWith('K6_')) return false;
    if (!value.includes('://') && (/^(\/|\d+$)/.test(value) || !isAddressName(name))) return true;
    return placeAt(layout, value) !== undefined;
  };
  return Object.fromEntries(
    variables.flatMap(([name, value]) => (value && isKept(name, value) ? [[name, value.replaceAll('$$', '$')]] : [])),
  );
}

/** Returns the call of an address, if it leads into the project. */
export function callOf(layout: Layout, { aliases }: Script, written: string): Call | undefined {
  const place = placeAt(layout, written, aliases);
  return place && { ...hostPortOf(written)!, place };
}

/** Whether the place is the manifest's entry. An entry on the usual port of its service stands for all its ports. */
export function isEntry({ project, entry }: Layout, place: ReplicaPort | undefined): boolean {
  if (place?.service !== entry.service) return false;
  return place.port === entry.port || entry.port === mainPort(project.services[entry.service]!);
}

/** Takes the values of the shell, of the project's k6 service, or the defaults: the first that fit the run. */
export function mainAddress(layout: Layout, script: Script): MainAddress {
  const { code, environment, shell } = script;
  const ofService = scriptVariables(layout);
  const variables = addressVariablesIn(code).filter(({ name }) => environment[name] === ofService[name]);
  const valuesOf = (given: NodeJS.ProcessEnv): Values =>
    Object.fromEntries(variables.map(({ name, fallback = '' }) => [name, given[name] || fallback]));
  const defaults = valuesOf({});
  const ofTeam = valuesOf(ofService);
  // A script with several services keeps all its addresses, whichever of them is the entry.
  const serverOf = (address = '') => JSON.stringify(hostPortOf(address));
  const addressesIn = (values: Values) =>
    variables.filter(({ form }) => form !== 'port').map(({ name }) => variableAddress(code, name, values));
  const own = [defaults, ofTeam].flatMap(addressesIn).map(serverOf);
  const others = namedAddresses(code, environment).filter((each) => !own.includes(serverOf(each)));
  const callsEntry = others.some((each) => isEntry(layout, callOf(layout, script, each)?.place));
  for (const values of [valuesOf({ ...ofService, ...shell }), ofTeam, defaults]) {
    const isTeams = variables.every(({ name }) => values[name] === ofTeam[name]);
    const calls = addressesIn(values).map(
      (address = '') => callOf(layout, script, address) ?? (isTeams ? virtualHost(layout, address) : undefined),
    );
    const isInCopy = calls.every((call) => call !== undefined && layout.started.includes(call.place.service));
    if (isInCopy && (callsEntry || isEntry(layout, calls[0]?.place))) return { variables, values, kept: calls[0] };
  }
  return { variables, values: ofTeam, kept: undefined };
}

/** A public name on the very port of the entry is taken for a site of its proxy. The connection goes to the copy in any case. */
function virtualHost(layout: Layout, written: string): Call | undefined {
  const address = hostPortOf(written);
  const place = address && placeAt(layout, `localhost:${address.port}`);
  const isSite = place?.service === layout.entry.service && place.port === layout.entry.port;
  return isSite && !isDeployedName(address!.host) ? { ...address!, place } : undefined;
}

/** Returns the URL at which the team reaches the entry: one that the script names, or else its published port. */
export function entryOrigin(layout: Layout, script: Script, portInCopy: number): string {
  const { project, entry } = layout;
  const written = namedAddresses(script.code, script.environment).find((address) => {
    const place = /^https?:/.test(address) ? callOf(layout, script, address)?.place : undefined;
    return place?.service === entry.service && place.port === entry.port;
  });
  const ports = tcpPorts(project.services[entry.service]!).filter(({ target }) => target === entry.port);
  const [port = portInCopy] = ports.flatMap(publishedAs);
  return new URL(written ?? `${[443, 8443].includes(entry.port) ? 'https' : 'http'}://localhost:${port}`).origin;
}

/** Returns the values for another base URL. They keep their paths unless that URL has one. */
export function valuesAt({ variables, values }: MainAddress, baseUrl: string): Values {
  return addressValues(
    variables.map((variable) => ({ ...variable, fallback: values[variable.name] })),
    baseUrl,
  );
}
