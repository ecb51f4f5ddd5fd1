/**
 * The three nodes of `bombarder cluster start`: processes on this machine that go on when the command ends, with their data in one
 * directory. The process that has locked a node's data directory is that node, also when a person started it.
 */

import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as delay } from 'node:timers/promises';
import type { SystemManifest } from '../../../api/system.ts';
import { ProcessCluster } from '../../../orchestrator/backends/processes/cluster.ts';
import type { ProcessNode } from '../../../orchestrator/backends/processes/node.ts';
import { firstFreePort, portsOf, takenPorts } from '../../../orchestrator/backends/processes/standing.ts';
import { makeFolder } from '../../../orchestrator/files/data_directory.ts';
import { GamedayError } from '../../../orchestrator/model/error.ts';
import { AdoptedProcess } from '../../../orchestrator/programs/process/adopted.ts';
import { signalGroup } from '../../../orchestrator/programs/process/child.ts';
import { isRunning, type ProcessIdentity } from '../../../orchestrator/programs/process/identity.ts';
import { endLeftovers } from '../../../orchestrator/programs/process/leftovers.ts';
import { ProcessRegistry, readRegistry } from '../../../orchestrator/programs/process/registry.ts';
import { waitUntilReady } from '../../../orchestrator/run/cluster/readiness.ts';
import { dataHolder } from './data_holder.ts';
import { NODES } from './flags.ts';

export interface LocalClusterOptions {
  readonly manifest: SystemManifest;
  /** The project's root, where manifests' commands are relative to. */
  readonly root: string;
  /** Absolute; holds `node_0` … , `ca`, `logs` and `cluster.json`. */
  readonly dataDirectory: string;
  /** `.gameday`: the processes are registered there, so that `gameday down --all` finds them. */
  readonly stateDirectory: string;
}

/** `cluster.json`: where the nodes of this data directory listen. */
interface ClusterFile {
  readonly version: 1;
  readonly firstPort: number;
}

export interface StartedNodes {
  readonly started: readonly number[];
  /** Why the other nodes could not be started. */
  readonly failures: readonly string[];
}

const READY_TIMEOUT_MS = 30_000;
const GRACE_MS = 5000;
const POLL_MS = 25;

export class LocalCluster {
  readonly nodes: readonly ProcessNode[];
  readonly dataDirectory: string;
  readonly #options: LocalClusterOptions;
  readonly #firstPort: number;

