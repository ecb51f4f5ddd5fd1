/** Nodes as processes of this machine: starts those that a manifest describes, and stops them. */

import { mkdirSync, rmSync } from 'node:fs';
import { join } from 'node:path';
import type { ClusterPlan, LinkPlan, NodePlace } from '../../../api/system.ts';
import { Bridge } from '../../members/bridge/bridge.ts';
import { untilWritable } from '../../members/bridge/first_write.ts';
import type { HookProcess } from '../../members/bridge/hook.ts';
import { staysInForeground, waitUntilReady } from '../../members/readiness.ts';
import type { Cluster, ClusterOptions } from '../../members/types.ts';
import { GamedayError, hasCode } from '../../model/error.ts';
import { fileNameOf, groupsOf, membersOf } from '../../model/groups.ts';
import { assertFitsLoopback } from '../../model/isolation.ts';
import { dialledLinks } from '../../model/links.ts';
import { remainingNodes } from '../../model/permanent_faults.ts';
import { forAll, forEachDisk } from '../../programs/disk/node_disks.ts';
import { type PortReservation, reservePorts } from '../../programs/process/ports.ts';
import { ensureSecret, storedSecret } from '../stored_secret.ts';
import { ClusterSetUp } from './cluster_set_up.ts';
import { membershipHooks, ProcessMembership } from './membership.ts';
import { ProcessNode } from './node.ts';
import { Roster } from './roster.ts';
import { startGroups } from './start_groups.ts';

/** The options that new and adopted clusters share. */
type NodesOptions = Omit<ClusterOptions, 'readyTimeoutMs' | 'signal' | 'onReady' | 'onMissing' | 'ports' | 'openLinks'>;

const HOST = '127.0.0.1';
const STARTS_MAX = 3;
const OTHER_PORT_HINT =
  'the ports in `node.ports` were free, so the command seems to use another one, which belongs to a running server: let it listen only on `node.ports`';

export class ProcessCluster implements Cluster {
  readonly nodes: readonly ProcessNode[];
  /** The members of the groups that take no load. */
  readonly backing: readonly ProcessNode[];
  /** The first members of each group, in the order in which the groups start. */
  readonly groups: ReadonlyMap<string, readonly ProcessNode[]>;
  readonly all: readonly ProcessNode[];
  readonly plan: ClusterPlan;
  readonly roster: Roster;
  readonly hooks: HookProcess;
  readonly bridge: Bridge | undefined;

  constructor(options: NodesOptions, plan: ClusterPlan, bridge: Bridge | undefined) {
    this.roster = new Roster(plan, options.added);
    this.hooks = membershipHooks(options, plan);
    const all = makeNodes(options, plan, this, bridge);
    this.bridge = bridge;
    this.plan = plan;
    this.all = all;
    this.nodes = all.filter(({ service }) => service === undefined);
    this.backing = all.filter(({ service }) => service !== undefined);
    const members = membersOf(options.manifest, options);
    const named = (name: string) => remainingNodes(all).filter(({ index }) => members[index]!.group.name === name);
    this.groups = new Map(groupsOf(options.manifest).map(({ name }) => [name, named(name)]));
  }

  get inStartOrder(): ProcessNode[] {
    return [...this.groups.values()].flat();
  }

  /** Resolves when every node is ready. Nothing is left running when it rejects. */
  static async start(options: ClusterOptions): Promise<ProcessCluster> {
    if (options.network === undefined) assertFitsLoopback(options.manifest);
    for (let attempt = 1; ; attempt += 1) {
      try {
        return await startOnce(options);
      } catch (error) {
        if (!hasCode(error, 'CLUSTER_START') || error.details.reason !== 'EADDRINUSE') throw error;
        if (options.ports !== undefined || attempt === STARTS_MAX)
          throw new GamedayError('CLUSTER_START', error.message, { ...error.details, hint: OTHER_PORT_HINT });
        // Another process took a port before the node could bind it. Peers know each other by port, so all start afresh.
        rmSync(options.dataDirectory, { recursive: true, force: true });
      }
    }
  }

  /** A cluster on the ports of an earlier start. The caller adds the running processes with `adopt`. */
  static of(
    options: NodesOptions & Pick<ClusterPlan, 'links'>,
    ports: readonly Readonly<Record<string, number>>[],
  ): ProcessCluster {
    return new ProcessCluster(options, planOf(options, ports, options.links), Bridge.adopt(options));
  }

  get running(): boolean {
    return this.all.some((node) => node.state !== 'stopped');
  }

  async readyCount(): Promise<number> {
    const ready = await Promise.all(this.nodes.map((node) => node.isReady()));
    return ready.filter(Boolean).length;
  }

  /** Lets the nodes keep running after the orchestrator ends. */
  release(): void {
    for (const node of this.all) node.release();
    this.bridge?.release();
  }

  /**
   * Ends all nodes within `graceMs` in total. They stop one by one: a leader hands over to a peer when it is told to stop, and if all stop
   * at once it waits for a timeout (etcd: 7 s).
   */
  async stop(graceMs: number): Promise<void> {
    const deadline = performance.now() + graceMs;
    const errors: unknown[] = [];
    await Promise.all([this.bridge?.stop(), this.hooks.stop()]);
    for (const node of this.all)
      await node.terminate(Math.max(0, deadline - performance.now())).catch((error: unknown) => errors.push(error));
    await this.#stopWatchers();
    await forEachDisk(this.all, (disk) => disk.remove()).catch((error: unknown) => errors.push(error));
    if (errors.length > 0) throw errors[0];
  }

