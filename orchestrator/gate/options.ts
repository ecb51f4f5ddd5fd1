import type { ParameterValues } from '../../api/system.ts';
import type { Endpoint } from '../programs/prometheus/endpoint.ts';

/** What the user asks of a gate. Each field is a flag of `commands/gate/flags.ts`, and every step reads it as `context.options`. */
export interface GateOptions {
  /** A commit, the id or folder of a stored gate or run, or `NAME=VALUE` of a parameter. */
  readonly base: string;
  /** A commit, `worktree`, or `NAME=VALUE`. */
  readonly head: string;
  /** Parameters for both sides. */
  readonly set?: ParameterValues;
  /** The one system to measure, where there are several. */
  readonly system?: string;
  /** Whether to measure also the systems that no changed file affects. */
  readonly all: boolean;
  readonly scenario?: string;
  /** A shell command that is run in the root of each checkout. */
  readonly build?: string;
  /** A fixed number of pairs for each round. */
  readonly pairs?: number;
  /** Whether the first system that fails or cannot be measured is the last one. */
  readonly failFast?: boolean;
  readonly perfRegressionExpected: boolean;
  /** The file for the results of the main branch. */
  readonly history?: string;
  /** The Prometheus that receives the results of the main branch. */
  readonly remoteWrite?: Endpoint | undefined;
}
