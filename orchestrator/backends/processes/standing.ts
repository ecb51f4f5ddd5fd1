/** Clusters that `up` leaves running, on the documented ports, until `down`: `.gameday/up/<system>/`. */

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan, LinkPlan, PortPlan, SystemManifest } from '../../../api/system.ts';
import { portOwner } from '../../../basics/port_owner.ts';
import { makeFolder } from '../../files/data_directory.ts';
import { replaceFile } from '../../files/replace_file.ts';
import { BRIDGE } from '../../model/bridge.ts';
import { GamedayError } from '../../model/error.ts';
import type { DialledLink } from '../../model/links.ts';
import { setWords } from '../../model/parameters.ts';
import { shellWord } from '../../model/shell_word.ts';
import { REMAINS_GRACE_MS } from '../../model/stop_timeout.ts';
import { AdoptedProcess } from '../../programs/process/adopted.ts';
import { Child, type ChildOptions } from '../../programs/process/child.ts';
import { isRunning } from '../../programs/process/identity.ts';
import { causeIn, tailOf } from '../../programs/process/log_cause.ts';
import { isPortFree } from '../../programs/process/ports.ts';
import { ProcessTree } from '../../programs/process/process_tree.ts';
import { ProcessRegistry, type RegisteredProcess, readRegistry } from '../../programs/process/registry.ts';
import { LOG_LINES, readyTimeoutMs, staysInForeground } from '../../run/cluster/readiness.ts';
import type { ClusterNode, ClusterOptions } from '../../run/cluster/types.ts';
import { ProcessCluster } from './cluster.ts';

/** The content of `cluster.json`: the cluster to which the data on disk belong. */
export interface StandingCluster extends Pick<ClusterPlan, 'parameters' | 'programFolders'> {
  readonly version: 1;
  readonly system: string;
  readonly nodes: readonly {
    readonly index: number;
    readonly url: string;
    readonly ports: Readonly<Record<string, number>>;
  }[];
  /** See `ClusterPlan.hostNodes`. */
  readonly hostNodes?: number;
  /** Servers of the manifest's backing service. */
  readonly backing?: StandingCluster['nodes'];
  /** The proxies between the nodes, if the cluster has any. */
  readonly links?: StandingLinks;
  /** The URL of the bridge, if the manifest has `connect`. */
  readonly bridgeUrl?: string;
  /** The programs that `up --observe` started. */
  readonly observers?: readonly StandingObserver[];
  /** The absolute path of the manifest, for a user's system. */
  readonly manifestFile?: string;
  /** As in `ClusterPlan`. */
  readonly tools?: Readonly<Record<string, string>>;
}

export interface StandingObserver {
  readonly name: string;
  readonly url: string;
  /** A URL that answers 2xx while the observer works. */
  readonly readyUrl: string;
  /** The page to open, if it is not `url`. */
  readonly link?: string;
}

/** The observers, of which some have been started. */
export interface Observation {
  readonly observers: readonly StandingObserver[];
  /** Starts the others, once the nodes are ready: they would take the nodes' start for an outage. */
  readonly complete: () => Promise<void>;
}

type Spawn = (child: ChildOptions) => Promise<Child>;

export interface StandingLinks {
  /** Base URL of the proxies' interface. */
  readonly api: string;
  readonly plan: readonly LinkPlan[];
}

export interface UpOptions extends Pick<ClusterPlan, 'parameters' | 'programFolders'> {
  readonly manifest: SystemManifest;
  /** The home of the system, and the working directory of its nodes. */
  readonly home: string;
  readonly manifestFile?: string;
  readonly tools?: Readonly<Record<string, string>>;
  /** The number of processes. */
  readonly count: number;
  /** See `ClusterPlan.hostNodes`. */
  readonly hostNodes?: number;
  /** The first port of node 0. The other ports follow as in the manifest. */
  readonly firstPort?: number;
  readonly signal: AbortSignal;
  readonly onReady: (ready: number, total: number) => void;
  /** See `ClusterOptions`. */
  readonly onMissing?: ClusterOptions['onMissing'];
  /** Starts the proxies between the nodes, with `spawn`. */
  readonly openLinks?: (dialled: readonly DialledLink[], logDirectory: string, spawn: Spawn) => Promise<StandingLinks>;
  /** Starts the observers. It is called before the nodes start. */
  readonly observe?: (nodes: StandingCluster['nodes'], directory: string, spawn: Spawn) => Promise<Observation>;
  readonly faultToken?: string;
  /** Formats a Gameday command for messages. Its words depend on the working directory. */
  readonly commandFor?: (command: string, rest?: string) => string;
}

