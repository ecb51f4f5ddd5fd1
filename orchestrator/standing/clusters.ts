/** Clusters that `up` leaves running, on the documented ports, until `down`: `.gameday/up/<system>/`. */

import { existsSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan, LinkPlan, SystemManifest } from '../../api/system.ts';
import { jsonOrUndefined } from '../../basics/or_undefined.ts';
import { ProcessCluster } from '../backends/index.ts';
import { makeFolder } from '../files/data_directory.ts';
import { replaceFile } from '../files/replace_file.ts';
import type { ReadyOptions } from '../members/options.ts';
import { LOG_LINES, readyTimeoutMs, staysInForeground } from '../members/readiness.ts';
import type { ClusterNode, ClusterOptions } from '../members/types.ts';
import { BRIDGE } from '../model/bridge.ts';
import { GamedayError } from '../model/error.ts';
import { redirectsExporters } from '../model/exporters.ts';
import { membersOf, urlOfPlace } from '../model/groups.ts';
import type { DialledLink } from '../model/links.ts';
import { setWords } from '../model/parameters.ts';
import { shellWord } from '../model/shell_word.ts';
import { standInNames, whyNoStandIns } from '../model/stand_ins.ts';
import { REMAINS_GRACE_MS } from '../model/stop_timeout.ts';
import { Child, type ChildOptions } from '../programs/process/child.ts';
import { causeIn, tailOf } from '../programs/process/log_cause.ts';
import { isRunning, ProcessTree } from '../programs/process/process_tree.ts';
import { type RegisteredProcess, readRegistry } from '../programs/process/registry.ts';
import { type ClusterFolders, openRegistry, registryFile, StandingNodes } from './nodes.ts';
import { assignPorts, refuseTakenPorts } from './ports.ts';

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
  /** The members of the groups that take no load, by position. Their `index` counts within the group. */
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

/** The observers of a cluster, while only some of them have been started. */
export interface Observation {
  readonly observers: readonly StandingObserver[];
  /** Starts the rest. Call it when the nodes are ready, since these would report the nodes' start as an outage. */
  readonly complete: () => Promise<void>;
}

type Spawn = (child: ChildOptions) => Promise<Child>;

export interface StandingLinks {
  /** Base URL of the proxies' interface. */
  readonly api: string;
  readonly plan: readonly LinkPlan[];
}

export interface UpOptions
  extends Omit<ReadyOptions, 'readyTimeoutMs'>,
    Pick<ClusterOptions, 'manifest' | 'home' | 'tools' | 'hostNodes' | 'parameters' | 'programFolders' | 'faultToken'> {
  readonly manifestFile?: string;
  /** The number of processes. */
  readonly count: number;
  /** The first port of node 0. The other ports follow as in the manifest. */
  readonly firstPort?: number;
  /** Starts the proxies between the nodes, with `spawn`. */
  readonly openLinks?: (dialled: readonly DialledLink[], logDirectory: string, spawn: Spawn) => Promise<StandingLinks>;
  /** Starts the observers. It is called before the nodes start. */
  readonly observe?: (nodes: StandingCluster['nodes'], directory: string, spawn: Spawn) => Promise<Observation>;
  /** Formats a Gameday command for messages. Its words depend on the working directory. */
  readonly commandFor?: (command: string, rest?: string) => string;
}

/** A cluster that an earlier command started, and that this process now controls. */
export interface AttachedCluster {
  readonly cluster: ProcessCluster;
  readonly control: StandingNodes;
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

  /** Returns undefined if the system has neither a running cluster nor kept data. */
  read(system: string): StandingCluster | undefined {
    return readCluster(this.baseOf(system), system);
  }

