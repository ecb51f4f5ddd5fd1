/** Sends a script that knows nothing of Gameday to the nodes, through the variables that it reads. */

import type { SystemManifest } from '../../api/system.ts';
import type { Front } from '../members/front.ts';
import { nodeFinder } from '../model/node_finder.ts';
import type { RunRecord } from '../model/record.ts';
import { hostPortOfUrl, matchingKey } from '../model/routes.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { addressValues, addressVariables, writtenAddresses } from '../programs/k6/address_variables.ts';
import type { ScriptChanges } from '../programs/k6/entry.ts';
import { localHosts } from '../programs/k6/machine_addresses.ts';
import type { Fence } from './fence/fence.ts';

export interface Addressing {
  /** Variables for k6. */
  readonly environment: Readonly<Record<string, string>>;
  readonly changes: ScriptChanges;
  /** Warnings about addresses that the user has set or written, and that the run will not use. */
  readonly warnings: readonly string[];
}

interface Destination {
  readonly targets: readonly string[];
  readonly front?: Front | undefined;
  readonly fence?: Fence | undefined;
  readonly journal?: { readonly record: RunRecord };
}

/**
 * Decides which address variables to set. A variable that the manifest sets is never replaced, nor is
 * any variable of a load with `load.via`. A script that was written for Gameday (it is in `loadtests/` and has a `rate`) also
 * keeps an address that the shell gives it or that leads to a node. Any other script, and the shell's variables for it, may have
 * been meant for another system, so its addresses are replaced. With a `front`, the backend has chosen the values.
 */
export function addressing(
  script: string,
  { environment = {} }: Pick<SystemManifest, 'environment'>,
  { via, own, scriptPath, workload }: Pick<LoadPlan, 'via' | 'own' | 'scriptPath' | 'workload'>,
  { targets, front, fence, journal }: Destination,
  shell: NodeJS.ProcessEnv = process.env,
): Addressing {
  const urls = via === undefined ? targets : [];
  const isSet = (name: string) =>
    front === undefined ? urls.length > 0 && environment[name] === undefined : name in front.values[0]!;
  // The script of the workloads has none, and is slow to parse.
  const variables = workload === undefined ? addressVariables(script).filter(({ name }) => isSet(name)) : [];
  const ofShell = variables
    .map(({ name }) => name)
    .filter((name) => shell[name] && shell[name] !== front?.values[0]?.[name]);
  const isForGameday =
    (own === undefined || own.parts !== undefined) && scriptPath === undefined && front === undefined;
  const namesNode = () => journal !== undefined && writtenAddresses(script).some(nodeFinder(journal.record));
  if (isForGameday && (variables.length === 0 || ofShell.length > 0 || namesNode()))
    return {
      environment: { ...fence?.environment },
      changes: { fence: fence?.options },
      warnings: ofShell.map(keptWarning),
    };

  const values = front?.values ?? (variables.length === 0 ? [] : urls.map((url) => addressValues(variables, url)));
  const isSpread = values.length > 1;
  // NO_PROXY has no pattern for a port, but it takes a domain for all its names.
  const redirected = front && [...front.named, ...Object.keys(front.hosts), ...localHosts()];
  const direct = (redirected ?? []).filter((key) => !key.startsWith('*'));
  return {
    environment: {
      ...values[0],
      ...fence?.environment,
      ...(front !== undefined && reachesCopy(script, environment, front) && { GAMEDAY_COPY: 'true' }),
      ...(isSpread && { GAMEDAY_ADDRESSES: JSON.stringify(values) }),
      ...(direct.length > 0 && { GAMEDAY_DIRECT_HOSTS: direct.join(',') }),
    },
    changes: { isSpread, isRouted: front !== undefined, fence: fence?.options },
    warnings: [...(front?.warnings ?? []), ...ofShell.map(replacedWarning)],
  };
}

/** The manifest may give the script the address of another system, such as staging. */
function reachesCopy(script: string, environment: NodeJS.ProcessEnv, { values, hosts }: Front): boolean {
  return addressVariables(script).every(({ name }) => {
    if (name in values[0]!) return true;
    const url = URL.parse(environment[name] ?? '');
    const place = url && hostPortOfUrl(url);
    return place !== null && matchingKey(Object.keys(hosts), `${place.host}:${place.port}`) !== undefined;
  });
}

function keptWarning(name: string): string {
  return `${name} in your shell decides where the load goes: unset it so that the script gets the address of the nodes`;
}

function replacedWarning(name: string): string {
  return `${name} from your shell is replaced by the address of the nodes: to keep a value, set it in the manifest's \`environment\`, and its host in \`allow\``;
}