/** A cluster that an earlier command started, and that this process now controls. */
export interface AttachedCluster {
  readonly cluster: ProcessCluster;
  readonly standing: StandingCluster;
  readonly faultToken: string | undefined;
}

export class StandingClusters {
  readonly #base: string;
  readonly #earlier: { readonly base: string; readonly manifestFile: string } | undefined;

  /**
   * @param base the `.gameday` directory
   * @param earlier the directory in which an earlier version started clusters of this manifest; they stay there
   */
  constructor(base: string, earlier?: { readonly base: string; readonly manifestFile: string }) {
    this.#base = base;
    this.#earlier = earlier;
  }

  /** The `.gameday` directory that has the system's cluster, or will have it. */
  baseOf(system: string): string {
    const { base, manifestFile } = this.#earlier ?? {};
    if (base === undefined || readCluster(this.#base, system) !== undefined) return this.#base;
    return readCluster(base, system)?.manifestFile === manifestFile ? base : this.#base;
  }

  /** Undefined if the system has neither a running cluster nor kept data. */
  read(system: string): StandingCluster | undefined {
    return readCluster(this.baseOf(system), system);
  }

  /** Names of all systems that were up and whose data are kept. */
  names(): string[] {
    const folder = join(this.#base, 'up');
    if (!existsSync(folder)) return [];
    return readdirSync(folder).filter((name) => existsSync(join(folder, name, 'cluster.json')));
  }

  /** Why a node has ended, as far as the end of its log says it. */
  causeOf(system: string, node: number): string | undefined {
    return causeIn(tailOf(join(this.#folder(system), 'logs', `node_${node}.log`), LOG_LINES));
  }

  running(system: string): RegisteredProcess[] {
    return (readRegistry(this.#registryFile(system))?.processes ?? []).filter(isRunning);
  }

  async up(options: UpOptions): Promise<StandingCluster> {
    const { manifest, count, hostNodes } = options;
    const { commandFor = (command, rest = '') => `gameday ${command} ${manifest.name} ${rest}`.trimEnd() } = options;
    const ports = portsOf(manifest, count, options.firstPort);
    // A bridge whose nodes have all ended is a leftover.
    if (this.running(manifest.name).some(({ name }) => name !== BRIDGE)) {
      throw new GamedayError(
        'CLUSTER_UP',
        `${manifest.name} is already running: \`${commandFor('status')}\` shows it, \`${commandFor('down')}\` stops it`,
      );
    }
    this.#refuseOtherData(manifest, ports, hostNodes, commandFor('down', '--delete-data'));
    this.#refuseOtherParameters(options, commandFor('down', '--delete-data'));
    await this.#endLeftovers(manifest.name);
    await refuseTakenPorts(manifest, count, ports, (port) => commandFor('up', `--port ${port}`));
    const directory = this.#folder(manifest.name);
    makeFolder(directory);
    const registry = new ProcessRegistry({
      file: this.#registryFile(manifest.name),
      runId: `up-${manifest.name}`,
      runDirectory: directory,
      detached: true,
    });
    const children: Child[] = [];
    const spawn = async (options: ChildOptions) => {
      const child = await Child.start(options, registry);
      children.push(child);
      return child;
    };
    const giveUp = async (error: unknown): Promise<never> => {
      await Promise.all(children.map((child) => child.stop(0)));
      throw error;
    };
    const nodes = ports
      .slice(0, count)
      .map((own, index) => ({ index, url: `http://127.0.0.1:${own[manifest.ports[0]!.name]}`, ports: own }));
    // After a failed start on other ports, Prometheus would take the nodes of that start for dead ones.
    if (this.read(manifest.name) === undefined)
      rmSync(join(directory, 'observers', 'tsdb'), { recursive: true, force: true });
    const observation = await options.observe?.(nodes, join(directory, 'observers'), spawn).catch(giveUp);
    const observers = observation?.observers;
    let links: StandingLinks | undefined;
    const { openLinks, faultToken, home, manifestFile, tools, parameters, programFolders, onMissing } = options;
    const logDirectory = join(directory, 'logs');
    const cluster = await ProcessCluster.start({
      manifest,
      count,
      registry,
      ports,
      logDirectory,
      hostNodes,
      otlpEndpoint: collectorOf(observers),
      home,
      dataDirectory: join(directory, 'nodes'),
      readyTimeoutMs: readyTimeoutMs(manifest),
      signal: options.signal,
      onReady: options.onReady,
      onUnexpectedExit: () => undefined,
      onMissing,
      tools,
      parameters,
      programFolders,
      faultToken,
      openLinks:
        openLinks &&
        (async (dialled) => {
          links = await openLinks(dialled, logDirectory, spawn);
          return links.plan;
        }),
    }).catch(giveUp);
    try {
      await staysInForeground(cluster.all);
      await observation?.complete();
    } catch (error) {
      await cluster.stop(0);
      await giveUp(error);
    }
    const standing: StandingCluster = {
      version: 1,
      system: manifest.name,
      nodes,
      hostNodes,
      observers,
      backing: cluster.backing.length === 0 ? undefined : cluster.backing.map(standingNode),
      links,
      bridgeUrl: cluster.bridge?.url,
      manifestFile,
      tools,
      parameters,
      programFolders,
    };
    rmSync(this.#tokenFile(manifest.name), { force: true });
    if (faultToken !== undefined) writeFileSync(this.#tokenFile(manifest.name), faultToken, { mode: 0o600 });
    for (const child of children) child.release();
    replaceFile(join(directory, 'cluster.json'), JSON.stringify(standing, null, 2));
    cluster.release();
    return standing;
  }

  /** Takes over the running cluster; undefined if none runs. Processes started through it outlive this command, like those of `up`. */
  attach(manifest: SystemManifest, home: string): AttachedCluster | undefined {
    const running = this.running(manifest.name);
    const standing = this.read(manifest.name);
    if (running.length === 0 || standing === undefined) return undefined;
    const directory = this.#folder(manifest.name);
    const registry = new ProcessRegistry({
      file: this.#registryFile(manifest.name),
      runId: `up-${manifest.name}`,
      runDirectory: directory,
      detached: true,
      inherited: running,
    });
    const token = existsSync(this.#tokenFile(manifest.name))
      ? { faultToken: readFileSync(this.#tokenFile(manifest.name), 'utf8') }
      : {};
    const cluster = ProcessCluster.of(
      {
        manifest,
        registry,
        home,
        ...token,
        count: standing.nodes.length,
        tools: standing.tools,
        parameters: standing.parameters,
        programFolders: standing.programFolders,
        hostNodes: standing.hostNodes,
        dataDirectory: join(directory, 'nodes'),
        logDirectory: join(directory, 'logs'),
        onUnexpectedExit: () => undefined,
        links: standing.links?.plan,
        otlpEndpoint: collectorOf(standing.observers),
      },
      [...standing.nodes, ...(standing.backing ?? [])].map(({ ports }) => ports),
    );
    for (const node of cluster.all) {
      const process = running.find(({ name }) => name === node.name);
      if (process) node.adopt(new AdoptedProcess(process));
    }
    return { cluster, standing, faultToken: token.faultToken };
  }

  /** Deletes the cluster's folder. The nodes must have ended. */
  deleteData(system: string): void {
    rmSync(this.#folder(system), { recursive: true, force: true });
  }

  /** Ends the processes that have outlived the commands of their nodes: they hold the ports and the data. */
  async #endLeftovers(system: string): Promise<void> {
    const leftovers = readRegistry(this.#registryFile(system))?.processes ?? [];
    if (leftovers.length > 0) await new ProcessTree(leftovers).terminate(REMAINS_GRACE_MS);
  }

  /** Throws if the stored data belong to other nodes. Members know each other by port, so such data cannot be used, and must not be lost. */
  #refuseOtherData(
    manifest: SystemManifest,
    ports: readonly Readonly<Record<string, number>>[],
    hostNodes: number | undefined,
    deletion: string,
  ): void {
    const before = this.read(manifest.name);
    const all = [...(before?.nodes ?? []), ...(before?.backing ?? [])].map((node) => node.ports);
    if (before === undefined) return;
    if (JSON.stringify(all) === JSON.stringify(ports) && before.hostNodes === hostNodes) return;
    const urls = before.nodes.map((node) => node.url).join(', ');
    throw new GamedayError(
      'CLUSTER_OTHER',
      `the stored data belong to other nodes (${urls}): start those, or delete the data with \`${deletion}\``,
    );
  }

  /** Throws if the stored data were set up with other values: set-up steps and files would not see the new ones. */
  #refuseOtherParameters({ manifest, parameters = {} }: UpOptions, deletion: string): void {
    const stored = Object.entries(this.read(manifest.name)?.parameters ?? {});
    const other = stored.filter(([name, value]) => Object.hasOwn(parameters, name) && parameters[name] !== value);
    if (other.length === 0) return;
    const flags = setWords(Object.fromEntries(other)).map(shellWord).join(' ');
    throw new GamedayError(
      'CLUSTER_OTHER',
      `the stored data were set up with other parameters: give \`${flags}\`, or delete the data with \`${deletion}\``,
    );
  }

  #tokenFile(system: string): string {
    return join(this.#folder(system), 'fault-token');
  }

  #registryFile(system: string): string {
    return join(this.#folder(system), 'processes.json');
  }

  #folder(system: string): string {
    return join(this.baseOf(system), 'up', system);
  }
}

/** Undefined if the file is missing or damaged, as after a full disk, so that running processes can still be ended. */
function readCluster(base: string, system: string): StandingCluster | undefined {
  try {
    return JSON.parse(readFileSync(join(base, 'up', system, 'cluster.json'), 'utf8')) as StandingCluster;
  } catch {
    return undefined;
  }
}

function collectorOf(observers: readonly StandingObserver[] = []): string | undefined {
  return observers.find(({ name }) => name === 'collector')?.url;
}

function standingNode({ url, place }: ClusterNode): StandingCluster['nodes'][number] {
  return { index: place.index, url, ports: place.ports };
}

/** Ports by name, of the nodes and then of the backing servers: the documented ones, or all moved so that node 0's first port is `firstPort`. */
export function portsOf(manifest: SystemManifest, count: number, firstPort?: number): Record<string, number>[] {
  const offset = firstPort === undefined ? 0 : firstPort - manifest.ports[0]!.first;
  const named = (plans: readonly PortPlan[], times: number) =>
    Array.from({ length: times }, (_, place) =>
      Object.fromEntries(plans.map(({ name, first }) => [name, first + offset + place])),
    );
  const { backing } = manifest;
  const ports = [...named(manifest.ports, count), ...named(backing?.ports ?? [], backing?.count.default ?? 0)];
  const outside = ports.flatMap((own) => Object.values(own)).find((port) => port < 1 || port > 65_535);
  if (outside !== undefined)
    throw new GamedayError('USAGE', `--port ${firstPort}: a node would get port ${outside}, but ports are 1 to 65535`);
  return ports;
}

async function refuseTakenPorts(
  manifest: SystemManifest,
  count: number,
  ports: readonly Readonly<Record<string, number>>[],
  commandWith: (port: string) => string,
): Promise<void> {
  const nameOf = (place: number) => (place < count ? `node ${place}` : `${manifest.backing?.name} ${place - count}`);
  const taken = await takenPorts(ports, nameOf);
  if (taken.length === 0) return;
  const free = await firstFreePort(manifest, count, ports[0]![manifest.ports[0]!.name]!);
  const remedy = `stop that process, or choose other ports: \`${commandWith(String(free ?? '<port>'))}\``;
  throw new GamedayError('PORT_IN_USE', `${taken.join('\n')}\n${remedy}`);
}

/** A sentence for each port that is in use, naming its process. `ports` is by node and name; undefined entries are skipped. */
export async function takenPorts(
  ports: readonly (Readonly<Record<string, number>> | undefined)[],
  nameOf = (place: number) => `node ${place}`,
): Promise<string[]> {
  const taken: string[] = [];
  for (const [place, own] of ports.entries()) {
    for (const [name, port] of Object.entries(own ?? {})) {
      if (await isPortFree(port)) continue;
      const holder = portOwner(port);
      const who = holder
        ? `held by process ${holder.pid} (${holder.command.slice(0, 120)})`
        : 'held by a process that cannot be seen from here';
      taken.push(`port ${port} (${name} of ${nameOf(place)}) is ${who}`);
    }
  }
  return taken;
}

/** Finds a first port at which all of the cluster's ports are free, in steps that keep the documented digits: 18080, 28080 … */
export async function firstFreePort(
  manifest: SystemManifest,
  count: number,
  from: number,
): Promise<number | undefined> {
  for (let first = from + 10_000; first < 60_000; first += 10_000) {
    const ports = portsOf(manifest, count, first).flatMap((own) => Object.values(own));
    if ((await Promise.all(ports.map(isPortFree))).every(Boolean)) return first;
  }
  return undefined;
}