  /** Names of all systems that were up and whose data are kept. */
  names(): string[] {
    const folder = join(this.#base, 'up');
    if (!existsSync(folder)) return [];
    return readdirSync(folder).filter((name) => existsSync(join(folder, name, 'cluster.json')));
  }

  /** Returns why a node has ended, if the end of its log says so. */
  exitCause(system: string, node: number): string | undefined {
    return causeIn(tailOf(join(this.#folder(system), 'logs', `node_${node}.log`), LOG_LINES));
  }

  running(system: string): RegisteredProcess[] {
    return (readRegistry(this.#registryFile(system))?.processes ?? []).filter(isRunning);
  }

  async up(options: UpOptions): Promise<StandingCluster> {
    const { manifest, count, hostNodes } = options;
    const { commandFor = (command, rest = '') => `gameday ${command} ${manifest.name} ${rest}`.trimEnd() } = options;
    if (standInNames(manifest).length > 0) throw new GamedayError('USAGE', whyNoStandIns(standInNames(manifest)));
    const ports = assignPorts(manifest, count, options.firstPort);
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
    await refuseTakenPorts({ manifest, count, ports }, (port) => commandFor('up', `--port ${port}`));
    const folders = this.#folders(manifest.name);
    const { directory, dataDirectory, logDirectory } = folders;
    makeFolder(directory);
    const registry = openRegistry(folders);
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
    const nodes = membersOf(manifest, { count })
      .slice(0, count)
      .map(({ position: index, group }) => {
        const own = ports[index]!;
        return { index, url: urlOfPlace(manifest, { host: '127.0.0.1', ports: own, group: group.name }), ports: own };
      });
    // After a failed start on other ports, Prometheus would take the nodes of that start for dead ones.
    if (this.read(manifest.name) === undefined)
      rmSync(join(this.observersFolder(manifest.name), 'tsdb'), { recursive: true, force: true });
    const observation = await options.observe?.(nodes, this.observersFolder(manifest.name), spawn).catch(giveUp);
    const observers = observation?.observers;
    let links: StandingLinks | undefined;
    const { openLinks, faultToken, home, manifestFile, tools, parameters, programFolders, onMissing } = options;
    const cluster = await ProcessCluster.start({
      manifest,
      count,
      registry,
      ports,
      logDirectory,
      hostNodes,
      otlpEndpoint: collectorUrl(observers),
      redirectsExporters: redirectsExporters(manifest),
      home,
      dataDirectory,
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
    const standing = this.read(manifest.name);
    if (this.running(manifest.name).length === 0 || standing === undefined) return undefined;
    const tokenFile = this.#tokenFile(manifest.name);
    const faultToken = existsSync(tokenFile) ? readFileSync(tokenFile, 'utf8') : undefined;
    const { tools, parameters, programFolders, hostNodes } = standing;
    const control = new StandingNodes({
      ...this.#folders(manifest.name),
      manifest,
      home,
      faultToken,
      tools,
      parameters,
      programFolders,
      hostNodes,
      count: standing.nodes.length,
      ports: [...standing.nodes, ...(standing.backing ?? [])].map(({ ports }) => ports),
      links: standing.links?.plan,
      otlpEndpoint: collectorUrl(standing.observers),
      redirectsExporters: redirectsExporters(manifest),
    });
    return { cluster: control.cluster, control, standing, faultToken };
  }

  /** The folder of the programs of `up --observe`. Their live page looks there for the faults that were injected by hand. */
  observersFolder(system: string): string {
    return join(this.#folder(system), 'observers');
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
      `the stored data belongs to other nodes (${urls}): start those, or delete the data with \`${deletion}\``,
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
      `the stored data was set up with different parameters: pass \`${flags}\`, or delete the data with \`${deletion}\``,
    );
  }

  #tokenFile(system: string): string {
    return join(this.#folder(system), 'fault-token');
  }

  #registryFile(system: string): string {
    return registryFile(this.#folder(system));
  }

  #folders(system: string): ClusterFolders {
    const directory = this.#folder(system);
    return { name: system, directory, dataDirectory: join(directory, 'nodes'), logDirectory: join(directory, 'logs') };
  }

  #folder(system: string): string {
    return join(this.baseOf(system), 'up', system);
  }
}

/** Returns undefined if the file is missing or damaged, as after a full disk, so that running processes can still be ended. */
function readCluster(base: string, system: string): StandingCluster | undefined {
  return jsonOrUndefined<StandingCluster>(join(base, 'up', system, 'cluster.json'));
}

function collectorUrl(observers: readonly StandingObserver[] = []): string | undefined {
  return observers.find(({ name }) => name === 'collector')?.url;
}

function standingNode({ url, place }: ClusterNode): StandingCluster['nodes'][number] {
  return { index: place.index, url, ports: place.ports };
}
