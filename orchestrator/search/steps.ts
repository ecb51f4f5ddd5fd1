/** The ways to make a trial smaller. Each try costs a whole trial, so the steps are few and large, and the greatest gains come first. */
import { counted } from '../../basics/counted.ts';
import {
  allFaults,
  countRounds,
  type Design,
  faultName,
  type Load,
  periodMs,
  type RecurringFault,
  roundLengthMs,
  shortestMs,
  TAIL_MS,
  timeText,
  wholeSeconds,
} from './design.ts';
import { fits } from './draw_faults.ts';
import type { Space } from './space.ts';

export interface Step {
  /** Says what changes. Each name is tried once. */
  readonly name: string;
  readonly design: Design;
  /** It is set if the step leaves the bug fewer chances to show. One lucky trial must not decide then. */
  readonly isRisky?: true;
}

const DURATION_MS_MIN = 3000;
const FEW_KEYS = 3;

/** @param firstAtMs when the finding first showed in the last trial that had it */
export function stepsFrom(design: Design, space: Space, firstAtMs?: number): Step[] {
  const steps = [
    ...fewerFaults(design, firstAtMs),
    ...shorter(design, firstAtMs),
    ...plainer(design, space),
    ...fewerNodes(design, space),
    ...fewerOperations(design),
    ...milderFaults(design),
    ...smallerLoad(design),
  ];
  return steps.filter((step) => isAllowed(step.design, space));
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
  return allFaults(design).every(
    (each) =>
      choices.faults.some(({ kind }) => kind === each.kind) && fits(each, design.nodes / space.hostNodes, choices),
  );
}

function* fewerFaults(design: Design, firstAtMs: number | undefined): Iterable<Step> {
  const { faults } = design;
  const having = (name: string, kept: readonly RecurringFault[]) => ({ name, design: { ...design, faults: kept } });
  if (faults.length > 0) yield having('no fault', []);
  const distance = (fault: RecurringFault) => (firstAtMs === undefined ? 0 : distanceMs(fault, design, firstAtMs));
  const suspects = [...faults].sort((a, b) => distance(a) - distance(b));
  if (faults.length > 1) for (const fault of suspects) yield having(`only ${faultName(fault)}`, [fault]);
  if (faults.length > 2)
    for (const fault of suspects.reverse())
      yield having(
        `without ${faultName(fault)}`,
        faults.filter((other) => other !== fault),
      );
  for (const fault of faults) {
    const { followUp, ...first } = fault;
    if (followUp === undefined) continue;
    const { waitMs: _, ...second } = followUp;
    const alone = { ...first, ...second, target: second.target === 'same' ? first.target : second.target };
    for (const half of [first, alone])
      yield { name: `${faultName(half)} instead of ${faultName(fault)}`, design: replaced(design, fault, half) };
  }
}

/** Returns the time between a moment and the nearest round of the fault. */
function distanceMs(fault: RecurringFault, { durationMs }: Design, momentMs: number): number {
  const starts = roundStarts(fault, durationMs);
  return Math.min(...starts.map((start) => Math.max(0, start - momentMs, momentMs - start - roundLengthMs(fault))));
}

function roundStarts(fault: RecurringFault, durationMs: number): number[] {
  return Array.from({ length: countRounds(fault, durationMs) }, (_, round) => fault.atMs + round * periodMs(fault));
}

function replaced(design: Design, fault: RecurringFault, other: RecurringFault): Design {
  return { ...design, faults: design.faults.map((each) => (each === fault ? other : each)) };
}

function* shorter(design: Design, firstAtMs: number | undefined): Iterable<Step> {
  const { faults, durationMs } = design;
  const leastMs = Math.max(DURATION_MS_MIN, shortestMs(faults));
  // A write is lost by the round that follows it, so that round stays.
  const endOfRound = (fault: RecurringFault, momentMs: number) =>
    (roundStarts(fault, durationMs).find((start) => start + roundLengthMs(fault) >= momentMs) ?? 0) +
    roundLengthMs(fault);
  const neededMs =
    firstAtMs === undefined ? 0 : Math.max(firstAtMs, ...faults.map((each) => endOfRound(each, firstAtMs))) + TAIL_MS;
  const lengths = [neededMs, durationMs / 2].map((ms) => Math.max(leastMs, wholeSeconds(ms)));
  for (const ms of lengths.sort((a, b) => a - b))
    if (ms <= 0.8 * durationMs)
      yield { name: `a load of ${timeText(ms)}`, design: { ...design, durationMs: ms }, isRisky: true };
}

/** Most of what was drawn does not matter, so all defaults are tried at once before each is tried alone. */
function* plainer(design: Design, space: Space): Iterable<Step> {
  const { load, parameters } = design;
  const changes: [name: string, load: Partial<Load>, parameters?: Design['parameters']][] = [];
  if (load.valueBytes !== undefined) changes.push(['small values', { valueBytes: undefined, rate: undefined }]);
  if ((load.keys ?? 0) > FEW_KEYS) changes.push(['the default keys', { keys: undefined }]);
  if (load.readShare !== undefined) changes.push(['the default share of reads', { readShare: undefined }]);
  for (const [name, value] of Object.entries(space.parameters))
    if (parameters[name] !== value) changes.push([`${name}=${value}`, {}, { [name]: value }]);
  const applied = (some: typeof changes): Design => ({
    ...design,
    load: Object.assign({}, load, ...some.map((change) => change[1])),
    parameters: Object.assign({}, parameters, ...some.map((change) => change[2])),
  });
  if (changes.length > 1) yield { name: 'all defaults', design: applied(changes) };
  for (const change of changes) yield { name: change[0], design: applied([change]) };
}

function* fewerNodes(design: Design, { sizes, hostNodes }: Space): Iterable<Step> {
  for (const nodes of sizes.filter((size) => size < design.nodes).sort((a, b) => a - b)) {
    // In a cluster of one process, every target means that process.
    const aimed = (target: string) => (nodes === hostNodes && /^(all|leader|majority)$/.test(target) ? 'any' : target);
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
    const { kind, target, lastsMs, followUp } = fault;
    if (/^(all|majority|minority)$/.test(target))
      yield {
        name: `${kind} of one node`,
        design: replaced(design, fault, { ...fault, target: 'any' }),
        isRisky: true,
      };
    if (lastsMs < 2000) continue;
    const cutMs = Math.floor(lastsMs / 2000) * 1000;
    const waitMs = Math.max(Math.min(followUp?.waitMs ?? 0, 100), (followUp?.waitMs ?? 0) - cutMs);
    const milder = { ...fault, lastsMs: lastsMs - cutMs, followUp: followUp && { ...followUp, waitMs } };
    const changed = replaced(design, fault, milder);
    const durationMs = Math.max(shortestMs(changed.faults), design.durationMs - cutMs);
    yield { name: `${kind} for ${timeText(milder.lastsMs)}`, design: { ...changed, durationMs }, isRisky: true };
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
