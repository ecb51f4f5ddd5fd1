/** What a search can try on a system. It is read from the place, the manifest and the flags, and learnt from the trials. */

import type { ParameterValues, SystemManifest } from '../../api/system.ts';
import { counted } from '../../basics/counted.ts';
import { isOffered, kindNamed, kindsOffered, WORKLOADS, type Workload } from '../../loadtests/workloads/list.ts';
import { claimsOf, searchSpaceOf, upgradesOf } from '../inputs/manifest/claims.ts';
import { missingFor, supportedFaults } from '../inputs/scenario/fault_support.ts';
import { type ConnectionMethods, LEADER } from '../model/bridge.ts';
import { ANYWHERE, type Place, whyNot, whyNotInjected } from '../model/capabilities.ts';
import { GamedayError } from '../model/error.ts';
import { FAULTS, type FaultKind, familyOf, TRIAL_FAULTS } from '../model/fault_kinds.ts';
import { groupsOf, NODE_GROUP } from '../model/groups.ts';
import { canBeIsolated } from '../model/isolation.ts';
import { hasLinks } from '../model/links.ts';
import { sidecarTargets } from '../model/named_targets.ts';
import { parameterValues } from '../model/parameters.ts';
import type { TrialResult } from '../model/trial.ts';
import { isJudged, whyUnjudged } from './coverage.ts';
import type { Design, Load } from './design.ts';
import { fits } from './list/moves.ts';
import type { Choices, FaultChoice, GroupChoice, Space, WorkloadChoice } from './space.ts';

const OTHER_SIZES = [1, 3, 5];
const CLUSTER_NODES_MIN = 3;
/**
 * A fault leaves the open transfers unknown, and a lost one shows only if an account has few of those. So few clients must
 * mostly transfer, or they never meet.
 */
const BANK_UNDER_FAULTS = { keys: 20, clients: 4, mix: { transfer: 4, read: 1 } };
/**
 * A key of a log or a queue is a whole stream, so a few are enough. Transactions need few keys and several clients, or
 * they never conflict.
 */
const LIMITS: Readonly<Record<string, Partial<WorkloadChoice>>> = {
  log: { keysMax: 3 },
  queue: { keysMax: 3 },
  'list-append': { keysMax: 16, clientsMin: 4, core: 'mixed', isRacy: true },
  bank: { keysMin: 2, keysMax: 16, clientsMin: 4, core: 'read', isRacy: true, underFaults: BANK_UNDER_FAULTS },
};

/** The flags that narrow a search. */
export interface Restrictions {
  readonly set?: ParameterValues;
  readonly nodes?: number;
  readonly faults?: readonly FaultKind[];
  readonly workloads?: readonly string[];
}

/** A kind of fault that this machine cannot inject. */
export interface Unavailable {
  readonly kind: FaultKind;
  readonly reason: string;
}

export class Capabilities {
  readonly #manifest: SystemManifest;
  readonly #place: Place;
  readonly #supported: readonly FaultKind[];
  readonly #restrictions: Restrictions;
  readonly #scripts: readonly Load[];
  readonly #varied: Space['varied'];
  readonly #parameters: ParameterValues;
  #unavailable: readonly Unavailable[] = [];
  /**
   * The connection's methods, by the parameters of the trial that showed them. The first entry also stands for
   * parameters that no trial has had.
   */
  readonly #methods = new Map<string, ConnectionMethods>();
  #hasLeader: boolean;
  #hasFilters = false;
  #whyNoCrashPoints: string | undefined;
  /** For each number of nodes: true once a trial was judged, or else the reason why the first one was not. */
  readonly #sizes = new Map<number, true | string>();

  /** @throws USAGE if the system cannot be searched, or not as the flags ask */
  constructor(manifest: SystemManifest, restrictions: Restrictions, scripts: readonly Load[], place = ANYWHERE) {
    this.#place = place;
    this.#manifest = manifest;
    this.#supported = supportedFaults(manifest, place);
    this.#restrictions = restrictions;
    this.#scripts = manifest.connect === undefined ? scripts : [];
    const given = parameterValues(manifest, restrictions.set) ?? {};
    const varied = Object.entries(searchSpaceOf(manifest, given).parameters ?? {}).filter(
      ([name, values]) => restrictions.set?.[name] === undefined && values.length > 0,
    );
    const usual = varied.map(([name, values]) => [name, values.includes(given[name]!) ? given[name] : values[0]]);
    this.#varied = Object.fromEntries(varied);
    this.#parameters = { ...given, ...Object.fromEntries(usual) };
    this.#hasLeader = manifest.connect === undefined && manifest.roles?.[LEADER] !== undefined;
    const refusal = this.#refusal();
    if (refusal !== undefined) throw new GamedayError('USAGE', refusal);
  }

