/** The messages between the command and the runner's pod. */

import type { RunEvent } from '../../context/events.ts';
import type { RunRecord } from '../../model/record.ts';
import type { Endpoint } from '../../programs/prometheus/endpoint.ts';

/** Paths below the runner's `/work`. */
export const WORK = {
  /** Gameday's rules and load scripts, copied from the machine of the command. */
  root: 'root',
  /** The home of a user's system. */
  home: 'home',
  /** The order. It is sent last, and the runner starts when it exists. */
  order: 'order.json',
  /** The run directory. */
  run: 'run',
} as const;

export interface Order {
  /** The run's record up to the deployment. */
  readonly record: RunRecord;
  /** The value of `RUN_LABEL`. */
  readonly mark: string;
  readonly faultToken?: string;
  readonly remoteWrite?: Endpoint;
}

/** A line of the runner's log. A line with neither `event` nor `isDone` is a heartbeat. */
export interface Message {
  /** The sequence number, from 1. */
  readonly number: number;
  readonly event?: RunEvent;
  /** The run directory is complete. */
  readonly isDone?: true;
}

/** The longest time between two messages of the runner. */
export const HEARTBEAT_MS = 10_000;
