/** What the command and the runner's pod tell each other. */
import type { RunRecord } from '../../model/record.ts';
import type { Endpoint } from '../../programs/prometheus/endpoint.ts';
import type { RunEvent } from '../../run/events.ts';

/** In the runner's `/work`. */
export const WORK = {
  /** Gameday's rules and load scripts, as the command has them. */
  root: 'root',
  /** That of a user's system. */
  home: 'home',
  /** Arrives last. */
  order: 'order.json',
  /** The run directory. */
  run: 'run',
} as const;

export interface Order {
  /** So far. */
  readonly record: RunRecord;
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  readonly faultToken?: string;
  readonly remoteWrite?: Endpoint;
}

/** A line of the runner's log. One with neither `event` nor `isDone` says that it lives. */
export interface Message {
  /** From 1. */
  readonly number: number;
  readonly event?: RunEvent;
  /** The run directory is complete. */
  readonly isDone?: true;
}

/** The runner writes at least so often. */
export const HEARTBEAT_MS = 10_000;
