/** `fault list`, `inject`, `heal`: faults in a cluster that `up` started. */

import { setTimeout as delay } from 'node:timers/promises';
import type { SystemManifest } from '../../../api/system.ts';
import { Prng } from '../../../basics/prng.ts';
import { suggestion } from '../../../basics/suggestion.ts';
import { type ProcessNode, ProxyNetwork } from '../../backends/index.ts';
import { createFaults } from '../../faults/injectors.ts';
import { NodeFaultState } from '../../faults/node_faults.ts';
import { sidesOf, targetsOf } from '../../faults/target.ts';
import type { Effect, Faults, Heal } from '../../faults/types.ts';
import { missingFor } from '../../inputs/scenario/fault_support.ts';
import { parseLoneFault } from '../../inputs/scenario/lone_fault.ts';
import { GamedayError } from '../../model/error.ts';
import { EXIT, type ExitCode } from '../../model/exit_code.ts';
import { FAULT_KINDS, FAULTS, PARAMETER_NAMES, type ParameterName, POINT_PARAMETERS } from '../../model/fault_kinds.ts';
import { describeParameters, type FaultPlan } from '../../model/scenario.ts';
import { durationLiteral } from '../../model/units.ts';
import { columns } from '../../print/columns.ts';
import { ToxiproxyApi } from '../../programs/toxiproxy.ts';
import { noteFault } from '../../report/index.ts';
import type { AttachedCluster } from '../../standing/index.ts';
import { standingSystem } from '../cli/cluster_choice.ts';
import { standingClusters } from '../cli/clusters_seen.ts';
import { type Context, commandFor, note, print, printJson, programName } from '../cli/context.ts';
import type { SystemFlags } from '../cli/system_choice.ts';
import { notRunningError } from '../cluster/running.ts';

export type InjectFlags = SystemFlags & { readonly for?: string } & Readonly<Partial<Record<ParameterName, string>>>;

const READY_MS_MAX = 15_000;
const POLL_MS = 100;

export async function faultListCommand(
  context: Context,
  flags: SystemFlags & { readonly json: boolean },
): Promise<ExitCode> {
  const attached = await attach(context, flags);
  const rows = FAULT_KINDS.map((kind) => {
    const { needs = [] } = FAULTS[kind];
    const takes = (FAULTS[kind].takes ?? []).filter((name) => name !== 'clients' && !isOfCrashPoint(kind, name));
    const parameters = [...needs.map((name) => `--${name}`), ...takes.map((name) => `[--${name}]`)].join(' ');
    return { kind, available: availability(attached, kind), parameters };
  });
  if (flags.json) printJson(context, { faults: rows });
  else {
    const cells = rows.map(({ kind, available, parameters }) => [
      kind,
      parameters,
      // The rest of the reason is a remedy, which is the same in many rows.
      available === true ? 'yes' : `no, ${available.split(': ', 1)[0]}`,
    ]);
    print(context, columns([['fault', 'parameters', 'available'], ...cells]));
  }
  return EXIT.pass;
}

export async function faultInjectCommand(
  context: Context,
  kind: string,
  target: string,
  flags: InjectFlags,
): Promise<ExitCode> {
  const known = FAULT_KINDS.find((each) => each === kind);
  if (known === undefined)
    throw new GamedayError(
      'USAGE',
      `unknown fault "${kind}"${suggestion(kind, FAULT_KINDS) || '.'} \`${programName(context)} fault list\` shows them all`,
    );
  const attached = await attach(context, flags);
  const available = availability(attached, known);
  if (available !== true) throw new GamedayError('FAULT_UNAVAILABLE', `${kind} is not available: ${available}`);
  const plan = parseFault(attached, known, target, flags);
  if (flags.for === undefined && FAULTS[known].byHand === 'with --for')
    throw new GamedayError('USAGE', `${kind} needs a duration, such as --for 10s`);
  const heal = await inject(context, attached, plan, flags.for === undefined);
  if (flags.for === undefined) {
    attached.cluster.release();
    if (!FAULTS[known].needsNoHeal) note(context, `it lasts until \`${programName(context)} fault heal\``);
    return EXIT.pass;
  }
  const { signal } = context.signals;
  await delay(plan.healAfterMs, undefined, { signal }).catch(() => undefined);
  // Nodes that were started for the heal stay when this command ends.
  await heal().finally(() => attached.cluster.release());
  print(context, `healed${signal.aborted ? ' early' : ''}`);
  signal.throwIfAborted();
  return EXIT.pass;
}

