/** What the clients did, in the form that both k6's samples and its pushed counts can give. All times are epoch milliseconds. */
import type { Tags } from '../../model/traffic.ts';

/** The requests, operations or checks of one kind that ended at one time. */
export interface Tally {
  /** The kind, such as `GET /items/#` or `the checks "has items"`. */
  readonly name: string;
  readonly at: number;
  readonly good: number;
  readonly bad: number;
  /** Whether they failed with a status that the script names, and so may provoke. */
  readonly isRejected?: boolean;
}

/** Something that took time. */
export interface Timed {
  /** What tells it from others of its kind, such as `GET /items/#`, or the name of a check or of k6's scenario. */
  readonly name: string;
  readonly from: number;
  readonly to: number;
}

export interface Users {
  /** How many virtual users were in an iteration, once a second. */
  readonly users: readonly { readonly at: number; readonly count: number }[];
  /** The iterations that have ended, and how many users they kept busy. */
  readonly iterations: readonly (Timed & { readonly users: number })[];
}

export interface Tallies extends Users {
  /** With Gameday's k6 library these are its operations, since it may retry a request or expect a status such as 404. */
  readonly requests: readonly Tally[];
  readonly checks: readonly Tally[];
  /** The requests again, of which the slow ones are bad. Only the samples have this. */
  readonly speeds?: readonly Tally[];
}

export { IS_SERVED, type Tags } from '../../model/traffic.ts';

/** Leaves out the address and the query, which may hold secrets, and the parts of the path that differ from request to request. */
export function requestName({ method = '', name, url = '' }: Tags): string {
  const path = (name ?? url).replace(/^\w+:\/\/[^/]*|\?.*/g, '').replace(/(?<=\/)[^/]*\d[^/]*/g, '#');
  return `${method} ${path}`.trim();
}

export const operationName = ({ operation }: Tags) =>
  operation === undefined ? 'the operations' : `the operations "${operation}"`;
export const checkName = ({ check }: Tags) => `the checks "${check}"`;
