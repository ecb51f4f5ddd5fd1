/** The checkers that a manifest brings in `ownCheckers`. */
import type { ParameterValues } from '../../api/system.ts';

/** Where a thread finds them. */
export interface OwnCheckersSource {
  /** The manifest's file, absolute. */
  readonly file: string;
  readonly names: readonly string[];
  readonly parameters: ParameterValues;
  /** The time limit of each. Default: 60 s. */
  readonly withinMs?: number;
}

export interface OwnCheck {
  readonly name: string;
  /** The number of its findings, of which `findings` are the first. */
  readonly count: number;
  readonly findings: readonly string[];
  /** Why it has no result. */
  readonly problem?: string;
}

/** `checkers.own` in run.json. */
export interface OwnCheckersResult {
  readonly operations: number;
  readonly seconds: number;
  readonly checks: readonly OwnCheck[];
}