export async function faultHealCommand(context: Context, flags: SystemFlags): Promise<ExitCode> {
  const attached = await attach(context, flags);
  const { context: attachedTo, manifest, cluster, standing, faultToken } = attached;
  if (standing.links) await new ToxiproxyApi(standing.links.api).reset();
  for (const node of cluster.inStartOrder) {
    // Resume every running node: a child process may be paused although the main process is not.
    if (node.state === 'stopped') await node.start();
    else await node.resume();
  }
  const deadline = performance.now() + READY_MS_MAX;
  // Clear the nodes' own faults. A node that has just started may not answer yet, so this retries.
  if (faultToken !== undefined) await Promise.all(cluster.nodes.map((node) => clearNodeFaults(node, deadline)));
  noteFault(observersFolder(attached), { healedAt: Date.now() });
  while ((await cluster.readyCount()) < cluster.nodes.length) {
    if (performance.now() > deadline) break;
    await delay(POLL_MS, undefined, { signal: context.signals.signal });
  }
  cluster.release();
  const ready = await cluster.readyCount();
  print(context, `${ready} of ${cluster.nodes.length} nodes ready`);
  if (ready < cluster.nodes.length) note(context, `\`${commandFor(attachedTo, 'status', manifest.name)}\` shows them`);
  return ready === cluster.nodes.length ? EXIT.pass : EXIT.fail;
}

async function clearNodeFaults(node: ProcessNode, deadline: number): Promise<void> {
  for (;;) {
    try {
      await node.applyFaults({});
      return;
    } catch (error) {
      // A node that has ended again, such as a damaged one, has no faults left. `status` says why it ended.
      if (node.state === 'stopped') return;
      if (performance.now() > deadline) throw error;
      await delay(POLL_MS);
    }
  }
}

interface Attached extends AttachedCluster {
  /** The context in which the system is known. */
  readonly context: Context;
  readonly manifest: SystemManifest;
  readonly faults: Faults;
}

/** Attaches to the cluster of the named system, or of the only one that is running. */
async function attach(command: Context, { system }: SystemFlags): Promise<Attached> {
  const { context, name } = await standingSystem(command, system);
  const manifest = await context.systems.manifest(name);
  const attached = standingClusters(context).attach(manifest, context.systems.home);
  if (attached === undefined) throw notRunningError(context, name, '--links --faults');
  return { ...attached, context, manifest, faults: await createInjectors(context, attached, manifest) };
}

function observersFolder({ context, manifest }: Attached): string {
  return standingClusters(context).observersFolder(manifest.name);
}

async function createInjectors(
  context: Context,
  { cluster, standing, faultToken }: AttachedCluster,
  manifest: SystemManifest,
): Promise<Faults> {
  const nodeState = new NodeFaultState();
  for (const node of cluster.nodes) {
    if (faultToken === undefined || node.state !== 'running') continue;
    const before = await manifest.nodeFaults?.read(node.url, faultToken).catch(() => undefined);
    if (before !== undefined) nodeState.assume(node, before);
  }
  const restart = (flag: string) =>
    `the cluster was started without ${flag}: run \`${commandFor(context, 'down', manifest.name)}\`, then \`${commandFor(context, 'up', manifest.name, flag)}\``;
  const proxies = standing.links && { api: new ToxiproxyApi(standing.links.api), dialled: standing.links.plan };
  return createFaults({
    manifest,
    nodeState,
    hasFaultEndpoints: faultToken !== undefined,
    cluster: { all: cluster.all, network: proxies && new ProxyNetwork(proxies, cluster.all) },
    remedy: { links: restart('--links'), nodes: restart('--faults') },
  });
}

