/** Controls the nodes of a standing cluster, whose processes outlive the command that started them. */

import { existsSync, readdirSync } from 'node:fs';
import { join } from 'node:path';
import { ProcessCluster, type ProcessNode } from '../backends/index.ts';
import { makeFolder } from '../files/data_directory.ts';
import { readyTimeoutMs, waitUntilReady } from '../members/readiness.ts';
import type { ReadyOptions } from '../members/types.ts';
import { GamedayError } from '../model/error.ts';
import { AdoptedProcess } from '../programs/process/adopted.ts';
import { endLeftovers, type Leftover } from '../programs/process/leftovers.ts';
import { identify, isRunning, type TreeRoot } from '../programs/process/process_tree.ts';
import { ProcessRegistry, type RegisteredProcess, readRegistry } from '../programs/process/registry.ts';
import { describeTakenPorts, type NodePorts, refuseTakenPorts } from './ports.ts';

/** The time between SIGTERM and SIGKILL. */
export const STOP_GRACE_MS = 5000;

export interface ClusterFolders {
  readonly name: string;
  /** `.gameday/up/<name>`, where `down --all` finds the registry of the processes. */
  readonly directory: string;
  /** Holds `node_0`, `node_1` and so on. */
  readonly dataDirectory: string;
  readonly logDirectory: string;
}

export interface StandingNodesOptions
  extends ClusterFolders,
    Omit<Parameters<typeof ProcessCluster.of>[0], 'registry' | 'onUnexpectedExit'> {
  /** The ports of the nodes, then of the backing servers. */
  readonly ports: readonly NodePorts[];
  /** Returns the id of the process that uses a node's data directory. With it, nodes that were started by hand count, too. */
  readonly findHolder?: (dataDirectory: string) => number | undefined;
  /** Reports the progress of `startStopped`. */
  readonly onReady?: ReadyOptions['onReady'];
}

export class StandingNodes {
  readonly cluster: ProcessCluster;
  readonly #options: StandingNodesOptions;
  readonly #registry: ProcessRegistry;

