/** A member that runs as processes of this machine. */

import { join } from 'node:path';
import type { ClusterPlan, NodeCommand, NodePlace } from '../../../api/system.ts';
import { portOwner } from '../../../basics/port_owner.ts';
import { setUpOrder } from '../../members/cluster_set_up.ts';
import type {
  Address,
  Ends,
  Execution,
  LocalProcesses,
  Log,
  Member,
  MemberData,
  NodeState,
  Shell,
  Usage,
} from '../../members/member.ts';
import type { NodeClient } from '../../members/node_client.ts';
import { moveDataAside, type Roster } from '../../members/roster.ts';
import type { ClusterNode, ClusterOptions } from '../../members/types.ts';
import { fileNameOf, type Member as GroupMember, manifestOfGroup, urlOfPlace } from '../../model/groups.ts';
import { sidecarName } from '../../model/members.ts';
import { hasSecret } from '../../model/secret.ts';
import { REMAINS_GRACE_MS } from '../../model/stop_timeout.ts';
import { CallWatcher } from '../../programs/call_watcher/watcher.ts';
import { Disk } from '../../programs/disk/disk.ts';
import { AdoptedProcess, type NodeProcess } from '../../programs/process/adopted.ts';
import { OwnControlGroup } from '../../programs/process/control_groups.ts';
import { Incarnation } from '../../programs/process/incarnation.ts';
import { listeningPorts } from '../../programs/process/listening.ts';
import type { ProcessTable } from '../../programs/process/process_table.ts';
import { type Ending, isRunning } from '../../programs/process/process_tree.ts';
import { execBeside } from './exec.ts';
import { type ExporterOptions, redirectCommand } from './exporters.ts';
import { prepareCommands, runSetUp } from './hook_commands.ts';
import { holdsSecret, type Launch, launcher } from './launcher.ts';
import { type Commands, commandsOf, lastingOf } from './node_commands.ts';
import { NodeData } from './node_data.ts';
import { PortSearch, whyPortIsNotHeld } from './own_port.ts';
import { untilPidFilesAreStale } from './pid_files.ts';
import { RunningCommand } from './running_command.ts';
import { ProcessUpgrades } from './upgrades.ts';
import { usageOfMember } from './usage.ts';

export type ProcessNode = ClusterNode<ProcessMember>;

type MemberOptions = Pick<
  ClusterOptions,
  | 'manifest'
  | 'earlier'
  | 'versions'
  | 'registry'
  | 'home'
  | 'logDirectory'
  | 'network'
  | 'diskBytes'
  | 'callWatcher'
  | 'limited'
> &
  ExporterOptions & { readonly roster: Roster };

export class ProcessMember implements Member, LocalProcesses, MemberData {
  readonly name: string;
  readonly group: string;
  readonly address: Address;
  readonly ends: Ends;
  readonly log: Log;
  readonly processes: LocalProcesses = this;
  readonly data: MemberData = this;
  readonly sidecars: readonly RunningCommand[];
  readonly disk: Disk | undefined;
  readonly calls: CallWatcher | undefined;
  readonly limits: OwnControlGroup | undefined;
  readonly upgrades: ProcessUpgrades;
  readonly #options: MemberOptions & { readonly place: NodePlace; readonly logFile: string };
  readonly #position: number;
  readonly #server: RunningCommand;
  /** The server and the sidecars. Whatever Gameday does to the member, it does to each. */
  readonly #all: readonly RunningCommand[];
  readonly #launch: Launch;
  readonly #data: NodeData;
  #portSearch: PortSearch | undefined;
  /** True between a set-up and the start that follows it. A set-up may leave the directory empty. */
  #isSetUp = false;
  /** Whether this process has filled the data directory by a set-up or with files. */
  #hasPreparedData = false;
  /** The commands for the next start. The manifest is asked once for each start. */
  #next: Commands | undefined;
  #started: Commands | undefined;
  /** Ends the set-up in progress. */
  #stopSetUp: (() => Promise<void>) | undefined;
  /** The process that was seen to listen on the first port. */
  #listeningPid: number | undefined;