function availability({ manifest, faults }: Attached, kind: FaultPlan['kind']): true | string {
  const lack = missingFor(kind, manifest);
  if (lack !== undefined) return `${manifest.name} does not support it: its manifest has no ${lack}`;
  return FAULTS[kind].byHand === undefined ? 'only in scenarios' : faults[kind].available();
}

/** Whether the parameter belongs to a crash point of this kind, which cannot be injected by hand. */
function isOfCrashPoint(kind: FaultPlan['kind'], name: ParameterName): boolean {
  return FAULTS[kind].takes?.includes('before_call') === true && [...POINT_PARAMETERS, 'process'].includes(name);
}

function parseFault(
  { manifest, standing }: Attached,
  kind: FaultPlan['kind'],
  target: string,
  flags: InjectFlags,
): FaultPlan {
  if (flags.file !== undefined && isOfCrashPoint(kind, 'file'))
    throw new GamedayError('USAGE', `${kind} has no --file: crash points work only in scenarios`);
  const { system: _, for: healAfter = FAULTS[kind].needsNoHeal ? undefined : '1s', ...parameters } = flags;
  const rate = kind === 'clock_skew' && flags.rate !== undefined ? { rate: Number(flags.rate) } : {};
  const fault = { name: 'by-hand', [kind]: target, heal_after: healAfter, ...parameters, ...rate };
  const lone = parseLoneFault(fault, manifest, standing.nodes.length);
  if (!lone.ok) throw new GamedayError('USAGE', lone.mistakes.map(withFlags).join('\n'));
  return lone.plan;
}

/** Rewrites the scenario's field names in an error message as flags. */
function withFlags(mistake: string): string {
  return mistake.replaceAll(/`(\w+)`/g, (field, name) =>
    PARAMETER_NAMES.some((each) => each === name) ? `--${name}` : field,
  );
}

function showWarnings(context: Context, kind: string, { noEffect, deviation }: Effect): void {
  if (deviation !== undefined) note(context, `warning: ${deviation}`);
  if (noEffect !== undefined) note(context, `warning: the ${kind} had no effect: ${noEffect}`);
}

async function inject(context: Context, attached: Attached, plan: FaultPlan, isLasting: boolean): Promise<Heal> {
  const { cluster, faults } = attached;
  const { kind, target, parameters, healAfterMs } = plan;
  const seed = Date.now();
  const { signal } = context.signals;
  const nodes = await targetsOf(plan, cluster.all, new Prng(seed));
  if (nodes.length === 0) throw new GamedayError('FAULT_UNAVAILABLE', `no running node matches the target "${target}"`);
  const groups = sidesOf(plan, nodes, cluster.all);
  // The name is unique, so that each of several concurrent commands heals only its own fault.
  const heal = await faults[kind].inject({
    name: `by-hand-${seed}`,
    ...(groups === undefined ? { nodes } : { nodes: cluster.all, groups }),
    parameters,
    seed,
    signal,
    struck: () => {},
    note: (finding) => showWarnings(context, kind, finding),
  });
  const injectedAt = Date.now();
  const indices = nodes.filter((node) => cluster.nodes.some((each) => each === node)).map(({ index }) => index);
  const struck = indices.length > 1 ? { nodes: indices } : { node: indices[0] };
  noteFault(observersFolder(attached), { fault: { name: kind, kind, target, parameters, injectedAt, ...struck } });
  const how = describeParameters(parameters);
  const targets = nodes.map(({ name }) => name).join(', ');
  print(
    context,
    `${kind}${how && ` (${how})`} on ${targets}${isLasting ? '' : ` for ${durationLiteral(healAfterMs)}`}`,
  );
  return async () => {
    await heal();
    noteFault(observersFolder(attached), { healedAt: Date.now(), of: injectedAt });
  };
}
