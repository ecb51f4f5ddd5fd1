/** An experiment is a few faults under one setup. This file names it, and gives it the times of a system. */
import { hash } from 'node:crypto';
import { FAULTS } from '../../model/fault_kinds.ts';
import { type Design, type Fault, timeText, type When, wholeSeconds } from '../design.ts';
import type { Space } from '../space.ts';
import type { Move } from './moves.ts';
import { type Setup, setupsOf } from './setups.ts';

/**
 * `plain` has no fault, and `variations` are the single faults under the other setups. `replays` repeat an experiment with a fault at
 * a system call, and `events` with one at a line of a log or a change of roles.
 */
export const STAGES = ['plain', 'singles', 'variations', 'replays', 'events', 'pairs', 'triples'] as const;
export type Stage = (typeof STAGES)[number];

export interface Step extends Omit<Move, 'rank'> {
  /** Set if it comes while the step before it lasts. Otherwise it waits until the system has recovered. */
  readonly isDuring?: true;
  readonly when?: When;
}

export interface Experiment {
  /** A hash of what the experiment does. It is the same in every search of the system. */
  readonly id: string;
  readonly stage: Stage;
  /** Within a stage, a lower rank comes first. */
  readonly rank: number;
  readonly setup: Setup;
  readonly steps: readonly Step[];
}

export const PLAIN_MS = 8000;
/** The time for which a cluster has to be whole before the next step. */
export const CALM_MS = 500;
/** A crash that only makes a node read its disk again. */
export const BRIEF_MS = 200;
const HOLD_MS_MIN = 4000;
/** A call is awaited for 40 % of the deadline. It has to outlast the fault, to hear what the node answers on its return. */
const DEADLINE_PER_HOLD = 3;
const DEADLINE_MS_MAX = 30_000;
/** The most that a load waits for the recovery from each step. It ends as soon as the last is over. */
export const RECOVERY_MS = 20_000;

export function experimentOf(stage: Stage, setup: Setup, steps: readonly Step[], rank: number): Experiment {
  const from = steps[0]?.from;
  const own = from === undefined ? setup : { ...setup, parameters: { ...setup.parameters, ...from } };
  return { id: idOf([stepsText(steps), own.nodes, own.load, own.parameters]), stage, rank, setup: own, steps };
}

/** Returns a text such as `partition leader, then kill all`. */
export function stepsText(steps: readonly Step[]): string {
  const texts = steps.map(({ kind, target, settings, stays, isDuring, when: event }, place) => {
    const values = Object.entries({ ...event, ...settings }).map(([name, value]) => `${name} ${valueText(value)}`);
    const when = place === 0 ? '' : isDuring ? 'meanwhile ' : event ? 'on an event ' : 'then ';
    const details = values.length === 0 ? '' : ` (${values.join(', ')})`;
    return `${when}${kind} ${valueText(target)}${details}${stays ? ' for good' : ''}`;
  });
  return texts.join(', ') || 'no fault';
}

function valueText(value: unknown): string {
  return typeof value === 'object' ? JSON.stringify(value).replaceAll('"', '') : String(value);
}

export function idOf(parts: readonly unknown[]): string {
  return hash('sha256', JSON.stringify(parts)).slice(0, 12);
}

/** Returns the id of the experiment that has all steps of this one but the last. */
export function idBefore({ stage, setup, steps }: Experiment): string {
  return experimentOf(stage, setup, steps.slice(0, -1), 0).id;
}

/** Returns how long a fault lasts, so that the others notice it, elect a leader and go on without the node. */
export function holdMsFor(electionMs = 0): number {
  return Math.max(HOLD_MS_MIN, wholeSeconds(1.5 * electionMs + 2000));
}

/** Whether the experiment has a fault whose length depends on the system. */
export function needsHold({ steps }: Experiment): boolean {
  return steps.some((_, place) => lengthOf(steps, place, HOLD_MS_MIN) > BRIEF_MS);
}

function lengthOf(steps: readonly Step[], place: number, holdMs: number): number {
  const { kind, target, stays } = steps[place]!;
  const { needsNoHeal, mayHealAtOnce, restartsNode } = FAULTS[kind];
  if (stays || needsNoHeal || mayHealAtOnce) return 0;
  if (steps[place + 1]?.isDuring) return 1.5 * holdMs;
  // Nothing happens while all nodes are down.
  return restartsNode && (place > 0 || target === 'all') ? BRIEF_MS : holdMs;
}

/** Returns the first trial, which has to work before anything is known about the connection. */
export function firstDesign(space: Space): Design {
  return designOf({ setup: setupsOf(space)[0]!, steps: [] }, 0);
}

export function designOf(
  { setup: { nodes, parameters, load }, steps }: Pick<Experiment, 'setup' | 'steps'>,
  holdMs: number,
): Design {
  if (steps.length === 0) return { nodes, parameters, load, durationMs: PLAIN_MS, faults: [] };
  const faults: Fault[] = [];
  let endMs = CALM_MS;
  for (const [place, { kind, target, settings, stays, isDuring }] of steps.entries()) {
    const last = faults.at(-1);
    const atMs = isDuring ? last!.atMs + holdMs : endMs;
    const lastsMs = lengthOf(steps, place, holdMs);
    const timing = isDuring ? { waitMs: holdMs } : { calmMs: CALM_MS };
    const name = `${kind.replaceAll('_', '-')}-${place + 1}`;
    faults.push({ name, kind, target, settings, lastsMs, stays, atMs, follows: last?.name, ...timing });
    endMs = Math.max(endMs, atMs + lastsMs);
  }
  const rolls = steps.filter(({ kind, target }) => kind === 'upgrade' && target === 'all').length;
  const durationMs = wholeSeconds(endMs + (steps.length + rolls * nodes) * Math.max(RECOVERY_MS, 3 * holdMs));
  const isOpenLoop = load.workload !== undefined && load.clients === undefined;
  const patient = { ...load, deadline: timeText(Math.min(DEADLINE_MS_MAX, DEADLINE_PER_HOLD * holdMs)) };
  return { nodes, parameters, load: isOpenLoop ? patient : load, durationMs, endsEarly: true, faults };
}
