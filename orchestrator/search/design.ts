/** A trial as the search draws and shrinks it, and the scenario that it stands for. */
import { Document, isMap, isScalar, isSeq, Scalar } from 'yaml';
import type { ParameterValues } from '../../api/system.ts';
import { counted } from '../../basics/counted.ts';
import type { FaultKind } from '../model/fault_kinds.ts';

export interface Design {
  readonly nodes: number;
  /** Every parameter of the manifest. */
  readonly parameters: ParameterValues;
  readonly load: Load;
  readonly durationMs: number;
  readonly strands: readonly Strand[];
}

/** Has either `workload` or `script`. An absent field has its default. */
export interface Load {
  readonly workload?: string;
  readonly script?: string;
  readonly clients?: number;
  /** Operations a second. */
  readonly rate?: number;
  readonly keys?: number;
  readonly valueBytes?: number;
  readonly mix?: Readonly<Record<string, number>>;
  readonly readShare?: string;
  readonly sendTo?: 'leader' | 'any';
  readonly deadline?: string;
  readonly via?: readonly string[];
}

export interface Blow {
  readonly kind: FaultKind;
  readonly target: string;
  /** The fault's parameters, as a scenario writes them. */
  readonly settings: Readonly<Record<string, string | number>>;
  /** 0 for `operate`, which has nothing to heal. */
  readonly lastsMs: number;
}

/** A fault that is repeated for as long as the load lasts, alone or with another that follows it in each round. */
export interface Strand extends Blow {
  readonly atMs: number;
  /** The time without this strand's faults between two rounds. */
  readonly gapMs: number;
  readonly sequel?: Blow & { readonly waitMs: number };
}

/** The load goes on for this long after the last heal, so that clients meet what the faults have left. */
export const TAIL_MS = 2000;
/** The longest wait for nodes that are not back when the load ends. */
const SETTLE = '20s';

/** The time from the start of a round to its last heal. */
export function spanOf({ lastsMs, sequel }: Strand): number {
  return Math.max(lastsMs, sequel === undefined ? 0 : sequel.waitMs + sequel.lastsMs);
}

export function periodOf(strand: Strand): number {
  return spanOf(strand) + strand.gapMs;
}

/** The shortest load that has one round of each strand, in whole seconds. */
export function shortestMs(strands: readonly Strand[]): number {
  return wholeSeconds(Math.max(0, ...strands.map((strand) => strand.atMs + spanOf(strand))) + TAIL_MS);
}

export function wholeSeconds(milliseconds: number): number {
  return Math.ceil(milliseconds / 1000) * 1000;
}

export function roundsOf(strand: Strand, durationMs: number): number {
  return Math.max(1, Math.floor((durationMs - TAIL_MS - strand.atMs - spanOf(strand)) / periodOf(strand)) + 1);
}

export function blowsOf({ strands }: Pick<Design, 'strands'>): Blow[] {
  return strands.flatMap((strand) => (strand.sequel === undefined ? [strand] : [strand, strand.sequel]));
}

export interface Heading {
  readonly id: string;
  readonly title: string;
  readonly system: string;
  /** The lines of the comment at the top. */
  readonly comment?: readonly string[];
}

export function scenarioText(design: Design, { comment = [], ...heading }: Heading): string {
  const { nodes, parameters, strands } = design;
  const document = new Document({
    version: 2,
    ...heading,
    nodes,
    ...(Object.keys(parameters).length > 0 && { parameters }),
    judge: 'safety',
    load: loadSource(design),
    settle: SETTLE,
    ...(strands.length > 0 && { faults: faultSources(design) }),
  });
  const faults = document.get('faults');
  const lines = [document.get('parameters'), document.get('load'), ...(isSeq(faults) ? faults.items : [])];
  for (const line of lines) if (isMap(line)) line.flow = true;
  for (const { key } of isMap(document.contents) ? document.contents.items : [])
    if (isScalar(key) && (key.value === 'load' || key.value === 'faults')) key.spaceBefore = true;
  // Other readers of YAML take a plain `on` for a boolean.
  for (const name of Object.keys(parameters)) {
    const value = document.getIn(['parameters', name], true);
    if (isScalar(value)) value.type = Scalar.QUOTE_SINGLE;
  }
  const top = comment.map((line) => `# ${line.replaceAll(/\p{Cc}/gu, ' ')}\n`).join('');
  return top + document.toString({ lineWidth: 0 });
}

function loadSource({ load, durationMs }: Design): object {
  const { workload, script, clients, rate, keys, valueBytes, mix, readShare, sendTo, deadline, via } = load;
  const isCounted = script !== undefined && clients !== undefined && rate !== undefined;
  const pace = isCounted
    ? { profile: 'count', count: Math.ceil((rate * durationMs) / 1000), concurrency: clients }
    : { concurrency: clients, rate: rate && `${rate}/s` };
  return {
    workload,
    script,
    ...pace,
    duration: timeText(durationMs),
    keys,
    value_size: valueBytes && sizeText(valueBytes),
    mix,
    read_share: readShare,
    send_to: sendTo,
    deadline,
    via,
  };
}

function faultSources({ strands, durationMs }: Design): object[] {
  const taken = new Set<string>();
  const named = ({ kind, target }: Blow) => {
    const stem = `${kind}-${target}`.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');
    let name = stem;
    while (taken.has(name)) name += '-too';
    taken.add(name);
    return name;
  };
  const blow = ({ kind, target, settings, lastsMs }: Blow) => ({
    [kind]: target,
    ...settings,
    ...(lastsMs > 0 && { heal_after: timeText(lastsMs) }),
  });
  return strands.flatMap((strand) => {
    const { sequel } = strand;
    const name = named(strand);
    const count = roundsOf(strand, durationMs);
    const rounds = count > 1 && { every: timeText(periodOf(strand)), count };
    const first = { name, at: timeText(strand.atMs), ...rounds, ...blow(strand) };
    if (sequel === undefined) return [first];
    return [first, { name: named(sequel), after: name, wait: timeText(sequel.waitMs), ...blow(sequel) }];
  });
}

/** Unlike `durationLiteral`, it does not round. */
export function timeText(milliseconds: number): string {
  return milliseconds < 1000 ? `${milliseconds}ms` : `${milliseconds / 1000}s`;
}

function sizeText(bytes: number): string | number {
  return bytes % 1000 === 0 ? `${bytes / 1000}KB` : bytes;
}

/** `kill leader`, or `disk_stall any, then kill same`. */
export function strandName({ kind, target, sequel }: Strand): string {
  return `${kind} ${target}${sequel === undefined ? '' : `, then ${sequel.kind} ${sequel.target}`}`;
}

/** `3 nodes, register, 8 clients, 12s; 5 × kill leader`. */
export function designText({ nodes, load, durationMs, strands }: Design): string {
  const { workload, script, clients, rate, keys, mix } = load;
  const parts = [
    counted(nodes, 'node'),
    `${workload ?? script}${mix === undefined ? '' : ` (${Object.keys(mix).join(', ')})`}`,
    clients !== undefined && counted(clients, 'client'),
    rate !== undefined && `${rate}/s`,
    keys !== undefined && counted(keys, 'key'),
    timeText(durationMs),
  ];
  const faults = strands.map((strand) => `${roundsOf(strand, durationMs)} × ${strandName(strand)}`);
  return [parts.filter(Boolean).join(', '), ...(faults.length === 0 ? ['no fault'] : faults)].join('; ');
}
