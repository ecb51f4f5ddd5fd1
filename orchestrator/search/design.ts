/**
 * A design describes a trial in the form in which the search plans and shrinks it. This file also writes it as a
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
  /** Set if the load ends once the system has recovered from the last fault. */
  readonly endsEarly?: true | undefined;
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
  readonly sendTo?: 'leader' | 'any';
  readonly deadline?: string;
  readonly via?: readonly string[];
}

export type When = { readonly log: string } | { readonly role: string };

export interface Fault {
  /** It is unique in its design, and stays the same while the design is shrunk. */
  readonly name: string;
  readonly kind: FaultKind;
  /** A word such as `leader`, or the groups of a partition. */
  readonly target: string | readonly (readonly string[])[];
  /** The fault's parameters, as a scenario writes them. */
  readonly settings: Readonly<Record<string, unknown>>;
  /** It is 0 for a fault that is not healed. */
  readonly lastsMs: number;
  /** Set if its nodes stay away for good. */
  readonly stays?: true | undefined;
  /** When it is due, from the start of the load. With `follows` or `calmMs`, this is a forecast. */
  readonly atMs: number;
  /** The name of an earlier fault that it follows. The two then belong to one chain. */
  readonly follows?: string | undefined;
  /** Set if it waits until the cluster has recovered, and has been calm for this long. */
  readonly calmMs?: number | undefined;
  /** The event for which it waits, once the fault that it follows is injected. */
  readonly when?: When | undefined;
  /** The pause after its event, or else after the injection of the fault that it follows. */
  readonly waitMs?: number | undefined;
  /** How long it waits for its target and its call. */
  readonly withinMs?: number | undefined;
}

/** The load goes on for this long after the last heal, so that clients meet what the faults have left. */
export const TAIL_MS = 2000;
/** The longest wait for nodes that are not back when the load ends. */
const SETTLE = '20s';

/** Returns the length of the shortest load that has all the faults, rounded up to seconds. */
export function shortestMs(faults: readonly Fault[]): number {
  return wholeSeconds(Math.max(0, ...faults.map(({ atMs, lastsMs }) => atMs + lastsMs)) + TAIL_MS);
}

export function wholeSeconds(milliseconds: number): number {
  return Math.ceil(milliseconds / 1000) * 1000;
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

function loadSource({ load, durationMs, endsEarly }: Design): object {
  const { workload, script, clients, rate, keys, valueBytes, mix, sendTo, deadline, via } = load;
  return {
    workload,
    script,
    concurrency: clients,
    rate: rate && `${rate}/s`,
    duration: timeText(durationMs),
    ends_early: endsEarly,
    keys,
    value_size: valueBytes && sizeText(valueBytes),
    mix,
    send_to: sendTo,
    deadline,
    via,
  };
}

function faultSource(fault: Fault): object {
  const { name, kind, target, settings, lastsMs, stays, atMs, follows, calmMs, when, waitMs = 0, withinMs } = fault;
  return {
    name,
    ...(follows ? { after: follows } : { at: timeText(atMs) }),
    calm: calmMs && timeText(calmMs),
    when,
    wait: waitMs > 0 ? timeText(waitMs) : undefined,
    [kind]: target,
    ...settings,
    within: withinMs && timeText(withinMs),
    heal_after: stays ? 'never' : lastsMs > 0 ? timeText(lastsMs) : undefined,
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
export function designText(design: Design): string {
  const text = `${setupText(design)}${design.endsEarly ? '' : `, ${timeText(design.durationMs)}`}`;
  return design.faults.length === 0 ? `no fault; ${text}` : text;
}

export function setupText({ nodes, load }: Pick<Design, 'nodes' | 'load'>): string {
  return `${counted(nodes, 'node')}, ${loadText(load)}`;
}

function loadText({ workload, script, clients, rate, valueBytes }: Load): string {
  const parts = [
    `${workload ?? script}${rate === undefined ? '' : ` at ${rate}/s`}`,
    clients !== undefined && counted(clients, 'client'),
    valueBytes !== undefined && `values of ${sizeText(valueBytes)}`,
  ];
  return parts.filter(Boolean).join(', ');
}