  constructor({ name, group, position }: GroupMember, options: MemberOptions) {
    const { plan, network, registry, diskBytes, callWatcher } = options;
    const manifest = manifestOfGroup(options.manifest, group);
    const places = [...plan.nodes, ...(plan.backing ?? [])];
    const place = places[position]!;
    const logFile = join(options.logDirectory, `${fileNameOf({ name })}.log`);
    this.#options = { ...options, manifest, place, logFile, earlier: group.takesLoad ? options.earlier : undefined };
    this.#position = position;
    this.name = name;
    this.group = group.name;
    this.address = { url: urlOfPlace(manifest, place), place };
    this.disk = diskBytes === undefined ? undefined : new Disk(place.dataDirectory, diskBytes);
    this.calls = callWatcher === undefined ? undefined : new CallWatcher(callWatcher, name, place.dataDirectory);
    this.limits = options.limited?.length ? new OwnControlGroup(options.limited) : undefined;
    const wrap = network && ((words: readonly string[]) => network.wrap(position, words));
    const ownValues = () => this.upgrades.values;
    const hasPeers = places.filter((each) => each.group === place.group).length > 1;
    const instance = group.takesLoad ? String(position) : fileNameOf({ name });
    const sender = { name: place.group ?? manifest.name, instance: hasPeers ? instance : undefined };
    const redirect = (command: NodeCommand) => redirectCommand(command, sender, options);
    this.#launch = launcher({ place, plan, registry, workingDirectory: options.home, redirect, wrap, ownValues });
    this.#data = new NodeData(
      place.dataDirectory,
      places.map(({ dataDirectory }) => dataDirectory),
    );
    this.upgrades = new ProcessUpgrades({
      processes: this,
      first: plan,
      versions: options.versions,
      data: this.#data,
      commandsWith: (values) => lastingOf(this.#askManifest(values)),
    });
    const prefix = async () => [...(this.limits?.prefix() ?? []), ...((await this.calls?.prefix()) ?? [])];
    const launch = async () => this.#launch(name, this.#started!.server, logFile, await prefix());
    this.#server = new RunningCommand({ name, group: group.name, logFile, registry, launch });
    this.ends = this.#server.ends;
    this.log = this.#server.log;
    this.sidecars = Object.keys(manifest.sidecars ?? {}).map((sidecar) => this.#makeSidecar(sidecar));
    this.#all = [this.#server, ...this.sidecars];
  }

  #makeSidecar(group: string): RunningCommand {
    return new RunningCommand({
      name: sidecarName(group, this.name),
      group,
      logFile: this.log.file.replace(/\.log$/, `.${group}.log`),
      registry: this.#options.registry,
      launch: (name, file) => this.#launch(name, (this.#started ?? this.#askManifest()).sidecars.get(group)!, file),
    });
  }

  /** A member runs as long as its server's command does. */
  get state(): NodeState {
    return this.#server.state;
  }

  get pid(): number {
    return this.#server.pid;
  }

  get affected(): number {
    return this.#all.reduce((sum, { affected }) => sum + affected, 0);
  }

  get isInBackground(): boolean {
    return this.#server.isInBackground;
  }

  ids(table?: ProcessTable): number[] {
    return this.#all.flatMap((command) => command.ids(table));
  }

  usage(pids: readonly number[] = this.ids()): Promise<Usage | undefined> {
    const { place, network } = this.#options;
    const { pid, disk } = this;
    return usageOfMember(pids, { pid, disk, dataDirectory: place.dataDirectory, hasOwnNetwork: network !== undefined });
  }

  get needsSetUp(): boolean {
    return this.#options.manifest.setUp !== undefined && this.#data.isBlank && this.#commands().setUp.length > 0;
  }

  /** Whether the next start begins without data. */
  get isBlank(): boolean {
    return this.#data.isBlank;
  }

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
    const { place, registry } = this.#options;
    await this.#endLeftovers();
    await this.disk?.prepare();
    await untilPidFilesAreStale(place.dataDirectory);
    const startedMeanwhile = registry.sharedAs(this.name).find(isRunning);
    if (startedMeanwhile !== undefined) return this.adopt(new AdoptedProcess(startedMeanwhile));
    const commands = this.#commands();
    await this.#prepare(commands);
    this.#isSetUp = false;
    this.#next = undefined;
    this.#started = commands;
    for (const command of this.#all) await command.start();
  }

  /** Reports it if an adopted command ends by itself. */
  watchForExit(): void {
    for (const command of this.#all) command.watchForExit();
  }

  #commands(): Commands {
    this.#next ??= this.#askManifest();
    return this.#next;
  }