  /** @throws FAULT_UNAVAILABLE if `--faults` names one of them */
  exclude(unavailable: readonly Unavailable[]): void {
    const named = unavailable.find(({ kind }) => this.#restrictions.faults?.includes(kind));
    if (named !== undefined) throw new GamedayError('FAULT_UNAVAILABLE', `--faults ${named.kind}: ${named.reason}`);
    this.#unavailable = unavailable;
  }

  /** Makes `latency` a usual fault without proxies, too. Call it if Gameday can build its Go programs, and the nodes are processes. */
  allowFilters(): void {
    this.#hasFilters = true;
  }

  /** @param reason why faults cannot wait for system calls here */
  excludeCrashPoints(reason: string): void {
    this.#whyNoCrashPoints = reason;
  }

  /** Returns what may be tried now. It grows and narrows with what the trials show. */
  space(): Space {
    const { nodes, hosting } = this.#manifest;
    // The manifest of one server, or of a pair, may start further nodes that know nothing of the others.
    const most = nodes.default < CLUSTER_NODES_MIN ? nodes.default : nodes.max;
    const others = hosting === undefined ? OTHER_SIZES.filter((size) => size >= nodes.min && size <= most) : [];
    const working = others.filter((size) => typeof this.#sizes.get(size) !== 'string');
    return {
      sizes:
        this.#restrictions.nodes === undefined ? [...new Set([nodes.default, ...working])] : [this.#restrictions.nodes],
      nodesMax: nodes.max,
      upgrades: upgradesOf(this.#manifest, this.#parameters),
      hostNodes: hosting?.default ?? 1,
      parameters: this.#parameters,
      varied: this.#varied,
      choices: (parameters) => this.#choices(parameters),
    };
  }

  /** The kinds that trials may have, also with other values of the parameters. */
  kindsOfFaults(): FaultKind[] {
    const { parameters, varied } = this.space();
    const others = Object.entries(varied).flatMap(([name, all]) =>
      all.map((value) => ({ ...parameters, [name]: value })),
    );
    return [...new Set([parameters, ...others].flatMap((values) => this.#wantedFaults(values)))].filter((kind) =>
      this.#isSupported(kind),
    );
  }

  /** Returns what the manifest lets end without a fault. */
  mayExit(parameters: ParameterValues): readonly string[] | undefined {
    return searchSpaceOf(this.#manifest, parameters).mayExit;
  }

  /** Whether any fault can be tried. */
  hasFaults(): boolean {
    const { sizes, hostNodes } = this.space();
    const choices = this.#choices(this.#parameters);
    return choices.faults.some(({ kind }) => fits({ kind, target: 'any' }, Math.max(...sizes) / hostNodes, choices));
  }

  /** Whether `--faults`, or else the manifest, names any fault. */
  namesFaults(): boolean {
    return (this.#namedFaults(this.#parameters) ?? []).length > 0;
  }

  /**
   * Notes what a trial has shown about the system.
   * @returns true if the trial only showed that the connection does not offer its workload
   * @throws USAGE if the connection offers none of the workloads
   */
  learn({ nodes, parameters, load }: Design, result: TrialResult): boolean {
    const { methods, hasLeader = false } = result;
    const isFirstWithMethods = methods !== undefined && !this.#methods.has(JSON.stringify(parameters));
    if (isFirstWithMethods) this.#methods.set(JSON.stringify(parameters), methods);
    this.#hasLeader ||= hasLeader;
    const offered = this.#workloads(parameters);
    if (isFirstWithMethods && !offered.some(({ name }) => name === load.workload)) {
      if (this.#workloads(this.#parameters).length > 0) return true;
      throw new GamedayError(
        'USAGE',
        `no workload can run: ${this.#lacks().join('; ')}. Add to the manifest's \`connect\``,
      );
    }
    if (isJudged(result)) this.#sizes.set(nodes, true);
    else if (!this.#sizes.has(nodes) && result.operations === 0) this.#sizes.set(nodes, whyUnjudged(result));
    return false;
  }

  /** Lists what cannot be tried, each with the reason. */
  leftOut(): string[] {
    const { sizes } = this.space();
    const byReason = Map.groupBy(TRIAL_FAULTS, (kind) => this.#whyLeftOut(kind));
    return [
      this.hasFaults() ? [] : 'every fault: none can be tried, so only the load was searched',
      [...byReason].flatMap(([reason, kinds]) => (reason === undefined ? [] : `${kinds.join(', ')}: ${reason}`)),
      this.#whyNoCrashPoints === undefined ? [] : `crash points: ${this.#whyNoCrashPoints}`,
      this.#lacks(),
      [...this.#sizes].flatMap(([size, why]) => (sizes.includes(size) ? [] : `${counted(size, 'node')}: ${why}`)),
    ].flat();
  }

  #whyLeftOut(kind: FaultKind): string | undefined {
    if (!this.#isSupported(kind))
      return whyNotInjected(this.#place, kind, this.#manifest) ?? 'the manifest does not support them';
    if (this.#wantedFaults(this.#parameters).includes(kind))
      return this.#unavailable.find((each) => each.kind === kind)?.reason;
    return this.#restrictions.faults ? 'not in --faults' : 'neither `search.faults` nor --faults names them';
  }

  #refusal(): string | undefined {
    const manifest = this.#manifest;
    const { name, checkers, connect } = manifest;
    const lack = whyNot(this.#place, 'search');
    if (lack !== undefined) return `a search starts a new cluster of ${name} for each trial, but ${lack}`;
    if (checkers === undefined)
      return `${name} has no checker, so a search could not find anything: give its manifest \`connect\` or \`checkers\``;
    if (connect === undefined && this.#restrictions.workloads !== undefined)
      return `--workloads needs \`connect\` in the manifest, and ${name} has none: its scenarios' scripts are the load`;
    if (connect === undefined && this.#scripts.length === 0)
      return `${name} has no load for a search: give its manifest \`connect\`, or write a scenario whose script records a history`;
    if (connect !== undefined && this.#workloads(this.#parameters).length === 0)
      return `no workload can run: ${this.#lacks().join('; ') || '`search.workloads` is empty'}`;
    if (this.#restrictions.faults?.includes('upgrade') && this.space().upgrades.length === 0)
      return `--faults: "upgrade" needs \`search.upgrades\` in the manifest of ${name}, with an earlier release`;
    const unsupported = this.#restrictions.faults?.find((kind) => !this.#isSupported(kind));
    if (unsupported === undefined) return undefined;
    const reason = whyNotInjected(this.#place, unsupported, manifest);
    if (reason !== undefined) return `--faults ${unsupported}: ${reason}`;
    return `--faults: "${unsupported}" needs ${missingFor(unsupported, manifest, this.#place)} in the manifest of ${name}`;
  }

  #choices(parameters: ParameterValues): Choices {
    const { roles = {} } = this.#manifest;
    return {
      workloads: this.#workloads(parameters),
      scripts: this.#scripts,
      faults: this.#wantedFaults(parameters).flatMap((kind) => this.#fault(kind, parameters) ?? []),
      hasCrashPoints: this.#whyNoCrashPoints === undefined,
      hasLeader: this.#hasLeader,
      roles: Object.keys(roles).filter((role) => role !== LEADER),
      groups: groupChoices(this.#manifest),
      sidecars: sidecarTargets(this.#manifest),
      manifest: this.#manifest,
    };
  }

  #isSupported(kind: FaultKind): boolean {
    if (kind === 'upgrade' && upgradesOf(this.#manifest, this.#parameters).length === 0) return false;
    return this.#supported.includes(kind);
  }

  #namedFaults(parameters: ParameterValues): readonly string[] | undefined {
    return this.#restrictions.faults ?? searchSpaceOf(this.#manifest, parameters).faults;
  }

  #wantedFaults(parameters: ParameterValues): FaultKind[] {
    const named = this.#namedFaults(parameters);
    // Without namespaces, losing packets takes a rule on the loopback that the whole machine uses.
    const sharesLoopback = this.#manifest.start !== undefined && !canBeIsolated(this.#manifest);
    // Without proxies, latency takes Go, and between containers further permissions of Docker.
    const needsFilters = !hasLinks(this.#manifest) && !this.#hasFilters;
    const isUsual = (kind: FaultKind) =>
      FAULTS[kind].search === 'always' &&
      !(kind === 'packet_loss' && sharesLoopback) &&
      !(kind === 'latency' && needsFilters);
    return TRIAL_FAULTS.filter((kind) => named?.includes(kind) ?? isUsual(kind));
  }

  #fault(kind: FaultKind, parameters: ParameterValues): FaultChoice | undefined {
    const manifest = this.#manifest;
    if (!this.#isSupported(kind) || this.#unavailable.some((each) => each.kind === kind)) return undefined;
    const { valuesOfAs, needs, takesServers = false } = FAULTS[kind];
    const operations = [
      ...Object.keys(manifest.operations ?? {}),
      ...(this.#knownMethods(parameters)?.operations ?? []),
    ];
    const variants = kind === 'operate' ? operations : (valuesOfAs?.(manifest) ?? []);
    if (needs?.includes('as') && variants.length === 0) return undefined;
    return { kind, variants, takesServers: takesServers && familyOf(kind, manifest) !== 'node' };
  }

  #knownMethods(parameters: ParameterValues): ConnectionMethods | undefined {
    return this.#methods.get(JSON.stringify(parameters)) ?? [...this.#methods.values()][0];
  }

  #wantedWorkloads(parameters: ParameterValues): Workload[] {
    if (this.#manifest.connect === undefined) return [];
    const named = this.#restrictions.workloads ?? searchSpaceOf(this.#manifest, parameters).workloads;
    return WORKLOADS.filter(({ name }) => named?.includes(name) ?? true);
  }

  /** Says what the manifest or the connection lacks for the workload. */
  #whatIsMissing(workload: Workload, parameters: ParameterValues): string | undefined {
    const calls = this.#knownMethods(parameters)?.calls;
    if (calls !== undefined && !isOffered(workload, calls)) {
      const used = Object.values(workload.kinds).flatMap(({ method, weight }) => (weight > 0 ? method : []));
      const missing = new Set([...workload.needs, ...used].filter((method) => !calls.includes(method)));
      return `the connection has no ${[...missing].join(', ')}`;
    }
    const claims: Readonly<Record<string, unknown>> = { ...claimsOf(this.#manifest, parameters) };
    if (workload.failsAt?.test(String(claims.isolation)))
      return `the manifest claims only ${claims.isolation}, and a correct system at that level may fail this workload`;
    const unclaimed = workload.claims?.find((name) => claims[name] === undefined);
    return unclaimed && `the manifest has no \`claims.${unclaimed}\``;
  }

  #lacks(): string[] {
    return this.#wantedWorkloads(this.#parameters).flatMap((workload) => {
      const lack = this.#whatIsMissing(workload, this.#parameters);
      return lack === undefined ? [] : `workload ${workload.name}: ${lack}`;
    });
  }

  #workloads(parameters: ParameterValues): WorkloadChoice[] {
    const calls = this.#knownMethods(parameters)?.calls ?? [];
    // Workloads with a claim come first, since the manifest would not make it otherwise. Next is `set`, which needs
    // the fewest methods.
    const rank = ({ claims, model }: Workload) => (claims !== undefined ? 0 : model === 'set' ? 1 : 2);
    return this.#wantedWorkloads(parameters)
      .filter((workload) => this.#whatIsMissing(workload, parameters) === undefined)
      .sort((a, b) => rank(a) - rank(b))
      .map((workload) =>
        workloadChoice(workload, calls, searchSpaceOf(this.#manifest, parameters).mix?.[workload.name]),
      );
  }
}

/** The only group of nodes needs no name: `leader` and `any` mean it. */
function groupChoices(manifest: SystemManifest): GroupChoice[] {
  const groups = groupsOf(manifest);
  const hasSeveral = groups.filter(({ takesLoad }) => takesLoad).length > 1;
  return groups
    .filter(({ name, takesLoad }) => !takesLoad || (hasSeveral && name !== NODE_GROUP))
    .map(({ name, takesLoad = false, connect, nodes }) => ({
      name,
      takesLoad,
      hasRoles: !takesLoad && connect !== undefined && nodes.default > 1,
      size: nodes.default,
    }));
}

/** @param allowed the kinds of operation that the manifest lets a search use; all if it names none */
function workloadChoice(workload: Workload, calls: readonly string[], allowed?: readonly string[]): WorkloadChoice {
  const { name, model, keys, hasValueSize } = workload;
  const isAllowed = (kind: string) => allowed?.includes(kind) ?? true;
  const kinds = kindsOffered(workload, calls).filter(isAllowed);
  const isRead = (kind: string) => workload.kinds[kindNamed(workload, kind, calls)!.kind]!.isRead === true;
  const { underFaults, ...limits } = LIMITS[model] ?? {};
  const weights = Object.entries(underFaults?.mix ?? {}).filter(([kind]) => isAllowed(kind));
  return {
    name,
    writes: kinds.filter((kind) => !isRead(kind)),
    reads: kinds.filter(isRead),
    keysMax: keys === undefined ? 0 : Number.POSITIVE_INFINITY,
    clientsMin: 1,
    hasValueSize,
    ...limits,
    ...(underFaults && { underFaults: { ...underFaults, mix: Object.fromEntries(weights) } }),
  };
}
