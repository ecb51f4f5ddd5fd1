/** Redirects a script into the run's copy of a project. The script keeps its URLs, and k6's option `hosts` changes where it connects. */

import type { RunContext } from '../../context/run_context.ts';
import type { ReplicaPort } from '../../inputs/compose/hosts.ts';
import { type Layout, replicaPorts } from '../../inputs/compose/layout.ts';
import { testedOf } from '../../inputs/compose/tested.ts';
import { scriptFile } from '../../inputs/scenario/script_file.ts';
import type { Front } from '../../members/front.ts';
import { hostPortOf, isLocalName, isLoopbackName, type RoutesRecord } from '../../model/routes.ts';
import { variablesIn } from '../../programs/k6/address_variables.ts';
import { codeOf, importsModule } from '../../programs/k6/imports.ts';
import { localAliases } from '../../programs/k6/machine_addresses.ts';
import { fixedPort, namedAddresses, variableAddress } from '../../programs/k6/named_hosts.ts';
import { inspect } from '../../programs/k6/own_load.ts';
import { publishedPort } from './addresses.ts';
import { type Call, hostMap, keyOf } from './host_map.ts';
import type { Publication } from './own_copy.ts';
import {
  callOf,
  entryOrigin,
  isEntry,
  type MainAddress,
  mainAddress,
  type Script,
  type Values,
  valuesAt,
} from './script_address.ts';

const OWN_PROTOCOLS = /^k6\/(http|ws|net\/grpc|(experimental\/)?websockets)$/;

/** Reads the script of the run. Throws LOAD_FAILED. */
export async function readScript(layout: Layout, { options, tools }: RunContext): Promise<Script> {
  const { home, manifest, scenario } = options.loaded;
  const file = scriptFile(home, scenario.load);
  const { environment = {}, allow } = manifest;
  const aliases = Object.fromEntries(localAliases().map((name) => [name, '127.0.0.1']));
  const code = codeOf(file);
  const script = { code, environment, shell: process.env, ownHosts: {}, aliases, allow };
  // A script may also take its options from a file.
  const maySetHosts = code.lines.flat().includes('hosts') || code.calls.some(({ name }) => name === 'open');
  if (!maySetHosts || code.names.includes('GAMEDAY_LOAD')) return script;
  // The script may throw if a variable without a default is empty.
  const main = mainAddress(layout, script);
  const empty = Object.entries(valuesAt(main, entryOrigin(layout, script, 80))).filter(([name]) => !main.values[name]);
  const given = { ...environment, ...Object.fromEntries(empty) };
  const { hosts = {} } = await inspect({
    binary: tools.get('k6')!.path,
    script: file,
    environment: given,
    workingDirectory: home,
  });
  return { ...script, ownHosts: hosts, aliases: { ...aliases, ...hosts } };
}

/** Returns the addresses in the project that the script names, in its text or through its variables. */
export function callsOf(layout: Layout, script: Script): Call[] {
  const { code, shell, environment } = script;
  const named = [...namedAddresses(code, { ...shell, ...environment }), ...namedAddresses(code, {})];
  const { kept } = mainAddress(layout, script);
  return [...named.flatMap((address) => callOf(layout, script, address) ?? []), ...(kept ? [kept] : [])];
}

/** @returns what k6 needs, and what the verdict needs to count the requests */
export function planFront(
  layout: Layout,
  script: Script,
  publications: readonly Publication[],
): { readonly front: Front; readonly routes: RoutesRecord } {
  const portOf = (place: ReplicaPort) => publishedPort(publications, place)!;
  const main = mainAddress(layout, script);
  const calls = callsOf(layout, script);
  // k6 cannot tell these hosts apart, so their variables keep the names and get the ports of the copy.
  const unmapped = calls.filter((call) => !isLoopbackName(call.host) && keyOf(call, calls) === undefined);
  const moved = movedVariables(layout, script, unmapped, portOf);
  const values = mainValues(layout, script, main, calls, portOf).map((each) => ({ ...moved, ...each }));
  // The names under an allowed `*.example.com` cannot have entries of their own.
  const ofWildcards = script.allow?.some((entry) => entry.startsWith('*')) ? [80, 443] : [];
  const sharedPorts = [...unmapped.map(({ port }) => port), ...ofWildcards];
  const map = hostMap(layout, { places: publications, calls, ownHosts: script.ownHosts, sharedPorts });
  for (const place of publications) map.set(`*:${place.published}`, place);
  const named = [...new Set(calls.map(({ host }) => host))];
  const others = namedAddresses(script.code, { ...script.shell, ...script.environment })
    .flatMap((address) => hostPortOf(address) ?? [])
    .filter(({ host }) => !named.includes(host) && !isLocalName(host) && !Object.hasOwn(script.aliases, host));
  const hosts = Object.fromEntries([...map].map(([key, place]) => [key, `127.0.0.1:${portOf(place)}`]));
  const all = [...map].map(([address, place]) => ({ address, service: place.service, ...nodeOf(layout, place) }));
  const unreached = unmapped.filter(
    ({ host }) => !Object.values(values[0]!).some((value) => hostPortOf(value)?.host === host),
  );
  const warnings = [...warningsOf(layout, script, main), ...new Set(unreached.map(unreachedWarning))];
  return {
    front: { values, hosts, named, others, warnings },
    routes: { all, ...testedOf(layout) },
  };
}