  #askManifest(values = this.upgrades.values): Commands {
    const { manifest, earlier, roster } = this.#options;
    const place = roster.placeAt(this.#position);
    // A new node has the current release.
    const starts = { manifest, earlier: this.upgrades.isCurrent || place.joins ? undefined : earlier };
    return commandsOf(place, { ...roster.planFor(this.#position), ...values }, starts);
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
    data.begin(server.user);
    if (setUp.length > 0 || lasting.some(holdsSecret)) data.makePrivate();
    const order = setUpOrder('setUp', manifest, { name: this.name, logFile, signal });
    const done = runSetUp(setUp, { ...order, data, launch: this.#launch, registry });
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
    if (!registry.sharedAs(this.name).some(isRunning)) this.#adoptSidecars();
    await this.terminate(REMAINS_GRACE_MS);
    for (const entry of registry.sharedAs(this.name))
      if (!isRunning(entry)) await new Incarnation(new AdoptedProcess(entry), registry).terminate(REMAINS_GRACE_MS);
  }

  /** Takes over a process that an earlier command started, and its sidecars. */
  adopt(process: NodeProcess): void {
    if (this.state !== 'stopped') throw new Error(`${this.name} is ${this.state} and has a process`);
    this.#server.adopt(process);
    this.#adoptSidecars();
  }

  #adoptSidecars(): void {
    const { registry } = this.#options;
    for (const sidecar of this.sidecars) {
      const { name, pid } = sidecar;
      const entry = registry.sharedAs(name).at(-1) ?? registry.processes.findLast((each) => each.name === name);
      if (entry !== undefined && entry.pid !== pid) sidecar.adopt(new AdoptedProcess(entry));
    }
  }

  /** A disk stall ends only after the signal, so blocked writes never happen. */
  async kill(): Promise<void> {
    if (this.state === 'stopped') throw new Error(`${this.name} is stopped and cannot be killed`);
    await Promise.all([...this.#all.map((command) => command.kill()), this.disk?.endStall()]);
  }

  async terminate(graceMs: number, interruption?: AbortSignal): Promise<Ending> {
    if (this.#stopSetUp !== undefined) await this.#stopSetUp();
    if (this.#all.every(({ pid }) => pid === 0)) return 'in order';
    this.calls?.release(this.pid);
    const ending = Promise.all(this.#all.map((command) => command.terminate(graceMs, interruption)));
    const [endings] = await Promise.all([ending, this.disk?.endStall()]);
    return endings.includes('killed') ? 'killed' : 'in order';
  }

  /** Lets the member keep running after the orchestrator ends. */
  release(): void {
    for (const command of this.#all) command.release();
  }

  async pause(): Promise<void> {
    if (this.state !== 'running') throw new Error(`${this.name} is ${this.state} and cannot be paused`);
    const paused = await Promise.allSettled(this.#all.map((command) => command.pause()));
    const failed = paused.find((result) => result.status === 'rejected');
    if (failed === undefined) return;
    for (const command of this.#all) command.continue();
    throw failed.reason;
  }

  resume(): void {
    this.#server.resume(this.sidecars);
  }

  async renew(): Promise<void> {
    await this.#endLeftovers();
    await this.disk?.remove();
    moveDataAside(this.#options.place);
    await this.disk?.prepare();
  }

  /** The command has the folder, the variables, the account and the network of the server. */
  readonly exec = ([command, ...words]: readonly string[], fault: string): Promise<Execution> => {
    const { logDirectory, registry } = this.#options;
    const own = { ...(this.#started ?? this.#askManifest()).server, command: command!, arguments: words };
    const launch = (file: string) =>
      this.#launch(`the command of ${fault} in ${this.name}`, own, file, this.limits?.prefix());
    return execBeside(launch, join(logDirectory, `exec.${fault}.${fileNameOf(this)}.log`), registry);
  };

  openShell(commands: readonly NodeCommand[], directory: string, plan: ClusterPlan): Shell {
    const { place, registry } = this.#options;
    const host = { index: this.#position, place };
    const prepared = prepareCommands(commands, { ...this.#options, directory, host, plan });
    return (some, order) => runSetUp(some, { ...order, ...prepared, registry });
  }

  /** The manifest's `connect` chooses its own address and may reach another server, so it is asked once the node holds its port. */
  async readiness(client: Pick<NodeClient, 'readiness' | 'listens'>, needsReason: boolean): Promise<true | string> {
    if (this.state !== 'running') return client.readiness();
    const { manifest, place } = this.#options;
    const findStrayPort = () => whyPortIsNotHeld(this.ids(), place, manifest.ports[0]!.name);
    if (manifest.connect !== undefined && this.#listeningPid !== this.pid) {
      this.#portSearch ??= new PortSearch(() => client.listens());
      if (!needsReason && !(await this.#portSearch.isDue())) return 'it is not listening';
      // Mostly the command itself listens, and the search for its descendants reads all processes of the machine.
      const port = place.ports[manifest.ports[0]!.name]!;
      const stray = listeningPorts([this.pid], port)?.includes(port) ? undefined : findStrayPort();
      if (stray !== undefined) return stray.reason;
      this.#listeningPid = this.pid;
    }
    const answer = await client.readiness();
    if (answer === true || manifest.connect !== undefined || !needsReason) return answer;
    const stray = findStrayPort();
    return stray?.isElsewhere ? `${answer}; ${stray.reason}` : answer;
  }

  /** A signal misses a server that does not descend from the command, as in a container. */
  async verifyDown(): Promise<true | string> {
    if (this.state === 'paused' && this.#isPortPaused()) return true;
    return `its process was ${this.state}: the command in the manifest has to be the node itself`;
  }

  /**
   * Whether the paused processes hold the node's port. This is quicker than waiting for a request to time out. Also, a paused
   * node without a readiness path would seem ready, because the kernel still accepts its connections.
   */
  #isPortPaused(): boolean {
    const { paths, ports } = this.#options.manifest;
    const port = this.address.place.ports[ports[0]!.name]!;
    // `portOwner` does not see into a node's network namespace.
    if (listeningPorts(this.ids(), port)?.includes(port)) return true;
    if (paths?.ready !== undefined) return false;
    const owner = portOwner(port);
    return owner !== undefined && this.ids().includes(owner.pid);
  }
}
