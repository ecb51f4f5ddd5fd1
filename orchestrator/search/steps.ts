/** The ways to make a trial smaller. Each try costs a whole trial, so the steps are few and large, and the greatest gains come first. */
import { counted } from '../../basics/counted.ts';
import {
  blowsOf,
  type Design,
  type Load,
  periodOf,
  roundsOf,
  type Strand,
  shortestMs,
  spanOf,
  strandName,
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
  /** Set if it leaves the bug fewer chances to show, so that one lucky trial must not decide. */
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
  if (offered !== undefined && mix !== undefined && !offered.writes.some((kind) => kind in mix)) return false;
  return blowsOf(design).every(
    (blow) =>
      choices.faults.some(({ kind }) => kind === blow.kind) && fits(blow, design.nodes / space.hostNodes, choices),
  );
}

function* fewerFaults(design: Design, firstAtMs: number | undefined): Iterable<Step> {
  const { strands } = design;
  const having = (name: string, kept: readonly Strand[]) => ({ name, design: { ...design, strands: kept } });
  if (strands.length > 0) yield having('no fault', []);
  const distance = (strand: Strand) => (firstAtMs === undefined ? 0 : distanceMs(strand, design, firstAtMs));
  const suspects = [...strands].sort((a, b) => distance(a) - distance(b));
  if (strands.length > 1) for (const strand of suspects) yield having(`only ${strandName(strand)}`, [strand]);
  if (strands.length > 2)
    for (const strand of suspects.reverse())
      yield having(
        `without ${strandName(strand)}`,
        strands.filter((other) => other !== strand),
      );
  for (const strand of strands) {
    const { sequel, ...first } = strand;
    if (sequel === undefined) continue;
    const { waitMs: _, ...second } = sequel;
    const alone = { ...first, ...second, target: second.target === 'same' ? first.target : second.target };
    for (const half of [first, alone])
      yield { name: `${strandName(half)} instead of ${strandName(strand)}`, design: replaced(design, strand, half) };
  }
}

/** The time between a moment and the nearest round of the strand. */
function distanceMs(strand: Strand, { durationMs }: Design, momentMs: number): number {
  const starts = startsOf(strand, durationMs);
  return Math.min(...starts.map((start) => Math.max(0, start - momentMs, momentMs - start - spanOf(strand))));
}

function startsOf(strand: Strand, durationMs: number): number[] {
  return Array.from({ length: roundsOf(strand, durationMs) }, (_, round) => strand.atMs + round * periodOf(strand));
}

function replaced(design: Design, strand: Strand, other: Strand): Design {
  return { ...design, strands: design.strands.map((each) => (each === strand ? other : each)) };
}

function* shorter(design: Design, firstAtMs: number | undefined): Iterable<Step> {
  const { strands, durationMs } = design;
  const leastMs = Math.max(DURATION_MS_MIN, shortestMs(strands));
  // A write is lost by the round that follows it, so that round stays.
  const endOfRound = (strand: Strand, momentMs: number) =>
    (startsOf(strand, durationMs).find((start) => start + spanOf(strand) >= momentMs) ?? 0) + spanOf(strand);
  const neededMs =
    firstAtMs === undefined ? 0 : Math.max(firstAtMs, ...strands.map((each) => endOfRound(each, firstAtMs))) + TAIL_MS;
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
    // Whoever is struck in a cluster of one, it is that one.
    const aimed = (target: string) => (nodes === hostNodes && /^(all|leader|majority)$/.test(target) ? 'any' : target);
    const strands = design.strands.map((strand) => ({ ...strand, target: aimed(strand.target) }));
    yield { name: counted(nodes, 'node'), design: { ...design, nodes, strands } };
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
  for (const strand of design.strands) {
    const { kind, target, lastsMs, sequel } = strand;
    if (/^(all|majority|minority)$/.test(target))
      yield {
        name: `${kind} of one node`,
        design: replaced(design, strand, { ...strand, target: 'any' }),
        isRisky: true,
      };
    if (lastsMs < 2000) continue;
    const cutMs = Math.floor(lastsMs / 2000) * 1000;
    const waitMs = Math.max(Math.min(sequel?.waitMs ?? 0, 100), (sequel?.waitMs ?? 0) - cutMs);
    const milder = { ...strand, lastsMs: lastsMs - cutMs, sequel: sequel && { ...sequel, waitMs } };
    const changed = replaced(design, strand, milder);
    const durationMs = Math.max(shortestMs(changed.strands), design.durationMs - cutMs);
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
