/** Tells a mistake in the manifest's `connect` from a failure of the system, and checks what its methods return. */
import { inspect } from 'node:util';
import type { Connection, TransactionStep } from '../../../../api/connection.ts';

/** The manifest is wrong. A retry cannot help, and the system is not to blame. */
export class Mistake extends Error {}

export interface Entry {
  readonly key: string;
  readonly value: string;
}

const SHOWN_MAX = 80;
const FUNCTIONS = [
  'write',
  'read',
  'readAll',
  'compareAndSet',
  'delete',
  'transaction',
  'append',
  'readLog',
  'take',
  'openAccount',
  'transfer',
  'readBalances',
  'state',
  'role',
  'shards',
  'close',
] satisfies (keyof Connection)[];
const GROUPS = ['writes', 'reads', 'operations'] satisfies (keyof Connection)[];

export function wrong(what: string, answer: unknown, expected: string): Mistake {
  const shown = inspect(answer, { depth: 0, breakLength: Number.POSITIVE_INFINITY });
  const short = shown.length > SHOWN_MAX ? `${shown.slice(0, SHOWN_MAX)}…` : shown;
  return new Mistake(`${what} returned ${short}: expected ${expected}`);
}

/** Returns the mistake that an error of the manifest's code reveals, or undefined if the system may have caused the error. */
export function mistakeIn(error: unknown, method: string): Mistake | undefined {
  if (error instanceof Mistake) return error;
  if (!(error instanceof Error)) return undefined;
  const { code } = error as NodeJS.ErrnoException;
  if (code === 'ERR_MODULE_NOT_FOUND' || code === 'MODULE_NOT_FOUND') {
    const [, wanted = error.message] = /'([^']+)'/.exec(error.message) ?? [];
    if (/^[./]/.test(wanted)) return new Mistake(`\`${method}\` imports ${wanted}, which does not exist`);
    return new Mistake(`\`${method}\` needs a package that is not installed: run \`npm install ${wanted}\``);
  }
  const isBug = error instanceof ReferenceError || (error instanceof TypeError && NOT_CALLABLE.test(error.message));
  return isBug ? new Mistake(`\`${method}\` threw ${error.name}: ${error.message}`) : undefined;
}

const NOT_CALLABLE = / is not a (function|constructor)$/;

/** Returns the first line of an error. An error of several addresses, as for `localhost`, has no message of its own. */
export function reasonOf(error: unknown): string {
  const text = firstLineOf(error);
  // `fetch` says only "fetch failed", and has the reason in its cause. Other drivers have it in a list of errors.
  const inner = error instanceof Error ? (error.cause ?? (error as Partial<AggregateError>).errors?.[0]) : undefined;
  const cause = inner === undefined ? '' : firstLineOf(inner);
  return text.includes(cause) ? text : `${text}: ${cause}`;
}

function firstLineOf(error: unknown): string {
  if (error instanceof AggregateError && error.message === '') return firstLineOf(error.errors[0]);
  const text = error instanceof Error ? error.message || error.constructor.name : inspect(error);
  return text.split('\n', 1)[0]!;
}

export function checkedConnection(answer: unknown): Connection {
  if (typeof answer !== 'object' || answer === null)
    throw wrong('`connect`', answer, 'an object with `write` and `readAll`');
  const given = answer as Readonly<Record<string, unknown>>;
  // A node behind a router only says which shards it holds.
  const hasEntries =
    given.write !== undefined || (given.transaction ?? given.append ?? given.transfer ?? given.shards) === undefined;
  const ofBank = given.transfer === undefined ? [] : ['openAccount', 'readBalances'];
  const missing = (hasEntries ? ['write', 'readAll'] : ofBank).filter((name) => given[name] === undefined);
  if (missing.length > 0) {
    const names = missing.map((name) => `\`${name}\``).join(' and ');
    const others = hasEntries && given.write === undefined ? ', and has no `transaction`, `append` or `transfer`' : '';
    throw new Mistake(
      `the connection that \`connect\` returns is missing ${names}${others}: see docs/reference/systems.md`,
    );
  }
  const methods = FUNCTIONS.map((name) => [name, given[name]] as const);
  for (const [name, method] of [...methods, ...GROUPS.flatMap((group) => groupMembers(group, given[group]))])
    if (method !== undefined && typeof method !== 'function')
      throw new Mistake(`\`${name}\` of the connection is not a function`);
  return answer as Connection;
}

