/** One node of a cluster as processes of this machine: what a fault does to it and what can be asked of it. */

import { mkdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import { portOwner } from '../../../kit/port_owner.ts';
import type { BackingService, ClusterPlan, NodeFaultSet, NodePlace, SystemManifest } from '../../../kit/system.ts';
import { REMAINS_GRACE_MS } from '../../model/stop_timeout.ts';
import { AdoptedProcess, type NodeProcess } from '../../programs/process/adopted.ts';
import { Child } from '../../programs/process/child.ts';
import type { ExitStatus } from '../../programs/process/exit_status.ts';
import { isRunning } from '../../programs/process/identity.ts';
import { newMark } from '../../programs/process/mark.ts';
import { untilPidFilesAreStale } from '../../programs/process/pid_files.ts';
import type { ProcessTable } from '../../programs/process/process_table.ts';
import type { Ending } from '../../programs/process/process_tree.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import { NodeClient } from '../../run/cluster/node_client.ts';
import { untilOutOfService } from '../../run/cluster/out_of_service.ts';
import type { ClusterNode, ClusterOptions, NodeState } from '../../run/cluster/types.ts';
import { NodeLife } from './node_life.ts';
import { moveDataAside } from './replacement.ts';

export interface NodeOptions {
  readonly manifest: SystemManifest;
  /** Set for a server of the manifest's backing service. `position`: behind all nodes. */
  readonly backing?: { readonly service: BackingService; readonly position: number };
  /** Of an earlier version, which starts the node until `upgrade`. */
  readonly earlier?: SystemManifest;
  readonly place: NodePlace;
  readonly plan: ClusterPlan;
  readonly registry: ProcessRegistry;
  readonly workingDirectory: string;
  readonly logFile: string;
  readonly onUnexpectedExit: ClusterOptions['onUnexpectedExit'];
}

/** A node that goes on answers sooner, and one that stands still is not waited for. */
const ANSWER_MS = 300;

export class ProcessNode implements ClusterNode {
  readonly index: number;
  readonly service: string | undefined;
  readonly name: string;
  readonly url: string;
  readonly place: NodePlace;
  readonly logFile: string;
  readonly #options: NodeOptions;
  readonly #client: NodeClient;
  /** Kept until its last process is gone, which may be long after its command has ended. */
  #life: NodeLife | undefined;
  #processCount: number | undefined;
  #upgraded = false;
  /** The life that is being ended on purpose. */
  #ending: NodeLife | undefined;
  /** The life that is about to end by itself, as a fault wants it. */
  #endExpected: NodeLife | undefined;
  #lastStarted: Child | undefined;
  /** The id under which it joined after its data were lost; undefined for a node that is what it was at first. */
  #rejoinedAs: number | undefined;

  constructor(options: NodeOptions) {
    const { backing, place } = options;
    const manifest = backing === undefined ? options.manifest : manifestOfServers(options.manifest, backing.service);
    this.#options = { ...options, manifest };
    this.place = place;
    this.index = backing?.position ?? place.index;
    this.service = backing?.service.name;
    this.name = `${this.service ?? 'node'} ${place.index}`;
    this.logFile = options.logFile;
    const firstPort = place.ports[manifest.ports[0]!.name]!;
    this.url = `http://${place.host}:${firstPort}`;
    this.#client = new NodeClient(manifest, this.url);
  }

  /** A node runs as long as its command does. */
  get state(): NodeState {
    const life = this.#life;
    if (life === undefined || life === this.#ending || life.command.status !== undefined) return 'stopped';
    return life.isPaused ? 'paused' : 'running';
  }

  /** Of the command; 0 before the first start, and after it was ended. */
  get pid(): number {
    return this.#life?.command.pid ?? 0;
  }

  get exitStatus(): ExitStatus | undefined {
    return this.#life?.command.status;
  }

  get processCount(): number | undefined {
    return this.#processCount;
  }

  processIds(table?: ProcessTable): number[] {
    return this.#life?.processes(table).map(({ pid }) => pid) ?? [];
  }

  get isInBackground(): boolean {
    const isOnPurpose = this.#life === this.#ending || this.#life === this.#endExpected;
    return !isOnPurpose && this.exitStatus?.code === 0 && this.processIds().length > 0;
  }

  /** Starts the command once nothing is left of an earlier life; the node is ready only later. */
  async start(): Promise<void> {
    if (this.state !== 'stopped') throw new Error(`${this.name} is ${this.state} and cannot be started`);
    await this.#endRemains();
    await untilPidFilesAreStale(this.place.dataDirectory);
    const startedMeanwhile = this.#options.registry.sharedAs(this.name).find(isRunning);
    if (startedMeanwhile !== undefined) return this.adopt(new AdoptedProcess(startedMeanwhile));
    const { manifest, earlier, place, plan, registry, workingDirectory, logFile } = this.#options;
    mkdirSync(place.dataDirectory, { recursive: true });
    const starter = this.#upgraded ? manifest : (earlier ?? manifest);
    // An earlier release may lack what it needs to trace.
    const given = starter === manifest ? plan : { ...plan, otlpEndpoint: undefined };
    const {
      command,
      arguments: words,
      environment,
    } = this.#rejoinedAs === undefined ? starter.start!(place, given) : manifest.rejoin!(place, plan, this.#rejoinedAs);
    const child = await Child.start(
      { name: this.name, command, arguments: words, environment, workingDirectory, logFile, mark: newMark() },
      registry,
    );
    const life = new NodeLife(child, registry);
    this.#life = life;
    this.#lastStarted = child;
    void child.exited.then((status) => {
      life.commandEnded();
      if (life !== this.#ending && life !== this.#endExpected) this.#options.onUnexpectedExit(this, status);
    });
  }

  /** Ends the processes that have outlived the node's command: no two servers may work on the same data. */
  async #endRemains(): Promise<void> {
    const { registry } = this.#options;
    await this.terminate(REMAINS_GRACE_MS);
    for (const entry of registry.sharedAs(this.name))
      if (!isRunning(entry)) await new NodeLife(new AdoptedProcess(entry), registry).terminate(REMAINS_GRACE_MS);
  }

  /** The version under test is what starts from now on, not the one before. */
  upgrade(): void {
    this.#upgraded = true;
  }

  async operate(name: string): Promise<void> {
    const { manifest, plan } = this.#options;
    const port = manifest.ports[0]!.name;
    await this.#client.operate(
      name,
      plan.nodes.map(({ host, ports }) => `http://${host}:${ports[port]}`),
    );
  }

  /** Takes over a process that an earlier command started. */
  adopt(process: NodeProcess): void {
    if (this.state !== 'stopped') throw new Error(`${this.name} is ${this.state} and has a process`);
    this.#life = new NodeLife(process, this.#options.registry);
  }

  /** SIGKILL; resolves when all processes are gone. */
  async kill(): Promise<void> {
    const life = this.#lifeTo('be killed');
    this.#ending = life;
    this.#processCount = await life.kill();
    this.#life = undefined;
  }

  /** SIGTERM, SIGKILL after `graceMs`; resolves when all processes are gone. Of a stopped node it ends what is left. */
  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    const life = this.#life;
    if (life === undefined) return 'in order';
    this.#ending = life;
    this.#processCount = life.processes().length;
    const ending = await life.terminate(graceMs, interruption);
    if (this.#life === life) this.#life = undefined;
    return ending;
  }

  /** The orchestrator may end while the node goes on. */
  release(): void {
    this.#life?.command.release();
  }

  /** SIGSTOP; resolves when all processes stand still. */
  async pause(): Promise<void> {
    if (this.state === 'paused') throw new Error(`${this.name} is paused and cannot be paused`);
    this.#processCount = await this.#lifeTo('be paused').pause();
  }

  /** SIGCONT. Throws, with the node awake, when somebody else had woken a process before: then it has not stood still all the time. */
  resume(): void {
    const hasHeld = this.#life?.resume();
    this.#lifeTo('be resumed');
    if (!hasHeld) throw new Error(`${this.name} was resumed too early, by something other than Gameday`);
  }

  /** The running process is about to end by itself: resolves with how, or undefined when it has not in time. */
  async endsWithin(timeoutMs: number, signal: AbortSignal): Promise<string | undefined> {
    const life = this.#life;
    if (life === undefined) throw new Error(`${this.name} is stopped and cannot end`);
    this.#endExpected = life;
    const aborter = new AbortController();
    const late = delay(timeoutMs, undefined, { signal: AbortSignal.any([aborter.signal, signal]) }).catch(
      () => undefined,
    );
    const status = await Promise.race([life.command.exited, late]);
    aborter.abort();
    if (status === undefined) this.#endExpected = undefined;
    return status && (status.signal ? `ended by ${status.signal}` : `exit code ${status.code}`);
  }

  /** Moves the data aside, as evidence, and starts an empty node that takes this one's place in the cluster. */
  async rejoin(): Promise<void> {
    const { manifest, place, plan } = this.#options;
    if (manifest.rejoin === undefined)
      throw new Error(`${manifest.name} cannot replace a damaged node: its manifest has no \`rejoin\``);
    await this.#endRemains();
    this.#rejoinedAs = moveDataAside(place, plan.nodes.length);
    await this.start();
  }

  async applyFaults(set: NodeFaultSet): Promise<NodeFaultSet> {
    const { manifest, plan } = this.#options;
    if (manifest.nodeFaults === undefined || plan.faultToken === undefined)
      throw new Error(`${this.name} was started without fault endpoints`);
    await manifest.nodeFaults.apply(this.url, plan.faultToken, set);
    return manifest.nodeFaults.read(this.url, plan.faultToken);
  }

  async isReady(): Promise<boolean> {
    return this.state === 'running' && (await this.#client.isReady());
  }

  /** True, or what the node did instead of being ready, in words. */
  readiness(): Promise<true | string> {
    return this.#client.readiness();
  }

  /** The server may be no descendant of the manifest's command, as in a container. */
  async outOfService(signal: AbortSignal): Promise<void> {
    if (this.state === 'paused' && this.#isPortPaused()) return;
    const readiness = () => Promise.race([this.readiness(), delay(ANSWER_MS, 'no answer')]);
    const what = `its process was ${this.state}: the command in the manifest has to be the node itself`;
    return untilOutOfService({ name: this.name, readiness }, what, signal);
  }

  /** Without a path, a node counts as ready when its port accepts connections, which the kernel does for a paused process, too. */
  #isPortPaused(): boolean {
    const { paths, ports } = this.#options.manifest;
    if (paths?.ready !== undefined || paths?.health !== undefined) return false;
    const owner = portOwner(this.place.ports[ports[0]!.name]!);
    return owner !== undefined && this.processIds().includes(owner.pid);
  }

  /** A client's request, which only a working cluster can answer. */
  serves(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    return this.#client.serves(timeoutMs, signal);
  }

  async hasRole(role: string): Promise<boolean> {
    return this.state === 'running' && (await this.#client.hasRole(role));
  }

  /** Of the last start by this command. */
  logTail(lines: number): string {
    return this.#lastStarted?.logTail(lines) ?? '';
  }

  #lifeTo(what: string): NodeLife {
    if (this.#life === undefined || this.state === 'stopped')
      throw new Error(`${this.name} is stopped and cannot ${what}`);
    return this.#life;
  }
}

/** As a node is: with the ports, the start and the paths of the service, and without what only nodes can do. */
export function manifestOfServers(manifest: SystemManifest, { ports, start, paths }: BackingService): SystemManifest {
  const { rejoin: _, nodeFaults: __, operations: ___, roles: ____, ...rest } = manifest;
  return { ...rest, ports, start, ...(paths === undefined ? { paths: {} } : { paths }) };
}
