/**
 * A design describes a trial in the form in which the search draws and shrinks it. This file also writes it as a
 * scenario.
 */
import { Document, isMap, isScalar, isSeq, Scalar } from 'yaml';
import type { ParameterValues } from '../../api/system.ts';
import { counted } from '../../basics/counted.ts';
import type { FaultKind } from '../model/index.ts';

export interface Design {
  readonly nodes: number;
  /** A value for every parameter of the manifest. */
  readonly parameters: ParameterValues;
  readonly load: Load;
  readonly durationMs: number;
  readonly faults: readonly RecurringFault[];
}

/** A load has either `workload` or `script`. An absent field has its default. */
export interface Load {
  readonly workload?: string;
  readonly script?: string;
  readonly clients?: number;
  /** The operations per second. */
  readonly rate?: number;
  readonly keys?: number;
  readonly valueBytes?: number;
  readonly mix?: Readonly<Record<string, number>>;
  readonly readShare?: string;
  readonly sendTo?: 'leader' | 'any';
  readonly deadline?: string;
  readonly via?: readonly string[];
}

export interface Fault {
  readonly kind: FaultKind;
  readonly target: string;
  /** The fault's parameters, as a scenario writes them. */
  readonly settings: Readonly<Record<string, string | number>>;
  /** It is 0 for `operate`, which has nothing to heal. */
  readonly lastsMs: number;
}

/** A fault that is repeated for as long as the load lasts, alone or with another that follows it in each round. */
export interface RecurringFault extends Fault {
  readonly atMs: number;
  /** The pause between the last heal of one round and the start of the next. */
  readonly gapMs: number;
  readonly followUp?: Fault & { readonly waitMs: number };
}

/** The load goes on for this long after the last heal, so that clients meet what the faults have left. */
export const TAIL_MS = 2000;
/** The longest wait for nodes that are not back when the load ends. */
const SETTLE = '20s';

/** Returns the time from the start of a round to its last heal. */
export function roundLengthMs({ lastsMs, followUp }: RecurringFault): number {
  return Math.max(lastsMs, followUp === undefined ? 0 : followUp.waitMs + followUp.lastsMs);
}

export function periodMs(fault: RecurringFault): number {
  return roundLengthMs(fault) + fault.gapMs;
}

/** Returns the length of the shortest load that has one round of each fault, rounded up to seconds. */
export function shortestMs(faults: readonly RecurringFault[]): number {
  return wholeSeconds(Math.max(0, ...faults.map((fault) => fault.atMs + roundLengthMs(fault))) + TAIL_MS);
}

export function wholeSeconds(milliseconds: number): number {
  return Math.ceil(milliseconds / 1000) * 1000;
}

export function countRounds(fault: RecurringFault, durationMs: number): number {
  return Math.max(1, Math.floor((durationMs - TAIL_MS - fault.atMs - roundLengthMs(fault)) / periodMs(fault)) + 1);
}

export function allFaults({ faults }: Pick<Design, 'faults'>): Fault[] {
  return faults.flatMap((fault) => (fault.followUp === undefined ? [fault] : [fault, fault.followUp]));
}

export interface Heading {
  readonly id: string;
  readonly title: string;
  readonly system: string;
  /** The lines of the comment at the top. */
  readonly comment?: readonly string[];
}

export function scenarioText(design: Design, { comment = [], ...heading }: Heading): string {
  const { nodes, parameters, faults } = design;
  const document = new Document({
    version: 2,
    ...heading,
    nodes,
    ...(Object.keys(parameters).length > 0 && { parameters }),
    judge: 'safety',
    load: loadSource(design),
    settle: SETTLE,
    ...(faults.length > 0 && { faults: faultSources(design) }),
  });
  const faultList = document.get('faults');
  const lines = [document.get('parameters'), document.get('load'), ...(isSeq(faultList) ? faultList.items : [])];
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

function faultSources({ faults, durationMs }: Design): object[] {
  const taken = new Set<string>();
  const named = ({ kind, target }: Fault) => {
    const stem = `${kind}-${target}`.toLowerCase().replaceAll(/[^a-z0-9]+/g, '-');
    let name = stem;
    while (taken.has(name)) name += '-too';
    taken.add(name);
    return name;
  };
  const fields = ({ kind, target, settings, lastsMs }: Fault) => ({
    [kind]: target,
    ...settings,
    ...(lastsMs > 0 && { heal_after: timeText(lastsMs) }),
  });
  return faults.flatMap((fault) => {
    const { followUp } = fault;
    const name = named(fault);
    const count = countRounds(fault, durationMs);
    const rounds = count > 1 && { every: timeText(periodMs(fault)), count };
    const first = { name, at: timeText(fault.atMs), ...rounds, ...fields(fault) };
    if (followUp === undefined) return [first];
    return [first, { name: named(followUp), after: name, wait: timeText(followUp.waitMs), ...fields(followUp) }];
  });
}

/** Formats a duration. Unlike `durationLiteral`, it does not round. */
export function timeText(milliseconds: number): string {
  return milliseconds < 1000 ? `${milliseconds}ms` : `${milliseconds / 1000}s`;
}

function sizeText(bytes: number): string | number {
  return bytes % 1000 === 0 ? `${bytes / 1000}KB` : bytes;
}

/** Returns a name such as `kill leader`, or `disk_stall any, then kill same`. */
export function faultName({ kind, target, followUp }: RecurringFault): string {
  return `${kind} ${target}${followUp === undefined ? '' : `, then ${followUp.kind} ${followUp.target}`}`;
}

/** Returns a summary such as `3 nodes, register, 8 clients, 12s; 5 × kill leader`. */
export function designText({ nodes, load, durationMs, faults }: Design): string {
  const { workload, script, clients, rate, keys, mix } = load;
  const parts = [
    counted(nodes, 'node'),
    `${workload ?? script}${mix === undefined ? '' : ` (${Object.keys(mix).join(', ')})`}`,
    clients !== undefined && counted(clients, 'client'),
    rate !== undefined && `${rate}/s`,
    keys !== undefined && counted(keys, 'key'),
    timeText(durationMs),
  ];
  const repeated = faults.map((fault) => `${countRounds(fault, durationMs)} × ${faultName(fault)}`);
  return [parts.filter(Boolean).join(', '), ...(repeated.length === 0 ? ['no fault'] : repeated)].join('; ');
}