  private constructor(options: LocalClusterOptions, firstPort: number) {
    this.#options = options;
    this.#firstPort = firstPort;
    this.dataDirectory = options.dataDirectory;
    const { manifest, root: home, dataDirectory } = options;
    const registry = new ProcessRegistry({
      file: this.#registryFile,
      runId: this.#runId,
      runDirectory: this.#runDirectory,
      detached: true,
      inherited: (readRegistry(this.#registryFile)?.processes ?? []).filter(isRunning),
    });
    const logDirectory = join(dataDirectory, 'logs');
    const nodes = {
      manifest,
      home,
      registry,
      count: NODES,
      dataDirectory,
      logDirectory,
      onUnexpectedExit: () => {},
    };
    this.nodes = ProcessCluster.of(nodes, portsOf(manifest, NODES, firstPort)).nodes;
  }

  /** The cluster of the data directory. Without data, it uses the documented ports. */
  static at(options: LocalClusterOptions): LocalCluster {
    return new LocalCluster(options, keptPort(options.dataDirectory) ?? options.manifest.ports[0]!.first);
  }

  /** For `cluster start`: refuses ports other than those that the data belong to. */
  static onPort(options: LocalClusterOptions, firstPort: number | undefined): LocalCluster {
    const kept = keptPort(options.dataDirectory);
    if (firstPort === undefined || kept === undefined || kept === firstPort)
      return new LocalCluster(options, firstPort ?? kept ?? options.manifest.ports[0]!.first);
    throw new GamedayError(
      'CLUSTER_OTHER',
      `the data in ${options.dataDirectory} belong to nodes on ports ${kept} to ${kept + NODES - 1}: start them with --port ${kept}, ` +
        'or set STRESS_TEST_DATA to another directory',
    );
  }

  /** Undefined when the node does not run. */
  process(node: ProcessNode): ProcessIdentity | undefined {
    const holder = dataHolder(node.place.dataDirectory);
    if (holder !== undefined) return holder;
    // The node may not have taken its lock yet, or its directory was removed while it ran.
    const entry = readRegistry(this.#registryFile)?.processes.find(({ name }) => name === node.name);
    return entry !== undefined && isRunning(entry) ? entry : undefined;
  }

  /**
   * Starts the nodes that do not run. Resolves when all are ready, except those that have ended.
   * @param replaced the number of a node whose data are moved aside, and in whose place an empty one joins
   */
  async start(
    signal: AbortSignal,
    onReady: (ready: number, total: number) => void,
    replaced?: number,
  ): Promise<StartedNodes> {
    const missing = this.nodes.filter((node) => this.process(node) === undefined);
    if (replaced !== undefined && !missing.some(({ index }) => index === replaced))
      throw new GamedayError('NODE_RUNS', `node ${replaced} is running, so it cannot be replaced`);
    await this.#refuseTakenPorts(missing);
    makeFolder(join(this.dataDirectory, 'logs'), 'make it writable, or set STRESS_TEST_DATA to another directory');
    const file: ClusterFile = { version: 1, firstPort: this.#firstPort };
    writeFileSync(clusterFile(this.dataDirectory), `${JSON.stringify(file)}\n`);
    makeFolder(this.#runDirectory);
    for (const node of this.nodes) {
      const process = this.process(node);
      if (process !== undefined) node.adopt(new AdoptedProcess(process));
    }
    await Promise.all(missing.map((node) => (node.index === replaced ? node.rejoin() : node.start())));
    const failures: string[] = [];
    const onMissing = (node: number, reason: string) => failures.push(`${reason}${replacementOf(node)}`);
    try {
      await waitUntilReady(this.nodes, { signal, readyTimeoutMs: READY_TIMEOUT_MS, onReady, onMissing });
    } catch (error) {
      await Promise.all(missing.filter(({ state }) => state !== 'stopped').map((node) => node.terminate(GRACE_MS)));
      throw error;
    }
    for (const node of missing) node.release();
    return { started: missing.filter(({ state }) => state !== 'stopped').map(({ index }) => index), failures };
  }

  /** Starts one node that does not run; resolves when it is ready. */
  async startNode(node: ProcessNode): Promise<void> {
    makeFolder(this.#runDirectory);
    await node.start();
    node.release();
    const { signal } = new AbortController();
    await waitUntilReady([node], { signal, readyTimeoutMs: READY_TIMEOUT_MS, onReady: () => {} });
  }

  /** Sends SIGKILL, and resolves when the process is gone. @returns false when the node was not running */
  async kill(node: ProcessNode): Promise<boolean> {
    const process = this.process(node);
    if (process === undefined) return false;
    signalGroup(process.pid, 'SIGKILL');
    const deadline = performance.now() + GRACE_MS;
    while (isRunning(process) || node.state !== 'stopped') {
      if (performance.now() > deadline)
        throw new GamedayError('NODE_STUCK', `${node.name} (process ${process.pid}) is still there after SIGKILL`);
      await delay(POLL_MS);
    }
    return true;
  }

  /** Stops all nodes gracefully, paused ones too. @returns the nodes that were running */
  async stop(): Promise<readonly { readonly index: number; readonly pid: number }[]> {
    const running = [
      ...this.nodes.map((node) => ({ index: node.index, identity: this.process(node) })),
      ...this.#joinedByHand(),
    ].flatMap(({ index, identity }) => (identity === undefined ? [] : [{ index, identity }]));
    const processes = running.map((node) => ({ ...node.identity, name: nameOf(node), runId: this.#runId }));
    const left = await endLeftovers(processes, GRACE_MS);
    if (left.length > 0) {
      const who = left.map(({ name, pid }) => `${name} (process ${pid})`).join(', ');
      throw new GamedayError('NODE_STUCK', `could not stop ${who}`);
    }
    return running.map(({ index, identity }) => ({ index, pid: identity.pid }));
  }

  /** The nodes that a user started under a new id. Each has its own directory next to those of the first three. */
  #joinedByHand() {
    const names = existsSync(this.dataDirectory) ? readdirSync(this.dataDirectory) : [];
    return names
      .filter((name) => /^node_\d+$/.test(name))
      .map((name) => ({ index: Number(name.slice(5)), identity: dataHolder(join(this.dataDirectory, name)) }))
      .filter(({ index }) => index >= NODES);
  }

  async #refuseTakenPorts(missing: readonly ProcessNode[]): Promise<void> {
    const taken = await takenPorts(this.nodes.map((node) => (missing.includes(node) ? node.place.ports : undefined)));
    if (taken.length === 0) return;
    const free = await firstFreePort(this.#options.manifest, NODES, this.#firstPort);
    throw new GamedayError(
      'PORT_IN_USE',
      `${taken.join('\n')}\nstop that process, or use other ports: \`bombarder cluster start --port ${free ?? '<port>'}\``,
    );
  }

  /** The name includes a hash of the data directory, since another cluster may use the same ports. */
  get #name(): string {
    const data = createHash('sha256').update(this.dataDirectory).digest('hex').slice(0, 8);
    return `stress-${this.#firstPort}-${data}`;
  }

  get #runId(): string {
    return `up-${this.#name}`;
  }

  get #runDirectory(): string {
    return join(this.#options.stateDirectory, 'up', this.#name);
  }

  get #registryFile(): string {
    return join(this.#runDirectory, 'processes.json');
  }
}

function nameOf({ index }: { readonly index: number }): string {
  return `node ${index}`;
}

function replacementOf(index: number): string {
  return `\nif its data are damaged, replace it with \`bombarder cluster start --replace ${index}\``;
}

function clusterFile(dataDirectory: string): string {
  return join(dataDirectory, 'cluster.json');
}

function keptPort(dataDirectory: string): number | undefined {
  const file = clusterFile(dataDirectory);
  if (!existsSync(file)) return undefined;
  try {
    const { version, firstPort } = JSON.parse(readFileSync(file, 'utf8')) as ClusterFile;
    if (version === 1 && Number.isInteger(firstPort)) return firstPort;
  } catch {}
  throw new GamedayError('CLUSTER_FILE', `${file} is damaged: delete it and start the cluster again`);
}
