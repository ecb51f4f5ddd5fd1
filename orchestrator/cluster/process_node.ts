/** One node of a cluster as a process: what a fault does to it and what can be asked of it. */
import { mkdirSync } from 'node:fs';
import { setTimeout as delay } from 'node:timers/promises';
import type { BackingService, ClusterPlan, NodeFaultSet, NodePlace, SystemManifest } from '../../kit/system.ts';
import type { NodeProcess } from './adopted.ts';
import { Child } from './child.ts';
import { processState } from './identity.ts';
import { NodeClient } from './node_client.ts';
import { untilOutOfService } from './out_of_service.ts';
import type { ProcessRegistry } from './registry.ts';
import { moveDataAside } from './replacement.ts';
import type { ClusterNode, ClusterOptions, ExitStatus, NodeState } from './types.ts';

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

/** A signal is delivered at once; this is for a machine that is not there at the moment. */
const STOPPED_MS_MAX = 2000;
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
  #child: NodeProcess | undefined;
  #paused = false;
  #upgraded = false;
  /** Whose end, when it comes, is wanted. */
  #endExpected: NodeProcess | undefined;
  /** The id under which it joined after its data were lost; undefined for a node that is what it was at first. */
  #lastStarted: Child | undefined;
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

  get state(): NodeState {
    if (this.#child === undefined || this.#child.status !== undefined) return 'stopped';
    return this.#paused ? 'paused' : 'running';
  }

  /** Of the last start; 0 before the first. */
  get pid(): number {
    return this.#child?.pid ?? 0;
  }

  get exitStatus(): ExitStatus | undefined {
    return this.#child?.status;
  }

  /** Starts the process; it is ready only later. */
  async start(): Promise<void> {
    if (this.state !== 'stopped') throw new Error(`${this.name} is ${this.state} and cannot be started`);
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
      { name: this.name, command, arguments: words, environment, workingDirectory, logFile },
      registry,
    );
    this.#child = child;
    this.#lastStarted = child;
    this.#paused = false;
    void child.exited.then((status) => {
      // Whoever ends a node on purpose has let go of the child before.
      if (this.#child === child && this.#endExpected !== child) this.#options.onUnexpectedExit(this, status);
    });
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
    this.#child = process;
    this.#paused = processState(process.pid) === 'T';
  }

  /** SIGKILL; resolves when the process is gone. */
  async kill(): Promise<void> {
    const child = this.#letGo('killed');
    child.signal('SIGKILL');
    await child.exited;
  }

  /** SIGTERM, SIGKILL after `graceMs`; resolves when the process is gone. */
  async terminate(graceMs: number): Promise<void> {
    await this.#letGo('terminated').stop(graceMs);
  }

  /** The orchestrator may end while the node goes on. */
  release(): void {
    this.#child?.release();
  }

  /** SIGSTOP; resolves when the process stands still, where that can be seen. */
  async pause(): Promise<void> {
    if (this.state !== 'running') throw new Error(`${this.name} is ${this.state} and cannot be paused`);
    this.#child?.signal('SIGSTOP');
    this.#paused = true;
    const deadline = performance.now() + STOPPED_MS_MAX;
    while (processState(this.pid) !== 'T' && process.platform === 'linux') {
      if (performance.now() > deadline) throw new Error(`${this.name} is still running after SIGSTOP`);
      await delay(5);
    }
  }

  /** SIGCONT. Throws, with the node awake, when somebody else had woken it before: then it has not stood still all the time. */
  resume(): void {
    if (this.state === 'stopped') throw new Error(`${this.name} is stopped and cannot be resumed`);
    const wasAwake = process.platform === 'linux' && this.#paused && processState(this.pid) !== 'T';
    this.#child?.signal('SIGCONT');
    this.#paused = false;
    if (wasAwake) throw new Error(`${this.name} was resumed too early, by something other than Gameday`);
  }

  /** The running process is about to end by itself: resolves with how, or undefined when it has not in time. */
  async endsWithin(timeoutMs: number, signal: AbortSignal): Promise<string | undefined> {
    const child = this.#child;
    if (child === undefined) throw new Error(`${this.name} is stopped and cannot end`);
    this.#endExpected = child;
    const aborter = new AbortController();
    const late = delay(timeoutMs, undefined, { signal: AbortSignal.any([aborter.signal, signal]) }).catch(
      () => undefined,
    );
    const status = await Promise.race([child.exited, late]);
    aborter.abort();
    if (status === undefined) this.#endExpected = undefined;
    return status && (status.signal ? `ended by ${status.signal}` : `exit code ${status.code}`);
  }

  /** Moves the data aside, as evidence, and starts an empty node that takes this one's place in the cluster. */
  async rejoin(): Promise<void> {
    const { manifest, place, plan } = this.#options;
    if (manifest.rejoin === undefined)
      throw new Error(`${manifest.name} cannot replace a damaged node: its manifest has no \`rejoin\``);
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

  /** What the manifest's command has started may have left the process group, as a container does. */
  outOfService(signal: AbortSignal): Promise<void> {
    const readiness = () => Promise.race([this.readiness(), delay(ANSWER_MS, 'no answer')]);
    const what = `its process was ${this.state}: the command in the manifest has to be the node itself`;
    return untilOutOfService({ name: this.name, readiness }, what, signal);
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

  #letGo(what: string): NodeProcess {
    const child = this.#child;
    if (child === undefined || child.status !== undefined)
      throw new Error(`${this.name} is stopped and cannot be ${what}`);
    this.#child = undefined;
    return child;
  }
}

/** As a node is: with the ports, the start and the paths of the service, and without what only nodes can do. */
export function manifestOfServers(manifest: SystemManifest, { ports, start, paths }: BackingService): SystemManifest {
  const { rejoin: _, nodeFaults: __, operations: ___, roles: ____, ...rest } = manifest;
  return { ...rest, ports, start, ...(paths === undefined ? { paths: {} } : { paths }) };
}