  async discard(): Promise<void> {
    await Promise.all([this.bridge?.stop(), this.hooks.stop()]);
    const ended = forAll<ProcessNode, unknown>(this.all, (node) =>
      node.state === 'stopped' ? node.terminate(0) : node.kill(),
    );
    await ended.finally(() => this.#stopWatchers()).finally(() => forEachDisk(this.all, (disk) => disk.discard()));
  }

  #stopWatchers(): Promise<unknown> {
    return Promise.all(this.all.map(({ calls }) => calls?.watcher.stop()));
  }
}

async function startOnce(options: ClusterOptions): Promise<ProcessCluster> {
  mkdirSync(options.logDirectory, { recursive: true });
  const names = membersOf(options.manifest, options).map(({ group }) => group.ports.map(({ name }) => name));
  const reservation = options.ports ? undefined : await reservePorts(names.flat().length);
  let up = false;
  // `waitUntilReady` reports a node that exits during the start, so the callback does not.
  const onUnexpectedExit: ClusterOptions['onUnexpectedExit'] = (...ended) => up && options.onUnexpectedExit(...ended);
  ensureSecret(options.dataDirectory);
  const ports = options.ports ?? portsByNode(reservation!, names);
  const places = planOf(options, ports, undefined);
  const links = await options.openLinks?.(dialledLinks(options.manifest, places)).catch(async (error: unknown) => {
    await reservation?.release();
    throw error;
  });
  const plan = planOf(options, ports, links);
  await reservation?.release();
  const bridge = await Bridge.start(options, plan);
  const guarded = bridge?.guard(options) ?? options;
  const cluster = new ProcessCluster({ ...options, onUnexpectedExit }, plan, bridge);
  try {
    await forEachDisk(cluster.all, (disk) => disk.prepare());
    if (options.changesMembers && groupsOf(options.manifest).some(({ membership }) => membership))
      await cluster.hooks.keep();
    for (const position of options.added ?? []) await cluster.all[position]!.membership!.setOutside(true);
    const { onMissing: _, ...strict } = guarded;
    const silent = { ...strict, onReady: () => undefined };
    const setUp = new ClusterSetUp(cluster.all, cluster.roster.planFor(), guarded);
    const nodes = remainingNodes(cluster.nodes);
    await startGroups(cluster.groups, setUp, silent);
    await waitUntilReady(nodes, guarded);
    await untilWritable(bridge, nodes, options);
    // The servers may now be replicating what the nodes created on them.
    await waitUntilReady(remainingNodes(cluster.backing), silent);
    // After this sync, a power failure loses only what was written under load, however long the kernel keeps unsynced data.
    await forEachDisk(cluster.all, (disk) => disk.sync());
    // A sidecar may fail just after its node has become ready.
    if (groupsOf(options.manifest).some(({ sidecars }) => sidecars)) await staysInForeground(cluster.all);
    for (const node of cluster.nodes) if (node.state === 'stopped') node.discardSetUp();
    setUp.finish();
    up = true;
    return cluster;
  } catch (error) {
    await cluster.stop(500);
    for (const node of cluster.all) node.discardSetUp();
    throw error;
  }
}

function portsByNode({ ports }: PortReservation, names: readonly (readonly string[])[]): Record<string, number>[] {
  let taken = 0;
  return names.map((own) => Object.fromEntries(own.map((name) => [name, ports[taken++]!])));
}

function planOf(
  options: NodesOptions,
  ports: readonly Readonly<Record<string, number>>[],
  links: readonly LinkPlan[] | undefined,
): ClusterPlan {
  const { dataDirectory, faultToken, tools = {}, manifest, count, hostNodes, otlpEndpoint, traceRatio } = options;
  const places = membersOf(manifest, options).map(
    (member): NodePlace => ({
      index: member.index,
      ...(manifest.groups && { group: member.group.name, id: member.position }),
      host: options.network?.host(member.position) ?? HOST,
      ports: ports[member.position]!,
      dataDirectory: join(dataDirectory, fileNameOf(member)),
    }),
  );
  return {
    parameters: options.parameters,
    programFolders: options.programFolders,
    nodes: places.slice(0, count),
    hostNodes,
    backing: places.length > count ? places.slice(count) : undefined,
    sharedDirectory: dataDirectory,
    secret: storedSecret(dataDirectory),
    tools,
    links,
    faultToken,
    otlpEndpoint,
    traceRatio,
  };
}

function makeNodes(
  options: NodesOptions,
  plan: ClusterPlan,
  { roster, hooks }: Pick<ProcessCluster, 'roster' | 'hooks'>,
  bridge: Bridge | undefined,
): ProcessNode[] {
  const { manifest, earlier, registry, onUnexpectedExit, logDirectory, network, diskBytes } = options;
  const common = {
    manifest,
    plan,
    roster,
    registry,
    network,
    diskBytes,
    callWatcher: options.callWatcher,
    onUnexpectedExit,
    workingDirectory: options.home,
  };
  const places = [...plan.nodes, ...(plan.backing ?? [])];
  const all: ProcessNode[] = membersOf(manifest, options).map((member) => {
    const { group, position } = member;
    return new ProcessNode({
      ...common,
      member,
      versions: options.versions,
      place: places[position]!,
      earlier: group.takesLoad ? earlier : undefined,
      bridgeUrl: group.connect && bridge?.urlOf(position),
      logFile: join(logDirectory, `${fileNameOf(member)}.log`),
      membership: (node) => new ProcessMembership(node, { ...options, member, roster, hooks, bridge, all: () => all }),
    });
  });
  return all;
}
