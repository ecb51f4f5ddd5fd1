/** The ways to make a trial smaller. Each try costs a whole trial, so large steps come first, and single faults last. */
import { counted } from '../../basics/counted.ts';
import { type Design, type Fault, type Load, shortestMs, timeText, wholeSeconds } from './design.ts';
import { CALM_MS, PLAIN_MS } from './list/experiment.ts';
import { fits, isChange, MEMBERS_MIN } from './list/moves.ts';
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
/** The load before the first fault, and between two faults that were far apart. */
const LEAD_MS = 3000;
const FEW_KEYS = 3;
const FEW_FAULTS = 3;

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
  const { faults, durationMs, endsEarly } = design;
  const renamed = (name: string) => `${name}-at-${Math.round(durationMs / 1000)}`;
  const laterByMs = endsEarly ? shortestMs(faults) : durationMs;
  const later = keeping(design, ({ kind, stays }) => !isChange(kind) && !stays).faults.map((fault): Fault => {
    const copy = { ...fault, name: renamed(fault.name), atMs: fault.atMs + laterByMs };
    if (fault.follows !== undefined) return { ...copy, follows: renamed(fault.follows) };
    return endsEarly ? { ...copy, follows: faults.at(-1)!.name, calmMs: CALM_MS } : copy;
  });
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

/** Without an `add`, a later change may leave too few members. */
function areChangesPossible({ nodes, faults }: Design): boolean {
  let members = nodes;
  return faults.every(({ kind, stays }) => {
    const areEnough = (kind !== 'remove' && kind !== 'replace' && !stays) || members >= MEMBERS_MIN;
    members += kind === 'add' ? 1 : kind === 'remove' || stays ? -1 : 0;
    return areEnough;
  });
}

/** Removes faults. One that followed a removed fault takes its place and, if it meant the same nodes, its target. */
function keeping(design: Design, isKept: (fault: Fault) => boolean): Design {
  let { faults } = design;
  for (const { name } of design.faults.filter((fault) => !isKept(fault))) {
    const gone = faults.find((fault) => fault.name === name)!;
    const inItsPlace = (fault: Fault): Fault => {
      const isNamed = typeof gone.target === 'string' && gone.target !== 'node';
      const same = isNamed ? gone.target : 'any';
      const target = fault.target === 'same' ? same : fault.target === 'other' ? 'any' : fault.target;
      return {
        ...fault,
        target,
        atMs: gone.atMs,
        follows: gone.follows,
        calmMs: CALM_MS,
        when: undefined,
        waitMs: undefined,
      };
    };
    faults = faults.flatMap((fault) => (fault === gone ? [] : fault.follows === name ? inItsPlace(fault) : fault));
  }
  if (faults.length > 0 || !design.endsEarly) return { ...design, faults };
  return { ...design, faults, durationMs: PLAIN_MS, endsEarly: undefined };
}

/** Ends the load soon after the last fault. */
function trimmed(design: Design, leastMs = 0): Design {
  if (design.endsEarly || (design.faults.length === 0 && leastMs === 0)) return design;
  const wantedMs = Math.max(DURATION_MS_MIN, wholeSeconds(leastMs), shortestMs(design.faults));
  return { ...design, durationMs: Math.min(design.durationMs, wantedMs) };
}

/** Keeps some faults of a random trial: those near the moment at which the finding showed, or those of one half. */
function* fewerFaults(design: Design, { firstAtMs, struckAtMs }: Evidence): Iterable<Step> {
  const struck = design.faults.filter(({ name }) => struckAtMs?.has(name) ?? true);
  const only = (kept: readonly Fault[]): Step => {
    const smaller = trimmed(keeping(design, (fault) => kept.includes(fault)));
    const names = smaller.faults.map(({ name }) => name);
    const text = names.length > 2 ? `${names.length} faults from ${names[0]} to ${names.at(-1)}` : names.join(' and ');
    return { name: names.length === 0 ? 'no fault' : `only ${text}`, design: smaller };
  };
  if (firstAtMs !== undefined && struck.length > FEW_FAULTS) {
    const distanceMs = ({ name, atMs, lastsMs }: Fault) => {
      const fromMs = struckAtMs?.get(name) ?? atMs;
      return Math.max(0, fromMs - firstAtMs, firstAtMs - fromMs - lastsMs);
    };
    const nearest = struck.toSorted((a, b) => distanceMs(a) - distanceMs(b));
    yield* [FEW_FAULTS, 1].map((count) => only(nearest.slice(0, count)));
  }
  const middle = Math.ceil(struck.length / 2);
  if (struck.length > FEW_FAULTS) yield* [struck.slice(0, middle), struck.slice(middle)].map(only);
  if (design.faults.length > 0) yield only([]);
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
  if (design.endsEarly) return;
  let [savedMs, freeAtMs] = [0, 0];
  const faults = design.faults.map((fault) => {
    savedMs += Math.max(0, fault.atMs - freeAtMs - LEAD_MS);
    freeAtMs = Math.max(freeAtMs, fault.atMs + fault.lastsMs);
    return { ...fault, atMs: fault.atMs - savedMs };
  });
  const closer = trimmed({ ...design, faults });
  yield* [closer, trimmed(design)].filter(isWorthIt).map(step);
}

/** Most of a setup does not matter, so all defaults are tried at once before each is tried alone. */
function* plainer(design: Design, space: Space): Iterable<Step> {
  const { load, parameters } = design;
  const changes: [name: string, load: Partial<Load>, parameters?: Design['parameters']][] = [];
  const isUpgraded = (name: string) =>
    design.faults.some(({ kind }) => kind === 'upgrade') && space.upgrades.some(({ from }) => name in from);
  if (load.valueBytes !== undefined) changes.push(['small values', { valueBytes: undefined }]);
  if ((load.keys ?? 0) > FEW_KEYS) changes.push(['the default keys', { keys: undefined }]);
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
  // Changes were planned for this number of nodes.
  if (design.faults.some(({ kind }) => isChange(kind))) return;
  for (const nodes of sizes.filter((size) => size < design.nodes).sort((a, b) => a - b)) {
    // In a cluster of one process, every target means that process.
    const aimed = (target: Fault['target']) =>
      nodes === hostNodes && /^(all|leader|follower|majority)$/.test(String(target)) ? 'any' : target;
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
  for (const fault of design.faults) {
    const { name, target, lastsMs } = fault;
    if (target === 'all' || target === 'majority')
      yield {
        name: `${name} at one node`,
        design: replaced(design, fault, { ...fault, target: 'any' }),
        isRisky: true,
      };
    // The next fault may be timed for the end of this one.
    if (lastsMs < 2000 || design.faults.some(({ follows, waitMs }) => follows === name && waitMs)) continue;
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
