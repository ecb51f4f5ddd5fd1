/** The ways to make a trial smaller. Each try costs a whole trial, so large steps come first, and single faults last. */
import { counted } from '../../basics/counted.ts';
import { callOf, chainsOf, type Design, type Fault, type Load, shortestMs, timeText, wholeSeconds } from './design.ts';
import { MEMBERS_MIN } from './draw/changes.ts';
import { hasChange, isChange } from './draw/moves.ts';
import { fits } from './draw/targets.ts';
import type { Space } from './space.ts';

export interface Step {
  /** Says what changes. Each name is tried once. */
  readonly name: string;
  readonly design: Design;
  /** It is set if the step leaves the bug fewer chances to show. One lucky trial must not decide then. */
  readonly isRisky?: true;
}

/** What the last trial with the finding has shown. */
export interface Evidence {
  /** When the finding first showed. */
  readonly firstAtMs?: number | undefined;
  /** When each fault struck, by its name. Those that did not strike are absent. */
  readonly struckAtMs?: ReadonlyMap<string, number> | undefined;
}

const DURATION_MS_MIN = 3000;
/** The load before the first fault, and between two chains that were far apart. */
const LEAD_MS = 3000;
const FEW_KEYS = 3;

export function stepsFrom(design: Design, space: Space, evidence: Evidence = {}): Step[] {
  const steps = [
    ...fewerFaults(design, evidence),
    ...shorter(design, evidence),
    ...singleFaults(design),
    ...plainer(design, space),
    ...fewerNodes(design, space),
    ...fewerOperations(design),
    ...milderFaults(design),
    ...smallerLoad(design),
  ];
  return steps.filter((step) => isAllowed(step.design, space));
}

/** Returns the design twice in a row, which gives a rare finding twice the chances. */
export function doubled(design: Design): Design {
  const { faults, durationMs } = design;
  const later = keeping(design, ({ kind }) => !isChange(kind)).faults.map((fault) => ({
    ...fault,
    name: `${fault.name}-at-${Math.round((fault.atMs + durationMs) / 1000)}`,
    atMs: fault.atMs + durationMs,
    untilMs: fault.untilMs && fault.untilMs + durationMs,
  }));
  return { ...design, durationMs: 2 * durationMs, faults: [...faults, ...later] };
}

/** With other parameters a system may claim less, and a finding beyond its claims would be false. */
function isAllowed(design: Design, space: Space): boolean {
  const choices = space.choices(design.parameters);
  const { workload, mix, keys, clients = 1 } = design.load;
  const offered = choices.workloads.find(({ name }) => name === workload);
  if (workload !== undefined && offered === undefined) return false;
  if (offered !== undefined && clients < offered.clientsMin) return false;
  if (offered !== undefined && keys !== undefined && offered.keysMax === 0) return false;
  if (keys !== undefined && keys < (offered?.keysMin ?? 1)) return false;
  if (offered !== undefined && mix !== undefined && !offered.writes.some((kind) => kind in mix)) return false;
  if (!areChangesPossible(design)) return false;
  return design.faults.every(
    (each) =>
      choices.faults.some(({ kind }) => kind === each.kind) && fits(each, design.nodes / space.hostNodes, choices),
  );
}

/** Without an `add`, a later change may name a node that never joined, or leave too few members. */
function areChangesPossible({ nodes, faults }: Design): boolean {
  let [members, places] = [nodes, nodes];
  return faults.every(({ kind, target }) => {
    const isKnown = Number(/^node:(\d+)$/.exec(String(target))?.[1] ?? 0) < places;
    const areEnough = (kind !== 'remove' && kind !== 'replace') || members >= MEMBERS_MIN;
    if (kind === 'add') places += 1;
    members += kind === 'add' ? 1 : kind === 'remove' ? -1 : 0;
    return isKnown && areEnough;
  });
}

/** Removes faults. One that followed a removed fault gets the time and, if it meant the same nodes, the target of that. */
function keeping(design: Design, isKept: (fault: Fault) => boolean): Design {
  const faults = chainsOf(design.faults).flatMap((chain) =>
    chain.flatMap((fault, place): Fault[] => {
      if (!isKept(fault)) return [];
      if (place === 0 || isKept(chain[place - 1]!)) return [fault];
      const { follows: _, when, waitMs, ...alone } = fault;
      const aimed = chain.slice(0, place).findLast((each) => each.target !== 'same' || each.when !== undefined)?.target;
      const isNamed = when === undefined && typeof aimed === 'string' && !['node', 'same', 'other'].includes(aimed);
      const same = isNamed ? aimed : 'any';
      const target = fault.target === 'same' ? same : fault.target === 'other' ? 'any' : fault.target;
      return [
        {
          ...alone,
          target,
          calmMs: chain[0]!.calmMs,
          untilMs: chain[0]!.untilMs,
          withinMs: callOf(fault) === undefined ? undefined : fault.withinMs,
        },
      ];
    }),
  );
  return { ...design, faults };
}

