/**
 * A design describes a trial in the form in which the search draws and shrinks it. This file also writes it as a
 * scenario.
 */
import { Document, isMap, isScalar, isSeq, Scalar } from 'yaml';
import type { ParameterValues } from '../../api/system.ts';
import { counted } from '../../basics/counted.ts';
import type { FaultKind } from '../model/fault_kinds.ts';

export interface Design {
  readonly nodes: number;
  /** A value for every parameter of the manifest. */
  readonly parameters: ParameterValues;
  readonly load: Load;
  readonly durationMs: number;
  /** In the order of their chains. */
  readonly faults: readonly Fault[];
  /** What may end without a fault. */
  readonly mayExit?: readonly string[] | undefined;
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
  /** The times in which no client begins an operation. */
  readonly idle?: readonly { readonly atMs: number; readonly forMs: number }[];
}

/** An event for which a fault waits, as a scenario writes it. */
export type FaultTrigger = 'ready' | 'role_change' | { readonly role: string } | { readonly log: string };

export interface Fault {
  /** It is unique in its design, and stays the same while the design is shrunk. */
  readonly name: string;
  readonly kind: FaultKind;
  /** A word such as `leader`, or the groups of a partition. */
  readonly target: string | readonly (readonly string[])[];
  /** The fault's parameters, as a scenario writes them. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** It is 0 for a fault that has nothing to heal. */
  readonly lastsMs: number;
  /** When it is due, from the start of the load. With `follows` or `calmMs`, this is a forecast. */
  readonly atMs: number;
  /** Set if it follows the fault before it in the list. The two then belong to one chain. */
  readonly follows?: true;
  /** Set if it waits for its turn, and then until the cluster has been calm for this long. */
  readonly calmMs?: number;
  /** The last time for its turn. */
  readonly untilMs?: number;
  readonly when?: FaultTrigger;
  /** The pause after the event, or else after the fault that it follows. */
  readonly waitMs?: number;
  /** How long it waits for its event, its target and its call. */
  readonly withinMs?: number;
}

/** The load goes on for this long after the last heal, so that clients meet what the faults have left. */
export const TAIL_MS = 2000;
/** The longest wait for nodes that are not back when the load ends. */
const SETTLE = '20s';

/** Returns the time by which the faults are healed, even if they have to wait as long as they may. */
export function endMs(faults: readonly Fault[]): number {
  const ends = chainsOf(faults).flatMap((chain) => {
    let waitedMs = 0;
    return chain.map((fault) => {
      if (fault.when !== undefined || callOf(fault) !== undefined) waitedMs += fault.withinMs ?? 0;
      return fault.atMs + waitedMs + fault.lastsMs;
    });
  });
  return Math.max(0, ...ends);
}

/** Returns the length of the shortest load that has all the faults, rounded up to seconds. */
export function shortestMs(faults: readonly Fault[]): number {
  return wholeSeconds(endMs(faults) + TAIL_MS);
}

export function wholeSeconds(milliseconds: number): number {
  return Math.ceil(milliseconds / 1000) * 1000;
}

/** Splits the faults into chains. Each begins with a fault that has a time of its own. */
export function chainsOf(faults: readonly Fault[]): Fault[][] {
  const chains: Fault[][] = [];
  for (const fault of faults) {
    if (fault.follows) chains.at(-1)!.push(fault);
    else chains.push([fault]);
  }
  return chains;
}

/** Returns the system call for which the fault waits, if it has one. */
export function callOf({ settings }: Pick<Fault, 'settings'>): string | undefined {
  return (settings.before_call ?? settings.after_call ?? settings.call) as string | undefined;
}

export interface Heading {
  readonly id: string;
  readonly title: string;
  readonly system: string;
  /** The lines of the comment at the top. */
  readonly comment?: readonly string[];
}

export function scenarioText(design: Design, { comment = [], ...heading }: Heading): string {
  const { nodes, parameters, faults, mayExit } = design;
  const document = new Document(
    {
      version: 2,
      ...heading,
      nodes,
      ...(Object.keys(parameters).length > 0 && { parameters }),
      judge: 'safety',
      may_exit: mayExit,
      load: loadSource(design),
      settle: SETTLE,
      ...(faults.length > 0 && { faults: faults.map(faultSource) }),
    },
    { aliasDuplicateObjects: false },
  );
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
  const { workload, script, clients, rate, keys, valueBytes, mix, readShare, sendTo, deadline, via, idle } = load;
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
    idle: idle?.map(({ atMs, forMs }) => ({ at: timeText(atMs), for: timeText(forMs) })),
  };
}

function faultSource(fault: Fault, place: number, faults: readonly Fault[]): object {
  const { name, kind, target, settings, lastsMs, atMs, follows, calmMs, untilMs, when, waitMs = 0, withinMs } = fault;
  // The cluster sets the pace. A third of the forecast does not hold it up, and leaves some load before a fault that is shrunk to.
  const dueMs = calmMs === undefined ? atMs : Math.max(1000, Math.round(atMs / 300) * 100);
  return {
    name,
    ...(follows ? { after: faults[place - 1]!.name } : { at: timeText(dueMs) }),
    calm: calmMs && timeText(calmMs),
    until: untilMs && timeText(untilMs),
    when,
    wait: waitMs > 0 ? timeText(waitMs) : undefined,
    [kind]: target,
    ...settings,
    within: withinMs && timeText(withinMs),
    heal_after: lastsMs > 0 ? timeText(lastsMs) : undefined,
  };
}

/** Formats a duration. Unlike `durationLiteral`, it does not round. */
export function timeText(milliseconds: number): string {
  return milliseconds < 1000 ? `${milliseconds}ms` : `${milliseconds / 1000}s`;
}

function sizeText(bytes: number): string | number {
  return bytes % 1000 === 0 ? `${bytes / 1000}KB` : bytes;
}

/** Returns a summary such as `3 nodes, register, 8 clients, 12s`. It names no fault, since not all will strike. */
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
  return parts.filter(Boolean).join(', ') + (faults.length === 0 ? '; no fault' : '');
}