  constructor(options: StandingNodesOptions) {
    this.#options = options;
    this.#registry = openRegistry(options, readRegistry(registryFile(options.directory))?.processes.filter(isRunning));
    this.cluster = ProcessCluster.of({ ...options, registry: this.#registry, onUnexpectedExit() {} }, options.ports);
    this.#adopt();
  }

  get nodes(): readonly ProcessNode[] {
    return this.cluster.nodes;
  }

  /** Returns the nodes that do not run now. */
  stopped(): ProcessNode[] {
    this.#adopt();
    return this.nodes.filter(({ state }) => state === 'stopped');
  }

  /** Throws PORT_IN_USE if another process holds a port of a stopped node. */
  refuseTakenPorts(commandWith: (port: string) => string): Promise<void> {
    return refuseTakenPorts(this.#options, commandWith, (position) => this.cluster.all[position]!.state === 'stopped');
  }

  /** Returns a sentence for each port of the nodes that is in use. */
  describeTakenPorts(): Promise<string[]> {
    return describeTakenPorts(this.nodes.map(({ name, place }) => ({ name, ports: place.ports })));
  }

  /**
   * Starts the stopped nodes, and waits until all nodes are ready or have ended. If that fails, it stops those that it started.
   * @param replaced the node whose data are moved aside, and in whose place an empty node joins
   * @returns the nodes that it started and that still run
   */
  async startStopped(options: Pick<ReadyOptions, 'signal' | 'onMissing'>, replaced?: number): Promise<number[]> {
    const stopped = this.stopped();
    const started = () => stopped.filter(({ state }) => state !== 'stopped');
    const kept = this.nodes.filter(({ index }) => index !== replaced);
    await Promise.all(stopped.filter((node) => kept.includes(node)).map((node) => this.#launch(node)));
    try {
      await this.#untilReady(kept, { ...options, onReady: this.#options.onReady ?? (() => {}) });
      if (replaced !== undefined) await this.nodes[replaced]!.replace(options.signal);
    } catch (error) {
      await Promise.all(started().map((node) => node.terminate(STOP_GRACE_MS)));
      throw error;
    }
    for (const node of stopped) node.member.release();
    return started().map(({ index }) => index);
  }

  /** Starts one stopped node, or an empty one in its place, and waits until it is ready. It keeps running even if the wait fails. */
  async startNode(index: number, options: { signal?: AbortSignal; isReplaced?: boolean } = {}): Promise<void> {
    const { signal = new AbortController().signal, isReplaced = false } = options;
    const node = this.nodes[index]!;
    await (isReplaced ? node.replace(signal) : this.#launch(node));
    node.member.release();
    await this.#untilReady([node], { signal, onReady() {} });
  }

  /** Sends SIGKILL, and waits until the node is gone. Returns false if it was not running. */
  async kill(index: number): Promise<boolean> {
    const node = this.nodes[index]!;
    if (this.stopped().includes(node)) return false;
    await node.kill();
    return true;
  }

  /** Stops all nodes gracefully, including paused ones and those that joined by hand. Returns those that were running. */
  async stop(): Promise<{ readonly index: number; readonly pid: number }[]> {
    const { dataDirectory } = this.#options;
    const folders = existsSync(dataDirectory) ? readdirSync(dataDirectory) : [];
    const stored = folders.filter((name) => /^node_\d+$/.test(name)).map((name) => Number(name.slice('node_'.length)));
    const running = [...new Set([...this.nodes.keys(), ...stored])].flatMap((index) => {
      const name = `node ${index}`;
      const process = this.#findProcess(name, join(dataDirectory, `node_${index}`));
      return process === undefined ? [] : [{ ...process, index, name, runId: this.#registry.runId }];
    });
    assertStopped(await endLeftovers(running, STOP_GRACE_MS));
    return running.map(({ index, pid }) => ({ index, pid }));
  }

  async #launch(node: ProcessNode): Promise<void> {
    makeFolder(this.#options.directory);
    await node.start();
  }

  #untilReady(nodes: readonly ProcessNode[], options: Omit<ReadyOptions, 'readyTimeoutMs'>): Promise<void> {
    return waitUntilReady(nodes, { ...options, readyTimeoutMs: readyTimeoutMs(this.#options.manifest) });
  }

  /** Takes over the processes that other commands, or the user, have started. */
  #adopt(): void {
    for (const node of this.cluster.all) {
      const process = node.state === 'stopped' ? this.#findProcess(node.name, node.place.dataDirectory) : undefined;
      if (process !== undefined) node.member.adopt(new AdoptedProcess(process));
    }
  }

  #findProcess(name: string, dataDirectory: string): TreeRoot | undefined {
    const registered = this.#registry.sharedAs(name).find(isRunning);
    const holder = this.#options.findHolder?.(dataDirectory);
    return holder === undefined || holder === registered?.pid ? registered : identify(holder);
  }
}

export function registryFile(directory: string): string {
  return join(directory, 'processes.json');
}

/** Opens the registry of a standing cluster, which several commands may change at once. */
export function openRegistry(
  { name, directory }: ClusterFolders,
  inherited?: readonly RegisteredProcess[],
): ProcessRegistry {
  const file = registryFile(directory);
  return new ProcessRegistry({ file, runId: `up-${name}`, runDirectory: directory, detached: true, inherited });
}

/** Throws NODE_STUCK if processes have survived SIGKILL. They are stuck in the kernel, or belong to another user. */
export function assertStopped(left: readonly Leftover[]): void {
  if (left.length === 0) return;
  const names = left.map(({ name, pid }) => `${name} (process ${pid})`).join(', ');
  const pids = left.map(({ pid }) => pid).join(' ');
  throw new GamedayError('NODE_STUCK', `could not stop ${names}: as their owner or as root, run \`kill -9 ${pids}\``);
}