/** Ends the load soon after the last fault. */
function trimmed(design: Design, leastMs = 0): Design {
  const wantedMs = Math.max(DURATION_MS_MIN, wholeSeconds(leastMs), shortestMs(design.faults));
  const durationMs =
    design.faults.length === 0 && leastMs === 0 ? design.durationMs : Math.min(design.durationMs, wantedMs);
  const idle = design.load.idle?.filter(({ atMs, forMs }) => atMs + forMs < durationMs);
  return { ...design, durationMs, load: { ...design.load, idle: idle?.length ? idle : undefined } };
}

/** Keeps some of the chains: those near the moment at which the finding showed, those of one half, or of all but one kind. */
function* fewerFaults(design: Design, { firstAtMs, struckAtMs }: Evidence): Iterable<Step> {
  const hasStruck = ({ name }: Fault) => struckAtMs?.has(name) ?? true;
  const chains = chainsOf(design.faults).filter((chain) => chain.some(hasStruck));
  const only = (name: string, kept: readonly Fault[]): Step => ({
    name,
    design: trimmed(keeping(design, (fault) => kept.includes(fault) && hasStruck(fault))),
  });
  const named = (kept: readonly Fault[]) => {
    const names = design.faults.filter((fault) => kept.includes(fault)).map(({ name }) => name);
    return `only ${names.length > 2 ? `${names.length} faults from ${names[0]} to ${names.at(-1)}` : names.join(' and ')}`;
  };
  if (firstAtMs !== undefined) {
    const distanceMs = (chain: readonly Fault[]) =>
      Math.min(
        ...chain.filter(hasStruck).map(({ name, atMs, lastsMs }) => {
          const fromMs = struckAtMs?.get(name) ?? atMs;
          return Math.max(0, fromMs - firstAtMs, firstAtMs - fromMs - lastsMs);
        }),
      );
    const nearest = chains.toSorted((a, b) => distanceMs(a) - distanceMs(b));
    for (const count of [3, 1].filter((each) => each < chains.length))
      yield only(named(nearest.slice(0, count).flat()), nearest.slice(0, count).flat());
  }
  const middle = Math.ceil(chains.length / 2);
  for (const half of chains.length > 1 ? [chains.slice(0, middle), chains.slice(middle)] : [])
    yield only(named(half.flat()), half.flat());
  if (design.faults.length > 0) yield { name: 'no fault', design: { ...design, faults: [] } };
  if (!design.faults.every(hasStruck)) yield only('only the faults that struck', design.faults);
  const kinds = new Set(design.faults.map(({ kind }) => kind));
  for (const kind of kinds.size > 1 && design.faults.length > 3 ? kinds : [])
    yield only(
      `without ${kind}`,
      design.faults.filter((fault) => fault.kind !== kind),
    );
}

function* singleFaults(design: Design): Iterable<Step> {
  for (const fault of design.faults.length > 1 ? design.faults.toReversed() : [])
    yield { name: `without ${fault.name}`, design: trimmed(keeping(design, (other) => other !== fault)) };
}

function replaced(design: Design, fault: Fault, other: Fault): Design {
  return { ...design, faults: design.faults.map((each) => (each === fault ? other : each)) };
}

function* shorter(design: Design, { firstAtMs }: Evidence): Iterable<Step> {
  const isWorthIt = (other: Design) => other.durationMs <= 0.8 * design.durationMs;
  const step = (other: Design): Step => ({
    name: `a load of ${timeText(other.durationMs)}`,
    design: other,
    isRisky: true,
  });
  if (design.faults.length === 0) {
    const lengths = [(firstAtMs ?? 0) + LEAD_MS, design.durationMs / 2].sort((a, b) => a - b);
    yield* lengths
      .map((ms) => trimmed(design, ms))
      .filter(isWorthIt)
      .map(step);
    return;
  }
  const chains = chainsOf(design.faults);
  const savedBefore = new Map<readonly Fault[], number>();
  let savedMs = 0;
  let freeAtMs = 0;
  for (const chain of chains.toSorted(([a], [b]) => a!.atMs - b!.atMs)) {
    savedMs += Math.max(0, chain[0]!.atMs - freeAtMs - LEAD_MS);
    freeAtMs = Math.max(freeAtMs, ...chain.map(({ atMs, lastsMs }) => atMs + lastsMs));
    savedBefore.set(chain, savedMs);
  }
  const faults = chains.flatMap((chain) =>
    chain.map((fault) => {
      const atMs = fault.atMs - savedBefore.get(chain)!;
      return { ...fault, atMs, untilMs: fault.untilMs && Math.max(atMs + LEAD_MS, fault.untilMs - savedMs) };
    }),
  );
  const closer = trimmed({ ...design, faults, load: { ...design.load, idle: undefined } });
  yield* [closer, trimmed(design)].filter(isWorthIt).map(step);
}

