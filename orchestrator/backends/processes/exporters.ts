/** Redirects the exporters of a user's command to the run, wherever the shell, the manifest or a `.env` points them. */

import { resolve } from 'node:path';
import { parseEnv } from 'node:util';
import type { ClusterPlan, NodeCommand } from '../../../api/system.ts';
import { orUndefined } from '../../../basics/or_undefined.ts';
import { isEnvironmentFile } from '../../../basics/secrets/secret_files.ts';
import { readText } from '../../files/read_text.ts';
import {
  intervalAtHomeMs,
  type RedirectOptions,
  redirectVariables,
  type Variables,
} from '../../inputs/telemetry/variables.ts';
import type { ClusterOptions } from '../../members/types.ts';
import { type HostPort, isLoopbackName } from '../../model/routes.ts';
import { type RedirectedCommand, redirectCollectorCommand } from '../collector_command.ts';

export type ExporterOptions = Pick<
  ClusterOptions,
  'home' | 'redirectsExporters' | 'otlpEndpoint' | 'onShortened' | 'onRedirected'
> & {
  readonly plan: ClusterPlan;
};

export interface Sender {
  /** What messages call the members of its group. */
  readonly name: string;
  /** Set if the group has several members. They share this machine's name, so their series could not be told apart. */
  readonly instance: string | undefined;
}

/** A standing cluster has no receiver. This name never resolves, which stops a program that ignores `SILENT`. */
const NOWHERE = 'http://nowhere.invalid';
const SILENT = { OTEL_METRICS_EXPORTER: 'none', OTEL_TRACES_EXPORTER: 'none', OTEL_LOGS_EXPORTER: 'none' };
/** Matches the value of a flag or of an assignment in a command line whose words are joined by NUL. */
const SETTING = /(?<=(?:^|[\s\0])([\w.-]*(?:otel|otlp|remote.?write)[\w.-]*)[=\s\0]["']?)[^-\s\0"'][^\s\0"']*/gi;

export function redirectCommand(command: NodeCommand, sender: Sender, options: ExporterOptions): NodeCommand {
  const { otlpEndpoint, plan, home } = options;
  if (!options.redirectsExporters) return command;
  const receiverUrl = otlpEndpoint ?? NOWHERE;
  const stays = (address: HostPort) => isOfCluster(address, plan);
  const ofFiles = fromFiles(command, home);
  const environment = { ...ofFiles, ...process.env, ...command.environment };
  const read = (path: string) => orUndefined(() => readText(resolve(home, path)));
  const collector = redirectCollectorCommand(
    command.arguments,
    { environment, read },
    {
      receiverUrl,
      destinationOf: (address) => (stays(address) ? 'member' : 'outside'),
      isScraped: (port) => stays({ host: 'localhost', port }),
    },
  );
  const redirected = collector ?? redirectProgram(command, environment, { receiverUrl, stays });
  options.onRedirected?.(sender.name, {
    ...redirected,
    environment: collector === undefined ? environment : undefined,
  });
  // A program that loads a file would set such a variable again, unless it is empty.
  const unset = (redirected.unset ?? []).map((name) => [name, name in ofFiles ? '' : undefined]);
  if (collector === undefined) options.onShortened?.(intervalAtHomeMs(environment));
  return {
    ...command,
    arguments: redirected.words(command.arguments),
    environment: {
      ...command.environment,
      ...redirected.variables,
      ...Object.fromEntries(unset),
      ...(collector === undefined && instanceVariable(environment, sender)),
      ...(otlpEndpoint === undefined && SILENT),
    },
  };
}

function redirectProgram(command: NodeCommand, environment: Variables, options: RedirectOptions): RedirectedCommand {
  const words = command.arguments;
  const inWords = Object.fromEntries([...words.join('\0').matchAll(SETTING)].map(([value, name]) => [name!, value]));
  const [redirected, ofWords] = [redirectVariables(environment, options), redirectVariables(inWords, options)];
  const newValue = (value: string, name: string) => ofWords.variables[name] ?? value;
  return {
    variables: redirected.variables,
    unset: redirected.unset,
    words: (old) => old.join('\0').replaceAll(SETTING, newValue).split('\0', old.length),
    notes: [...new Set([...redirected.notes, ...ofWords.notes])],
    warnings: [...redirected.warnings, ...ofWords.warnings],
  };
}

/** An exporter may send to a member, such as the team's collector. */
function isOfCluster(
  { host, port }: HostPort,
  { nodes, backing = [], outside = [], links = [] }: ClusterPlan,
): boolean {
  const places = [...nodes, ...backing, ...outside, ...links.map(({ host, port }) => ({ host, ports: { port } }))];
  return places.some(
    (place) => Object.values(place.ports).includes(port!) && (place.host === host || isLoopbackName(host)),
  );
}

/** Returns the variables of the files that the program may load itself. Loaders leave alone what is set already. */
function fromFiles({ arguments: words, environment }: NodeCommand, home: string): Variables {
  const mode = environment.NODE_ENV ?? process.env.NODE_ENV ?? 'development';
  const named = words.flatMap((word) => word.split(/[\s=;"']+/)).filter(isEnvironmentFile);
  const files = ['.env', `.env.${mode}`, '.env.local', `.env.${mode}.local`, ...named].map((file) =>
    resolve(home, file),
  );
  return Object.assign({}, ...files.map((file) => orUndefined(() => parseEnv(readText(file)))));
}

function instanceVariable(
  { OTEL_RESOURCE_ATTRIBUTES: given }: Variables,
  { instance }: Sender,
): Record<string, string> {
  if (instance === undefined || given?.includes('service.instance.id=')) return {};
  return { OTEL_RESOURCE_ATTRIBUTES: [given, `service.instance.id=${instance}`].filter(Boolean).join(',') };
}
