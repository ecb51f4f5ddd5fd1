/** A node that runs as processes of this machine. */

import { setTimeout as delay } from 'node:timers/promises';
import type { ClusterPlan, NodeFaultSet, NodePlace, SystemManifest } from '../../../api/system.ts';
import { portOwner } from '../../../basics/port_owner.ts';
import { NodeCalls } from '../../members/node_calls.ts';
import { NodeClient } from '../../members/node_client.ts';
import { untilOutOfService } from '../../members/out_of_service.ts';
import type { ClusterNode, ClusterOptions, NodeMembership, NodeNetwork, NodeState } from '../../members/types.ts';
import type { GamedayError } from '../../model/error.ts';
import { type Member, manifestOfGroup, urlOfPlace } from '../../model/groups.ts';
import { readyPath } from '../../model/older_forms.ts';
import { hasSecret } from '../../model/secret.ts';
import { REMAINS_GRACE_MS } from '../../model/stop_timeout.ts';
import { Disk } from '../../programs/disk/disk.ts';
import { AdoptedProcess, type NodeProcess } from '../../programs/process/adopted.ts';
import type { Child } from '../../programs/process/child.ts';
import { causeOfEnd } from '../../programs/process/crash_line.ts';
import type { ExitStatus } from '../../programs/process/exit_status.ts';
import { isRunning } from '../../programs/process/identity.ts';
import { Incarnation } from '../../programs/process/incarnation.ts';
import type { ProcessTable } from '../../programs/process/process_table.ts';
import type { Ending } from '../../programs/process/process_tree.ts';
import type { ProcessRegistry } from '../../programs/process/registry.ts';
import { type Launch, launcher } from './launcher.ts';
import { listeningPorts } from './listening.ts';
import { type Commands, commandsOf, lastingOf } from './node_commands.ts';
import { NodeData } from './node_data.ts';
import { PortSearch, type StrayPort, whyPortIsNotHeld } from './own_port.ts';
import { untilPidFilesAreStale } from './pid_files.ts';
import { moveDataAside } from './replacement.ts';
import { Roster } from './roster.ts';
import { holdsSecret } from './secret_use.ts';
import { runSetUp } from './set_up.ts';
import { Sidecars } from './sidecars.ts';
import { ProcessUpgrades } from './upgrades.ts';

export interface NodeOptions {
  readonly manifest: SystemManifest;
  readonly member: Member;
  /** The manifest of an earlier version, which starts the node until `upgrade` is called. */
  readonly earlier?: SystemManifest;
  readonly versions?: ClusterOptions['versions'];
  readonly place: NodePlace;
  readonly plan: ClusterPlan;
  /** Without it, every place of the plan holds a member. */
  readonly roster?: Roster;
  readonly membership?: (node: ProcessNode) => NodeMembership;
  readonly registry: ProcessRegistry;
  readonly workingDirectory: string;
  readonly logFile: string;
  readonly network?: NodeNetwork | undefined;
  readonly diskBytes?: number | undefined;
  readonly callWatcher?: string | undefined;
  readonly bridgeUrl?: string | undefined;
  readonly onUnexpectedExit: ClusterOptions['onUnexpectedExit'];
}

/** A running node answers within this time, so a paused one is not waited for longer. */
const ANSWER_MS = 300;

export class ProcessNode implements ClusterNode {
  readonly index: number;
  readonly service: string | undefined;
  readonly name: string;
  readonly url: string;
  readonly bridgeUrl: string | undefined;
  readonly place: NodePlace;
  readonly logFile: string;
  readonly disk: Disk | undefined;
  readonly calls: NodeCalls | undefined;
  readonly membership: NodeMembership | undefined;
  readonly #options: NodeOptions & { readonly roster: Roster };
  readonly #client: NodeClient;
  readonly #portSearch = new PortSearch(() => this.#client.listens());
  readonly #launch: Launch;
  readonly #data: NodeData;
  readonly #sidecars: Sidecars;
  readonly upgrades: ProcessUpgrades;
  /** True between a set-up and the start that follows it. A set-up may leave the directory empty. */
  #isSetUp = false;
  /** Whether this process has filled the data directory by a set-up or with files. */
  #hasPreparedData = false;
  /** The commands for the next start. The manifest is asked once for each start. */
  #next: Commands | undefined;
  /** Ends the set-up in progress. */
  #stopSetUp: (() => Promise<void>) | undefined;
  /** The incarnation that was seen to listen on the node's first port. */
  #listening: Incarnation | undefined;
  /** The current incarnation. It is kept until its last process is gone, which may be long after its command has ended. */
  #incarnation: Incarnation | undefined;
  #processCount: number | undefined;
  #upgraded = false;
  /** The incarnation that Gameday is stopping. */
  #ending: Incarnation | undefined;
  /** The incarnation that a fault expects to exit by itself. */
  #endExpected: Incarnation | undefined;
  /** Set while the node leaves or joins the cluster, when its processes may end. */
  #mayEnd: ((node: ClusterNode) => boolean) | undefined;
  #lastStarted: Child | undefined;
  /** The id under which the node rejoined after losing its data. Undefined if it never did. */
  #rejoinedAs: number | undefined;

