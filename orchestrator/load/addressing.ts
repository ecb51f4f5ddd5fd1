/** Sends a script that knows nothing of Gameday to the nodes, through the variables that it reads, and keeps it from other hosts. */

import type { SystemManifest } from '../../api/system.ts';
import { listText } from '../../basics/list_text.ts';
import type { Front } from '../members/front.ts';
import { nodeFinder } from '../model/node_finder.ts';
import type { RunRecord } from '../model/record.ts';
import { LOCAL_DOMAINS } from '../model/routes.ts';
import type { LoadPlan } from '../model/scenario.ts';
import { addressValues, addressVariablesIn, writtenAddresses } from '../programs/k6/address_variables.ts';
import type { ScriptChanges } from '../programs/k6/entry.ts';
import { sourcesOf } from '../programs/k6/imports.ts';
import { hostOf, namedHosts } from '../programs/k6/named_hosts.ts';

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
  readonly journal?: { readonly record: RunRecord };
}

/**
 * Decides which address variables to set, and which hosts to block. A variable that the manifest sets is never replaced, nor is
 * any variable of a load with `load.via`. A script that was written for Gameday (it is in `loadtests/` and has a `rate`) also
 * keeps an address that the shell gives it or that leads to a node. Any other script, and the shell's variables for it, may have
 * been meant for another system, so its addresses are replaced. With a `front`, the backend has chosen the values.
 */
export function addressing(
  script: string,
  { environment = {} }: Pick<SystemManifest, 'environment'>,
  { via, own, scriptPath }: Pick<LoadPlan, 'via' | 'own' | 'scriptPath'>,
  { targets, front, journal }: Destination,
  shell: NodeJS.ProcessEnv = process.env,
): Addressing {
  const source = sourcesOf(script).join('\n');
  const urls = via === undefined ? targets : [];
  const isSet = (name: string) =>
    front === undefined ? urls.length > 0 && environment[name] === undefined : name in front.values[0]!;
  const variables = addressVariablesIn(source).filter(({ name }) => isSet(name));
  const ofShell = variables
    .map(({ name }) => name)
    .filter((name) => shell[name] && shell[name] !== front?.values[0]?.[name]);
  const isForGameday = own === undefined && scriptPath === undefined && front === undefined;
  const namesNode = () => journal !== undefined && writtenAddresses(script).some(nodeFinder(journal.record));
  if (isForGameday && (variables.length === 0 || ofShell.length > 0 || namesNode()))
    return { environment: {}, changes: {}, warnings: ofShell.map(keptWarning) };

  const values = front?.values ?? (variables.length === 0 ? [] : urls.map((url) => addressValues(variables, url)));
  const isSpread = values.length > 1;
  const redirected = front === undefined ? [] : [...front.named, ...Object.keys(front.hosts)];
  const allowed = [...targets, ...redirected, ...(via ?? []), ...Object.values(environment)].map(hostOf);
  const foreignIn = (text: string) =>
    namedHosts(text, { ...shell, ...environment, ...values[0] }).filter((host) => !allowed.includes(host));
  const foreign = isForGameday ? [] : foreignIn(source);
  // A blocked host needs no warning if it is only the default of a variable that was replaced.
  const lost = foreignIn(variables.reduce((text, { fallback = '' }) => text.replace(fallback, ''), source));
  const blocked = [...foreign, ...(front?.refused ?? [])];
  const local = front ? [...LOCAL_DOMAINS, ...(front.machine ?? [])] : [];
  // NO_PROXY has no pattern for a port, but it takes a domain for all its names.
  const direct = [...foreign, ...local, ...redirected.filter((key) => !key.startsWith('*:'))];
  return {
    environment: {
      ...values[0],
      ...(isSpread && { GAMEDAY_ADDRESSES: JSON.stringify(values) }),
      ...(direct.length > 0 && { GAMEDAY_DIRECT_HOSTS: direct.join(',') }),
    },
    changes: { isSpread, hosts: front?.hosts, scenarios: own?.scenarios, ...(blocked.length > 0 && { blocked }) },
    warnings: [
      ...(front?.warnings ?? []),
      ...ofShell.map(replacedWarning),
      ...blockedWarning(foreign.filter((host) => lost.includes(host))),
    ],
  };
}

function keptWarning(name: string): string {
  return `${name} in your shell decides where the load goes: unset it so that the script gets the address of the nodes`;
}

function replacedWarning(name: string): string {
  return `${name} from your shell is replaced by the address of the nodes: to keep a value, set it in the manifest's \`environment\``;
}

function blockedWarning(hosts: readonly string[]): string[] {
  if (hosts.length === 0) return [];
  return [
    `the script also names ${listText(hosts)}, where the run has no node, so k6 refuses requests there: ` +
      "to allow a host, set a variable to its URL in the manifest's `environment`",
  ];
}