/** Returns the values of the script's address: one set, or one for each replica of the entry if the users are spread. */
function mainValues(
  layout: Layout,
  script: Script,
  main: MainAddress,
  calls: readonly Call[],
  portOf: (place: ReplicaPort) => number,
): Values[] {
  const { code } = script;
  const { kept, variables } = main;
  if (variables.length === 0) return [{}];
  const place = kept?.place ?? { ...layout.entry, replica: 0 };
  const value = main.values[variables[0]!.name]!;
  const scheme = /^(https|wss):/.test(variableAddress(code, variables[0]!.name, main.values) ?? '') ? 'https' : 'http';
  const origin = new URL(kept ? `${scheme}://${kept.host}:${kept.port}` : entryOrigin(layout, script, portOf(place)));
  const path = isEntry(layout, place) ? layout.entry.path : '';
  const atPort = (each: ReplicaPort, host = origin.hostname) =>
    valuesAt(main, `${origin.protocol}//${host}:${portOf(each)}${path}`);
  const replicas = isEntry(layout, place) ? replicaPorts(layout.project, place) : [place];
  // An extension need not follow `hosts`.
  if (importsModule(code, /^k6\/x\//) && !importsModule(code, OWN_PROTOCOLS))
    return replicas.map((each) => atPort(each, '127.0.0.1'));
  if (kept && !isLoopbackName(kept.host) && keyOf(kept, calls) === undefined)
    return replicas.map((each) => atPort(each));
  const first = kept && value.replace(/\/+$/, '').endsWith(path) ? main.values : valuesAt(main, origin.origin + path);
  // `hosts` is the same for all virtual users, so the other replicas differ by their ports.
  const choosesReplicas = calls.some((call) => call.place.service === place.service && call.place.replica > 0);
  const hasFixedPort = variables[0]!.form === 'address' && !value.includes(':') && fixedPort(code) !== undefined;
  return [first, ...(choosesReplicas || hasFixedPort ? [] : replicas.slice(1).map((each) => atPort(each)))];
}

function movedVariables(
  layout: Layout,
  script: Script,
  unmapped: readonly Call[],
  portOf: (place: ReplicaPort) => number,
): Values {
  const pairs = [...variablesIn(script.code)].flatMap(([name, fallback = '']) => {
    const value = script.environment[name] || script.shell[name] || fallback;
    const call = callOf(layout, script, value);
    if (call === undefined || !layout.started.includes(call.place.service)) return [];
    const isUnmapped = unmapped.some(({ host, port }) => host === call.host && port === call.port);
    return isUnmapped
      ? [[name, value.replace(new RegExp(`${call.host}(:\\d+)?`, 'i'), `${call.host}:${portOf(call.place)}`)]]
      : [];
  });
  return Object.fromEntries(pairs);
}

function warningsOf(layout: Layout, script: Script, { variables, values, kept }: MainAddress): string[] {
  const name = variables[0]?.name ?? '';
  const address = kept ? undefined : variableAddress(script.code, name, values);
  const service = callOf(layout, script, address ?? '')?.place.service;
  if (service === undefined) return [];
  const next = layout.started.includes(service)
    ? `set that field to ${service} to keep the address`
    : `a run does not start ${service}`;
  return [
    `${name} points to ${service} (${address}), but the run sets it to ${layout.entry.service}, the manifest's \`compose.entry\`: ${next}`,
  ];
}

function unreachedWarning({ host, port }: Call): string {
  return `k6 cannot redirect ${host}:${port}, because the name has an underscore: read this address from an environment variable in the script`;
}

function nodeOf({ nodes }: Layout, { service, replica }: ReplicaPort): { node?: number } {
  if (nodes.filter((node) => node.service === service).length < 2) return {};
  return { node: nodes.findIndex((node) => node.service === service && node.replica === replica) };
}