/** Most of what was drawn does not matter, so all defaults are tried at once before each is tried alone. */
function* plainer(design: Design, space: Space): Iterable<Step> {
  const { load, parameters } = design;
  const changes: [name: string, load: Partial<Load>, parameters?: Design['parameters']][] = [];
  const isUpgraded = (name: string) =>
    design.faults.some(({ kind }) => kind === 'upgrade') && space.upgrades.some(({ from }) => name in from);
  if (load.valueBytes !== undefined) changes.push(['small values', { valueBytes: undefined, rate: undefined }]);
  if (load.idle !== undefined) changes.push(['no idle times', { idle: undefined }]);
  if ((load.keys ?? 0) > FEW_KEYS) changes.push(['the default keys', { keys: undefined }]);
  if (load.readShare !== undefined) changes.push(['the default share of reads', { readShare: undefined }]);
  for (const [name, value] of Object.entries(space.parameters))
    if (parameters[name] !== value && !isUpgraded(name)) changes.push([`${name}=${value}`, {}, { [name]: value }]);
  const applied = (some: typeof changes): Design => ({
    ...design,
    load: Object.assign({}, load, ...some.map((change) => change[1])),
    parameters: Object.assign({}, parameters, ...some.map((change) => change[2])),
  });
  if (changes.length > 1) yield { name: 'all defaults', design: applied(changes) };
  for (const change of changes) yield { name: change[0], design: applied([change]) };
}

function* fewerNodes(design: Design, { sizes, hostNodes }: Space): Iterable<Step> {
  // Changes were drawn for this number of nodes.
  if (hasChange(design.faults)) return;
  for (const nodes of sizes.filter((size) => size < design.nodes).sort((a, b) => a - b)) {
    const aimed = (target: Fault['target']) => {
      if (typeof target !== 'string') return target;
      // In a cluster of one process, every target means that process.
      if (nodes === hostNodes && /^(all|leader|follower|majority)$/.test(target)) return 'any';
      return target.replace(/(?<=^node:)\d+$/, (place) => String(Math.min(Number(place), nodes - 1)));
    };
    const faults = design.faults.map((fault) => ({ ...fault, target: aimed(fault.target) }));
    yield { name: counted(nodes, 'node'), design: { ...design, nodes, faults } };
  }
}

function* fewerOperations(design: Design): Iterable<Step> {
  const { load } = design;
  const kinds = Object.entries(load.mix ?? {}).sort(([, a], [, b]) => b - a);
  const mixing = (mix: Load['mix']) => ({ ...design, load: { ...load, mix } });
  if (kinds.length > 1) for (const [kind] of kinds) yield { name: `only ${kind}`, design: mixing({ [kind]: 1 }) };
  if (kinds.length > 2)
    for (const [kind] of kinds.reverse()) {
      const { [kind]: _, ...others } = load.mix!;
      yield { name: `without ${kind}`, design: mixing(others) };
    }
}

function* milderFaults(design: Design): Iterable<Step> {
  for (const [place, fault] of design.faults.entries()) {
    const { name, target, lastsMs } = fault;
    if (target === 'all' || target === 'majority')
      yield {
        name: `${name} at one node`,
        design: replaced(design, fault, { ...fault, target: 'any' }),
        isRisky: true,
      };
    // The next fault may be timed for the end of this one.
    if (lastsMs < 2000 || design.faults[place + 1]?.follows) continue;
    const milder = { ...fault, lastsMs: lastsMs - Math.floor(lastsMs / 2000) * 1000 };
    yield {
      name: `${name} for ${timeText(milder.lastsMs)}`,
      design: trimmed(replaced(design, fault, milder)),
      isRisky: true,
    };
  }
}

function* smallerLoad(design: Design): Iterable<Step> {
  const { load } = design;
  if (load.workload === undefined) return;
  const changed = (name: string, change: Partial<Load>): Step => ({
    name,
    design: { ...design, load: { ...load, ...change } },
    isRisky: true,
  });
  for (const clients of [1, 4, 16].filter((count) => count < (load.clients ?? 0)))
    yield changed(counted(clients, 'client'), { clients });
  if (load.keys !== undefined && load.keys > 100) yield changed('100 keys', { keys: 100 });
  if (load.keys !== 1 && (load.keys ?? 0) <= FEW_KEYS) yield changed('1 key', { keys: 1 });
}
