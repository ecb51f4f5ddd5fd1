/** `up`: starts a standing cluster. */

import type { SystemManifest } from '../../../api/system.ts';
import { isSwitchedOff } from '../../../tools/locate.ts';
import type { Tools } from '../../context/options.ts';
import { newFaultToken } from '../../faults/run_faults.ts';
import { systemTools, toolPaths } from '../../inputs/manifest/systems.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { membersOf } from '../../model/groups.ts';
import { hostingMistake, processesOf } from '../../model/hosting.ts';
import { hasLinks } from '../../model/links.ts';
import { parameterValues } from '../../model/parameters.ts';
import { describeObserver, linkOpener, startObservers, TRACING_TOOLS, type UpOptions } from '../../standing/index.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, commandFor, note, print, programName } from '../cli/context.ts';
import type { SetFlags } from '../cli/flags.ts';
import { obtainOptionalTools, obtainProgramFolders, obtainTools } from '../cli/obtain_tools.ts';
import { manifestHere, oneSystem } from '../cli/system_choice.ts';
import { readyText } from '../cli/terminal.ts';
import { notRunningError, replacementHint } from './running.ts';

export interface UpFlags extends SetFlags {
  readonly nodes?: number;
  readonly hostNodes?: number;
  readonly port?: number;
  readonly links: boolean;
  readonly faults: boolean;
  readonly observe?: boolean;
  /** The index of the node to replace. */
  readonly replace?: number;
  readonly system?: string;
}

export async function upCommand(command: Context, word: string | undefined, flags: UpFlags): Promise<ExitCode> {
  const { context, name: system } = await oneSystem(command, systemWord(command, word, flags.system));
  const manifest = await context.systems.manifest(system);
  if (manifest.start === undefined)
    throw new GamedayError(
      'USAGE',
      `the manifest of ${system} has no \`start\`: its nodes can only be started elsewhere`,
    );
  if (flags.replace !== undefined) return replaceNode(context, manifest, flags.replace);
  const nodes = flags.nodes ?? manifest.nodes.default;
  const { min, max } = manifest.nodes;
  if (nodes < min || nodes > max)
    throw new GamedayError('USAGE', `--nodes ${nodes}: ${system} can have ${min} to ${max} nodes`);
  const hostNodes = flags.hostNodes ?? manifest.hosting?.default;
  const size = { nodes, hostNodes };
  const mistake = hostingMistake(size, manifest);
  if (mistake !== undefined) throw new GamedayError('USAGE', `--host-nodes ${hostNodes}: ${mistake}`);
  const parameters = parameterValues(manifest, flags.set);
  const prepared = await prepareForFaults(context, manifest, flags);
  const { home, manifestFile } = context.systems;
  context.directories.data.make();
  const tools = await obtainTools(context, systemTools(manifest));
  const programFolders = await obtainProgramFolders(context, manifest, parameters);
  const observerTools = flags.observe ? await obtainObserverTools(context) : undefined;
  const watching = { root: context.root, home, manifest, signal: context.signals.signal };
  const missing: string[] = [];
  const standing = await standingClusters(context).up({
    home,
    manifest,
    signal: context.signals.signal,
    count: processesOf(size),
    hostNodes,
    manifestFile,
    tools: toolPaths(manifest, tools),
    parameters,
    programFolders,
    observe: observerTools
      ? (nodes, directory, spawn) =>
          startObservers({
            ...watching,
            note: (text) => note(context, text),
            tools: observerTools,
            nodes,
            directory,
            spawn,
          })
      : undefined,
    firstPort: flags.port,
    ...prepared,
    onReady: (ready, total) => note(context, readyText(ready, total)),
    onMissing: (node, reason) => missing.push(reason, ...replacementHint(context, manifest, node)),
    commandFor: (name, rest) => commandFor(context, name, system, rest),
  });
  for (const { index, url } of standing.nodes) print(context, `node ${index}  ${url}`);
  const servers = membersOf(manifest, { count: standing.nodes.length }).slice(standing.nodes.length);
  for (const [place, { url }] of (standing.backing ?? []).entries()) print(context, `${servers[place]!.name}  ${url}`);
  if (standing.bridgeUrl !== undefined) print(context, `bridge  ${standing.bridgeUrl}`);
  for (const observer of standing.observers ?? [])
    print(context, `${observer.name.padEnd(12)}  ${await describeObserver(observer)}`);
  note(context, `stop the cluster with \`${commandFor(context, 'down', system)}\``);
  if (missing.length === 0) return EXIT.pass;
  for (const line of missing) note(context, line);
  return EXIT.couldNotRun;
}

/** Replaces a stopped node with an empty one. The cluster must be running, since its members admit the new node. */
async function replaceNode(context: Context, manifest: SystemManifest, index: number): Promise<ExitCode> {
  const { name } = manifest;
  const attached = standingClusters(context).attach(manifest, context.systems.home);
  if (attached === undefined) throw notRunningError(context, name);
  const node = attached.cluster.nodes[index];
  if (node === undefined) throw new GamedayError('USAGE', `--replace ${index}: ${name} has no node ${index}`);
  if (node.state !== 'stopped') throw new GamedayError('USAGE', `--replace ${index}: node ${index} is running`);
  await attached.control.startNode(index, { signal: context.signals.signal, isReplaced: true });
  print(context, `node ${index} is replaced; the damaged data is next to ${node.place.dataDirectory}`);
  return EXIT.pass;
}

/** Returns the system named by the argument, by `--system`, or by the manifest in the working directory. */
function systemWord(context: Context, argument: string | undefined, flag: string | undefined): string {
  const word = argument ?? flag ?? manifestHere(context);
  if (word === undefined || (argument !== undefined && flag !== undefined))
    throw new GamedayError(
      'USAGE',
      `name one system, such as \`${programName(context)} up kv\` or \`${programName(context)} up --system ./my-system/system.ts\``,
    );
  return word;
}

/** Prepares what the flags `--links`, `--faults` and `--observe` of `up` need. */
async function prepareForFaults(
  context: Context,
  manifest: SystemManifest,
  flags: { readonly links: boolean; readonly faults: boolean },
): Promise<Pick<UpOptions, 'openLinks' | 'faultToken'>> {
  const { name, nodeFaults } = manifest;
  if (flags.links && !hasLinks(manifest))
    throw new GamedayError(
      'USAGE',
      `--links: ${name} does not support proxies between its nodes (its manifest has no \`links\`)`,
    );
  if (flags.faults && nodeFaults === undefined)
    throw new GamedayError(
      'USAGE',
      `--faults: the nodes of ${name} have no fault endpoints (its manifest has no \`nodeFaults\`)`,
    );
  const toxiproxy = (await obtainTools(context, flags.links ? ['toxiproxy-server'] : [])).get('toxiproxy-server');
  return {
    openLinks: toxiproxy && linkOpener(toxiproxy.path),
    faultToken: flags.faults ? newFaultToken() : undefined,
  };
}

/** Obtains Prometheus, and those of the other tools that are available. The collector and Jaeger come together or not at all. */
async function obtainObserverTools(context: Context): Promise<Tools> {
  const needed = await obtainTools(context, ['prometheus']);
  const isTraced = !TRACING_TOOLS.some((name) => isSwitchedOff(name, { environment: process.env }));
  const others = await obtainOptionalTools(context, ['alertmanager', ...(isTraced ? TRACING_TOOLS : []), 'grafana']);
  const tools = new Map([...needed, ...others]);
  if (!TRACING_TOOLS.every((name) => tools.has(name))) for (const name of TRACING_TOOLS) tools.delete(name);
  return tools;
}