/** Checks the connection to a server that takes no load. */
export function checkedRoleConnection(answer: unknown): Connection {
  if (typeof (answer as Connection | null | undefined)?.role === 'function') return answer as Connection;
  throw wrong('`connect` of a group that takes no load', answer, 'an object with `role`');
}

function groupMembers(group: string, members: unknown = {}): (readonly [string, unknown])[] {
  if (typeof members !== 'object' || Array.isArray(members))
    throw new Mistake(`\`${group}\` of the connection is not an object of functions by name`);
  return Object.entries(members ?? {}).map(([name, member]) => [`${group}.${name}`, member]);
}

/** Requires a write to return a promise. Otherwise it would be acknowledged before the system has seen it. */
export function checkedWrite(answer: unknown, method = 'write'): PromiseLike<unknown> {
  if (typeof (answer as Partial<PromiseLike<unknown>> | undefined)?.then === 'function')
    return answer as PromiseLike<unknown>;
  throw wrong(`\`${method}\``, answer, 'a promise that resolves when the system has acknowledged the write');
}

export function checkedValue(answer: unknown, method = 'read'): string | undefined {
  if (typeof answer === 'string' || answer === null || answer === undefined) return answer ?? undefined;
  throw wrong(`\`${method}\``, answer, 'a string, or null if there is none');
}

/** Requires a boolean. Any object would count as true, even a driver's answer that means no. */
export function checkedFlag(answer: unknown): boolean {
  if (typeof answer === 'boolean') return answer;
  throw wrong('`compareAndSet`', answer, 'true if it has stored the value, or false');
}

/** Returns for each step the list that a read saw, or null for an append. */
export function checkedLists(answer: unknown, steps: readonly TransactionStep[]): (string[] | null)[] | 'aborted' {
  if (answer === 'aborted') return answer;
  if (!Array.isArray(answer) || answer.length !== steps.length)
    throw wrong(
      '`transaction`',
      answer,
      `an array with one answer for each of its ${steps.length} steps, or "aborted"`,
    );
  return steps.map(({ operation }, at) => {
    if (operation === 'append') return null;
    const list: unknown = answer[at] ?? [];
    if (Array.isArray(list) && list.every((each) => typeof each === 'string' || typeof each === 'number'))
      return list.map(String);
    throw wrong('a read of `transaction`', list, 'an array of strings or numbers, or null if the list is empty');
  });
}

export async function* checkedMessages(answer: unknown): AsyncIterable<string> {
  if (typeof answer !== 'object' || answer === null || !isIterable(answer))
    throw wrong('`readLog`', answer, 'an array or a stream of messages');
  for await (const message of answer as AsyncIterable<unknown>) {
    if (typeof message !== 'string') throw wrong('`readLog`', message, 'a string for each message');
    yield message;
  }
}

function isIterable(answer: object): boolean {
  return Symbol.iterator in answer || Symbol.asyncIterator in answer;
}

export function checkedState(answer: unknown): { readonly appliedIndex: number; readonly hash: string } {
  const { appliedIndex, hash } = (answer ?? {}) as Readonly<Record<string, unknown>>;
  if (Number.isSafeInteger(appliedIndex) && typeof hash === 'string')
    return { appliedIndex: Number(appliedIndex), hash };
  throw wrong('`state`', answer, '{ appliedIndex: a whole number, hash: a string }');
}

export function checkedRole(answer: unknown): string {
  if (typeof answer === 'string' && answer !== '') return answer;
  throw wrong('`role`', answer, 'a word such as "leader" or "follower"');
}

export async function* checkedEntries(answer: unknown): AsyncIterable<Entry> {
  if (typeof answer !== 'object' || answer === null)
    throw wrong('`readAll`', answer, 'values by key, or rows of { key, value }');
  for await (const row of isIterable(answer) ? (answer as AsyncIterable<unknown>) : Object.entries(answer)) {
    // A Map gives pairs, too.
    const { key, value } = Array.isArray(row) ? { key: row[0], value: row[1] } : ((row ?? {}) as Partial<Entry>);
    if (typeof key !== 'string' || typeof value !== 'string')
      throw wrong('`readAll`', row, 'a string for the key and the value of each entry');
    yield { key, value };
  }
}
