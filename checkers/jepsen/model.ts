/** The types and functions that the models of Jepsen's histories share. */

import { counted } from '../../basics/counted.ts';
import type { Call, Paired } from './reading/calls.ts';
import { SyntaxProblem } from './reading/edn.ts';
import { shownValue, textOf, type Value } from './reading/value.ts';
import type { Limits, Settings } from './settings.ts';

export interface ModelInput {
  /** Only operations that the model has. */
  readonly calls: readonly Call[];
  readonly unit: Paired['unit'];
  /** False if the end of the history is missing, and with it perhaps the last reads. */
  readonly isWhole: boolean;
  readonly settings: Settings;
  readonly limits: Limits;
}

/** Something that the model forbids. */
export interface ModelFinding {
  /** The kind of finding, such as `not-linearizable`, `G-single` or `lost`. */
  readonly type: string;
  readonly text: string;
  /** One line for each operation involved, or for each step of the argument. */
  readonly details: readonly string[];
  /** The lines of the operations that show it. */
  readonly lines: readonly number[];
}

/** A history is valid if it has neither a finding nor a doubt. */
export interface Answer {
  readonly findings: readonly ModelFinding[];
  /** Why finding nothing does not make the history valid. */
  readonly doubt?: string | undefined;
  /** What was left out or assumed. */
  readonly notes: readonly string[];
  /** The promise that was checked, where a setting chooses it. */
  readonly claim?: string;
}

/** @throws SyntaxProblem for an operation whose value does not fit the model */
export type CheckModel = (input: ModelInput) => Answer | Promise<Answer>;

/** A finding shows at most this many examples. */
const EXAMPLES_MAX = 5;

/** Says where a call is in the file: `line 3`, `lines 3–8` or `entries 3–8`. */
export function placeOf({ line, endLine }: Call, unit: Paired['unit']): string {
  if (line === endLine) return `${unit} ${line}`;
  return `${unit === 'line' ? 'lines' : 'entries'} ${line}–${endLine}`;
}

/** Names the process of a call and its place: `process 3 (lines 3–8)`. */
export function describeCaller(call: Call, unit: Paired['unit']): string {
  return `${call.process === null ? 'a client' : `process ${textOf(call.process)}`} (${placeOf(call, unit)})`;
}

/** Returns the prefix that names the key of a finding. */
export function keyPrefix(key: string): string {
  return key === '' ? '' : `key ${key}: `;
}

export function linesOf(calls: readonly Call[]): number[] {
  return [...new Set(calls.flatMap(({ line, endLine }) => [line, endLine]))].sort((a, b) => a - b);
}

/** Returns what an operation wrote. As in Knossos, the completion's value replaces that of the invocation. */
export function writtenBy({ argument, result }: Call): Value {
  return result ?? argument;
}

export function valueError(call: Call, value: Value, wanted: string): SyntaxProblem {
  const line = value === call.argument ? call.line : call.endLine;
  return new SyntaxProblem(
    `the value of :${call.f ?? 'txn'} is ${shownValue(value)}, and this model needs ${wanted}`,
    line,
  );
}

export function byKey(calls: readonly Call[]): Map<string, Call[]> {
  return Map.groupBy(calls, ({ key }) => key);
}

/** One case of a finding. */
export interface Case {
  readonly calls: readonly Call[];
  describe(): string;
}

/**
 * Combines all cases of a kind into one finding, with the first ones as examples. Returns no finding if there is no
 * case.
 */
export function summarizeCases(type: string, cases: readonly Case[], one: string, many: string): ModelFinding[] {
  if (cases.length === 0) return [];
  const shown = cases.slice(0, EXAMPLES_MAX);
  const details = shown.map((each) => each.describe());
  return [
    { type, text: counted(cases.length, one, many), details, lines: linesOf(shown.flatMap(({ calls }) => calls)) },
  ];
}

/** Returns a note with the count, or no note if the count is 0. */
export function noteOn(count: number, one: string, many: string): string[] {
  return count === 0 ? [] : [counted(count, one, many)];
}