  constructor(options: NodeOptions) {
    const { member, place } = options;
    const manifest = manifestOfGroup(options.manifest, member.group);
    this.#options = { ...options, manifest, roster: options.roster ?? new Roster(options.plan) };
    this.place = place;
    this.index = member.position;
    this.service = member.group.takesLoad ? undefined : member.group.name;
    this.name = member.name;
    this.logFile = options.logFile;
    this.disk = options.diskBytes === undefined ? undefined : new Disk(place.dataDirectory, options.diskBytes);
    this.calls = options.callWatcher === undefined ? undefined : new NodeCalls(options.callWatcher, this);
    this.url = urlOfPlace(manifest, place);
    this.bridgeUrl = options.bridgeUrl;
    this.#client = new NodeClient(manifest, this.url, this.bridgeUrl);
    const { network, registry, logFile, onUnexpectedExit } = options;
    const wrap = network && ((words: readonly string[]) => network.wrap(this.index, words));
    this.#launch = launcher({ ...options, wrap, ownValues: () => this.upgrades.values });
    const servers = [...options.plan.nodes, ...(options.plan.backing ?? [])];
    this.#data = new NodeData(
      place.dataDirectory,
      servers.map(({ dataDirectory }) => dataDirectory),
    );
    this.upgrades = new ProcessUpgrades({
      node: this,
      first: options.plan,
      versions: options.versions,
      release: member.group.takesLoad ? manifest.release : undefined,
      data: this.#data,
      commandsWith: (values) => lastingOf(this.#askManifest(values)),
    });
    this.#sidecars = new Sidecars({
      node: this.name,
      names: Object.keys(manifest.sidecars ?? {}),
      launch: this.#launch,
      registry,
      logFile,
      onUnexpectedExit: (name, status, cause) =>
        this.#mayEnd !== undefined || onUnexpectedExit({ index: this.index, name }, status, { cause }),
    });
    this.membership = options.membership?.(this);
  }

  get isOutside(): boolean {
    return this.#options.roster.isOutside(this.index);
  }

  /** A node runs as long as its command does. */
  get state(): NodeState {
    const incarnation = this.#incarnation;
    if (incarnation === undefined || incarnation === this.#ending || incarnation.command.status !== undefined)
      return 'stopped';
    return incarnation.isPaused ? 'paused' : 'running';
  }

  /** The process id of the node's command. 0 before the first start, and after Gameday has ended it. */
  get pid(): number {
    return this.#incarnation?.command.pid ?? 0;
  }

  get exitStatus(): ExitStatus | undefined {
    return this.#incarnation?.command.status;
  }

  get processCount(): number | undefined {
    return this.#processCount;
  }

  processIds(table?: ProcessTable): number[] {
    return this.#incarnations.flatMap((incarnation) => incarnation.processes(table).map(({ pid }) => pid));
  }

  /** The incarnations of the command and of the sidecars. */
  get #incarnations(): Incarnation[] {
    return [...(this.#incarnation ? [this.#incarnation] : []), ...this.#sidecars.incarnations];
  }

  get isInBackground(): boolean {
    const isOnPurpose =
      this.#mayEnd !== undefined || this.#incarnation === this.#ending || this.#incarnation === this.#endExpected;
    return !isOnPurpose && this.exitStatus?.code === 0 && this.#incarnation!.processes().length > 0;
  }

  get sidecarFailure(): GamedayError | undefined {
    return this.#sidecars.failure;
  }

  /** Whether the manifest has commands that must prepare the data directory before the next start. */
  get needsSetUp(): boolean {
    return this.#options.manifest.setUp !== undefined && this.#data.isBlank && this.#commands().setUp.length > 0;
  }

  /** Whether the next start begins without data. */
  get isBlank(): boolean {
    return this.#data.isBlank;
  }

  /** Whether it is known to serve when it is ready. Otherwise only its port is open. */
  get showsService(): boolean {
    const { connect, paths } = this.#options.manifest;
    return (connect ?? paths?.ready) !== undefined;
  }

  /** Prepares a blank data directory ahead of `start`, which otherwise does so itself. */
  async setUp(signal: AbortSignal): Promise<void> {
    await this.#prepare(this.#commands(), signal);
    this.#isSetUp = true;
  }

  /** Call after a failed first start. The next start then repeats the set-up, since the user may have corrected the manifest. */
  discardSetUp(): void {
    if (this.#hasPreparedData) this.discardData();
  }

  /** Makes the next start begin with an empty data directory. */
  discardData(): void {
    this.#data.markUnfinished();
  }

  /** Starts the command and the sidecars once all their earlier processes are gone. Does not wait for readiness. */
  async start(): Promise<void> {
    if (this.state !== 'stopped') throw new Error(`${this.name} is ${this.state} and cannot be started`);
    const { place, registry, logFile } = this.#options;
    await this.#endLeftovers();
    await this.disk?.prepare();
    await untilPidFilesAreStale(place.dataDirectory);
    const startedMeanwhile = registry.sharedAs(this.name).find(isRunning);
    if (startedMeanwhile !== undefined) return this.adopt(new AdoptedProcess(startedMeanwhile));
    const commands = this.#commands();
    await this.#prepare(commands);
    this.#isSetUp = false;
    this.#next = undefined;
    const launch = (prefix?: readonly string[]) => this.#launch(this.name, commands.server, logFile, prefix);
    const child = await (this.calls?.start(launch) ?? launch());
    const incarnation = new Incarnation(child, registry);
    this.#incarnation = incarnation;
    this.#lastStarted = child;
    this.#watchCommand();
    await this.#sidecars.start(commands.sidecars);
  }

  /** Reports it if an adopted command or sidecar ends by itself. They are polled, which keeps this process alive. */
  watchForExit(): void {
    this.#watchCommand();
    for (const name of Object.keys(this.#options.manifest.sidecars ?? {})) this.#sidecars.watchForExit(name);
  }

  #watchCommand(): void {
    const incarnation = this.#incarnation!;
    void incarnation.command.exited.then((status) => {
      incarnation.commandEnded();
      if (incarnation !== this.#ending && incarnation !== this.#endExpected && !this.#mayEnd?.(this))
        this.#options.onUnexpectedExit(this, status, { cause: causeOfEnd(this) });
    });
  }

  #commands(): Commands {
    this.#next ??= this.#askManifest();
    return this.#next;
  }

  #askManifest(values = this.upgrades.values): Commands {
    const { manifest, earlier, roster } = this.#options;
    const starts = { manifest, earlier: this.#upgraded ? undefined : earlier, rejoinedAs: this.#rejoinedAs };
    return commandsOf(roster.placeAt(this.index), { ...roster.planFor(this.index), ...values }, starts);
  }

  /** If the data directory is blank, runs the set-up and then writes the files of the server and the sidecars. */
  async #prepare(commands: Commands, interruption?: AbortSignal): Promise<void> {
    const { server, setUp } = commands;
    const data = this.#data;
    if (this.#isSetUp) return;
    const lasting = lastingOf(commands);
    const storesSecret =
      setUp.some(holdsSecret) || lasting.some(({ files = {} }) => Object.values(files).some(hasSecret));
    if (!data.isBlank) {
      if (storesSecret) data.requireSecret();
      data.reclaim(server.user);
      if (lasting.some(holdsSecret)) data.makePrivate();
      return;
    }
    const { manifest, registry, logFile } = this.#options;
    const stopper = new AbortController();
    const signal = AbortSignal.any([stopper.signal, ...(interruption ? [interruption] : [])]);
    const withinSeconds = manifest.setUpWithinSeconds;
    data.begin(server.user);
    if (setUp.length > 0 || lasting.some(holdsSecret)) data.makePrivate();
    const done = runSetUp(setUp, {
      name: this.name,
      data,
      launch: this.#launch,
      registry,
      logFile,
      withinSeconds,
      signal,
    });
    this.#stopSetUp = async () => {
      stopper.abort(new Error(`${this.name} was stopped during its set-up`));
      await done.catch(() => undefined);
    };
    await done.finally(() => {
      this.#stopSetUp = undefined;
    });
    for (const command of lasting) data.writeFiles(command);
    if (storesSecret) data.markSecret();
    data.finish();
    this.#hasPreparedData = setUp.length > 0 || lasting.some(({ files }) => files !== undefined);
  }

  /** Ends the processes that have outlived the node's command: no two servers may work on the same data. */
  async #endLeftovers(): Promise<void> {
    const { registry } = this.#options;
    // The sidecars of a node that another command has started meanwhile are no leftovers.
    if (!registry.sharedAs(this.name).some(isRunning)) this.#sidecars.adopt();
    await this.terminate(REMAINS_GRACE_MS);
    for (const entry of registry.sharedAs(this.name))
      if (!isRunning(entry)) await new Incarnation(new AdoptedProcess(entry), registry).terminate(REMAINS_GRACE_MS);
  }

  /** Makes later starts use the version under test instead of the earlier one. */
  upgrade(): void {
    this.#upgraded = true;
  }

  async operate(name: string): Promise<void> {
    const { manifest, roster } = this.#options;
    await this.#client.operate(
      name,
      roster.planFor().nodes.map((place) => urlOfPlace(manifest, place)),
    );
  }

  /** Takes over a process that an earlier command started. */
  adopt(process: NodeProcess): void {
    if (this.state !== 'stopped') throw new Error(`${this.name} is ${this.state} and has a process`);
    this.#incarnation = new Incarnation(process, this.#options.registry);
    this.#sidecars.adopt();
  }

  /** Sends SIGKILL, and resolves when all processes are gone. A disk stall ends only after the signal, so blocked writes never happen. */
  async kill(): Promise<void> {
    const incarnation = this.#requireIncarnation('be killed');
    this.#ending = incarnation;
    const killing = [incarnation.kill(), this.#sidecars.end((sidecar) => sidecar.kill())] as const;
    const [own, others] = await Promise.all([...killing, this.disk?.endStall()]);
    this.#processCount = others.reduce((sum, count) => sum + count, own);
    this.#incarnation = undefined;
  }

  /** Sends SIGTERM, and SIGKILL after `graceMs`. Resolves when all processes are gone, including those that a stopped node left behind. */
  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    if (this.#stopSetUp !== undefined) await this.#stopSetUp();
    if (this.#incarnations.length === 0) return 'in order';
    const incarnation = this.#incarnation;
    this.#ending = incarnation;
    this.#processCount = this.processIds().length;
    this.calls?.watcher.release(this.pid);
    const end = (each: Incarnation) => each.terminate(graceMs, interruption);
    const ending = Promise.all([incarnation && end(incarnation), this.#sidecars.end(end)]);
    const [endings] = await Promise.all([ending, this.disk?.endStall()]);
    if (this.#incarnation === incarnation) this.#incarnation = undefined;
    return endings.flat().includes('killed') ? 'killed' : 'in order';
  }

  /** Lets the node keep running after the orchestrator ends. */
  release(): void {
    for (const { command } of this.#incarnations) command.release();
  }

  /** Sends SIGSTOP, and resolves when all processes are stopped. */
  async pause(): Promise<void> {
    if (this.state === 'paused') throw new Error(`${this.name} is paused and cannot be paused`);
    this.#requireIncarnation('be paused');
    const paused = await Promise.allSettled(this.#incarnations.map((incarnation) => incarnation.pause()));
    this.#processCount = paused.reduce((sum, result) => sum + (result.status === 'fulfilled' ? result.value : 0), 0);
    const failed = paused.find((result) => result.status === 'rejected');
    if (failed === undefined) return;
    for (const incarnation of this.#incarnations) incarnation.resume();
    throw failed.reason;
  }

  /** Sends SIGCONT. Then throws if something else had resumed a process earlier, since the pause was incomplete. */
  resume(): void {
    const hasHeld = this.#incarnations.map((incarnation) => incarnation.resume()).every(Boolean);
    this.#requireIncarnation('be resumed');
    if (!hasHeld) throw new Error(`${this.name} was resumed too early, by something other than Gameday`);
  }

  /** Waits for an expected exit, and describes it. Undefined if the node still runs after `timeoutMs`. */
  async endsWithin(timeoutMs: number, signal: AbortSignal): Promise<string | undefined> {
    const incarnation = this.#incarnation;
    if (incarnation === undefined) throw new Error(`${this.name} is stopped and cannot end`);
    this.#endExpected = incarnation;
    const status = await incarnation.exitWithin(timeoutMs, signal);
    if (status === undefined) this.#endExpected = undefined;
    return status && (status.signal ? `ended by ${status.signal}` : `exit code ${status.code}`);
  }

  /** Moves the data aside, as evidence, and starts an empty node that takes this one's place in the cluster. */
  async rejoin(): Promise<void> {
    const { manifest } = this.#options;
    if (manifest.rejoin === undefined)
      throw new Error(`${manifest.name} cannot replace a damaged node: its manifest has no \`membership\``);
    await this.renew('damaged');
    await this.start();
  }

  /** Moves the data of the stopped node aside, so that its next start is that of a new member. */
  async renew(why: 'damaged' | 'replaced'): Promise<void> {
    const { manifest, place, plan } = this.#options;
    await this.#endLeftovers();
    await this.disk?.remove();
    const id = moveDataAside(place, plan.nodes.length, why);
    if (manifest.rejoin !== undefined) this.#rejoinedAs = id;
    await this.disk?.prepare();
  }

  allowExit(mayEnd: ((node: ClusterNode) => boolean) | undefined): void {
    this.#mayEnd = mayEnd;
  }

  async applyFaults(set: NodeFaultSet): Promise<NodeFaultSet> {
    const { manifest, plan } = this.#options;
    if (manifest.nodeFaults === undefined || plan.faultToken === undefined)
      throw new Error(`${this.name} was started without fault endpoints`);
    await manifest.nodeFaults.apply(this.url, plan.faultToken, set);
    return manifest.nodeFaults.read(this.url, plan.faultToken);
  }

  async isReady(): Promise<boolean> {
    const isSought = this.#options.manifest.connect !== undefined && this.#listening !== this.#incarnation;
    if (this.state === 'running' && isSought && !(await this.#portSearch.isDue())) return false;
    return this.state === 'running' && this.#obstacle() === undefined && (await this.#client.isReady());
  }

  /** Whether its first port is open, which may be long before it is ready. */
  async listens(): Promise<boolean> {
    return (await this.#client.listens()) || this.isReady();
  }

  /** True if the node is ready, otherwise the reason why it is not. */
  async readiness(): Promise<true | string> {
    if (this.state !== 'running') return this.#client.readiness();
    const answer = this.#obstacle() ?? (await this.#client.readiness());
    if (answer === true || this.#options.manifest.connect !== undefined) return answer;
    const stray = this.#whyPortIsNotHeld();
    return stray?.isElsewhere ? `${answer}; ${stray.reason}` : answer;
  }

  /**
   * Why the running node is not ready, whatever it answers. The manifest's `connect` chooses its own address and may reach
   * another server, so its answer counts only once the node holds its port.
   */
  #obstacle(): string | undefined {
    const missing = this.#sidecars.whatIsMissing;
    if (missing !== undefined || this.#options.manifest.connect === undefined) return missing;
    if (this.#listening === this.#incarnation) return undefined;
    const stray = this.#whyPortIsNotHeld();
    if (stray === undefined) this.#listening = this.#incarnation;
    return stray?.reason;
  }

  #whyPortIsNotHeld(): StrayPort | undefined {
    return whyPortIsNotHeld(this.processIds(), this.place, this.#options.manifest.ports[0]!.name);
  }

  /** Waits until the node stops answering. A signal misses a server that does not descend from the command, as in a container. */
  async outOfService(signal: AbortSignal): Promise<void> {
    if (this.state === 'paused' && this.#isPortPaused()) return;
    const readiness = () => Promise.race([this.#client.readiness(), delay(ANSWER_MS, 'no answer')]);
    const what = `its process was ${this.state}: the command in the manifest has to be the node itself`;
    return untilOutOfService({ name: this.name, readiness }, what, signal);
  }

  /**
   * Whether the paused processes hold the node's port. This is quicker than waiting for a request to time out. Also, a paused
   * node without a readiness path would seem ready, because the kernel still accepts its connections.
   */
  #isPortPaused(): boolean {
    const { paths, ports } = this.#options.manifest;
    const port = this.place.ports[ports[0]!.name]!;
    // `portOwner` does not see into a node's network namespace.
    if (listeningPorts(this.processIds())?.includes(port)) return true;
    if (readyPath({ paths }) !== undefined) return false;
    const owner = portOwner(port);
    return owner !== undefined && this.processIds().includes(owner.pid);
  }

  /** Whether a client's request through this node succeeds, which needs a working cluster. */
  serves(timeoutMs: number, signal?: AbortSignal): Promise<boolean> {
    return this.#client.serves(timeoutMs, signal);
  }

  async hasRole(role: string): Promise<boolean> {
    return this.state === 'running' && (await this.#client.hasRole(role));
  }

  /** The last lines logged since this orchestrator last started the node. */
  logTail(lines: number): string {
    return this.#lastStarted?.logTail(lines) ?? '';
  }

  #requireIncarnation(what: string): Incarnation {
    if (this.#incarnation === undefined || this.state === 'stopped')
      throw new Error(`${this.name} is stopped and cannot ${what}`);
    return this.#incarnation;
  }
}
