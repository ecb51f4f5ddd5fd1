/** The methods of a connection that a load can call. For each: its arguments, the check of its answer, and a harmless call. */
import { inspect } from 'node:util';
import type { Connection, TransactionStep } from '../../../../api/connection.ts';
import { type ConnectionMethods, PROBE_LOG } from '../../../model/bridge.ts';
import { checkedBalances, checkedTransfer } from './bank_answers.ts';
import { checkedFlag, checkedLists, checkedMessages, checkedValue, checkedWrite } from './mistakes.ts';
import { padded, unpadded } from './padding.ts';

/** A `value` is padded, and a `name` is not. */
type Parameter = 'name' | 'value' | 'steps' | 'names' | 'amount';

interface Method {
  readonly parameters: readonly Parameter[];
  /** Checks what the driver returned, and turns it into the bridge's answer. Throws Mistake. */
  answer(returned: unknown, name: string, given: readonly unknown[]): Promise<unknown>;
  /** Returns arguments that touch only Gameday's own data. `key` is new for each probe. */
  probe(key: string, log: string): readonly unknown[];
  /** Returns the accounts that its probe opens first. */
  accounts?(key: string): readonly string[];
}

const acknowledged: Method['answer'] = async (returned, name) => {
  await checkedWrite(returned, name);
  return null;
};

const valueOrNull: Method['answer'] = async (returned, name) => {
  const value = checkedValue(await returned, name);
  return value === undefined ? null : unpadded(value);
};

const probeAccounts = (key: string) => [`${key}-a`, `${key}-b`];

const METHODS: Readonly<Record<string, Method>> = {
  write: { parameters: ['name', 'value'], answer: acknowledged, probe: (key) => [key, '1'] },
  read: { parameters: ['name'], answer: valueOrNull, probe: (key) => [key] },
  compareAndSet: {
    parameters: ['name', 'value', 'value'],
    answer: async (returned) => checkedFlag(await returned),
    probe: (key) => [key, '1', '2'],
  },
  delete: { parameters: ['name'], answer: acknowledged, probe: (key) => [key] },
  transaction: {
    parameters: ['steps'],
    async answer(returned, _, [steps]) {
      const lists = checkedLists(await returned, steps as readonly TransactionStep[]);
      return lists === 'aborted' ? lists : lists.map((list) => list?.map(unpadded) ?? null);
    },
    probe: (key) => [
      [
        { operation: 'append', key, value: '1' },
        { operation: 'read', key },
      ],
    ],
  },
  append: { parameters: ['name', 'value'], answer: acknowledged, probe: (key, log) => [log, key] },
  readLog: {
    parameters: ['name'],
    async answer(returned) {
      const messages = [];
      for await (const message of checkedMessages(await returned)) messages.push(unpadded(message));
      return messages;
    },
    probe: (_, log) => [log],
  },
  take: { parameters: ['name'], answer: valueOrNull, probe: (_, log) => [log] },
  openAccount: { parameters: ['name', 'amount'], answer: acknowledged, probe: (key) => [key, 1] },
  transfer: {
    parameters: ['name', 'name', 'amount'],
    answer: async (returned) => checkedTransfer(await returned),
    probe: (key) => [...probeAccounts(key), 1],
    accounts: probeAccounts,
  },
  readBalances: {
    parameters: ['names'],
    answer: async (returned, _, [accounts]) => checkedBalances(await returned, accounts as readonly string[]),
    probe: (key) => [probeAccounts(key)],
    accounts: probeAccounts,
  },
};

/** Maps each group of alternative methods to the method that its members replace. */
const WAYS = { writes: 'write', reads: 'read' } as const;
const WAY = /^(writes|reads)\.(.+)$/;

/** The request names no method, or has the wrong arguments for it. */
export class BadCall extends Error {}

/** The connection lacks an optional method. */
export class Unsupported extends Error {}

export function methodsOf(connection: Connection): ConnectionMethods {
  const { role, shards, state, operations = {} } = connection;
  const own = [...Object.keys(METHODS), 'readAll'].filter((name) => connection[name as keyof Connection] !== undefined);
  const ways = (['writes', 'reads'] as const).flatMap((group) =>
    Object.entries(connection[group] ?? {}).flatMap(([name, way]) => (way === undefined ? [] : `${group}.${name}`)),
  );
  return {
    calls: [...own, ...ways],
    role: (role ?? shards) !== undefined,
    state: state !== undefined,
    operations: Object.keys(operations),
  };
}

/** One call of one method, ready for any connection. */
export class MethodCall {
  readonly name: string;
  /** The connection on which it was made. */
  connection: Connection | undefined;
  readonly #method: Method;
  readonly #given: readonly unknown[];
  #before: readonly MethodCall[] = [];

  /** @param valueSize the bytes to which values are padded @throws BadCall */
  constructor(name: string, given: unknown, valueSize = 0) {
    this.name = name;
    this.#method = methodNamed(name);
    const { parameters } = this.#method;
    const fits = Array.isArray(given) && given.length === parameters.length;
    if (!fits || !parameters.every((parameter, at) => isArgument(parameter, given[at])))
      throw new BadCall(`\`${name}\` takes [${parameters.join(', ')}], not ${inspect(given, SHORT)}`);
    this.#given = valueSize === 0 ? given : parameters.map((each, at) => paddedArgument(each, given[at], valueSize));
  }

  /** Returns a call that touches only Gameday's own data. */
  static probe(name: string, key: string, log = PROBE_LOG): MethodCall {
    const { probe, accounts } = methodNamed(name);
    const call = new MethodCall(name, probe(key, log));
    call.#before = (accounts?.(key) ?? []).map((account) => MethodCall.probe('openAccount', account));
    return call;
  }

  /** The keys, or the name of the log or queue, that the call is about. */
  get keys(): string[] {
    return this.#method.parameters.flatMap((parameter, at) => {
      if (parameter === 'steps') return (this.#given[at] as readonly TransactionStep[]).map(({ key }) => key);
      if (parameter === 'names') return this.#given[at] as string[];
      return parameter === 'name' ? [this.#given[at] as string] : [];
    });
  }

  /** Resolves with the checked answer, or with undefined if the connection lacks the method. */
  async on(connection: Connection): Promise<unknown> {
    const [, group, name = this.name] = WAY.exec(this.name) ?? [];
    const owner = (group === undefined ? connection : connection[group as keyof typeof WAYS]) as
      | Readonly<Record<string, ((...given: readonly unknown[]) => unknown) | undefined>>
      | undefined;
    if (owner?.[name] === undefined || name in Object.prototype) return undefined;
    this.connection = connection;
    for (const call of this.#before) await call.on(connection);
    return this.#method.answer(owner[name](...this.#given), this.name, this.#given);
  }
}

const SHORT = { depth: 2, maxArrayLength: 4, maxStringLength: 40, breakLength: Number.POSITIVE_INFINITY };

function methodNamed(name: string): Method {
  const [, group] = WAY.exec(name) ?? [];
  const known = group === undefined ? name : WAYS[group as keyof typeof WAYS];
  if (Object.hasOwn(METHODS, known)) return METHODS[known]!;
  throw new BadCall(`there is no method "${name}": see docs/reference/systems.md`);
}

function isArgument(parameter: Parameter, given: unknown): boolean {
  if (parameter === 'amount') return Number.isSafeInteger(given);
  if (parameter === 'names') return Array.isArray(given) && given.every((name) => typeof name === 'string');
  return parameter === 'steps' ? Array.isArray(given) && given.every(isStep) : typeof given === 'string';
}

function isStep(step: unknown): boolean {
  const { operation, key, value } = (step ?? {}) as Readonly<Record<string, unknown>>;
  return typeof key === 'string' && (operation === 'read' || (operation === 'append' && typeof value === 'string'));
}

function paddedArgument(parameter: Parameter, given: unknown, size: number): unknown {
  if (parameter !== 'steps') return parameter === 'value' ? padded(given as string, size) : given;
  return (given as readonly TransactionStep[]).map((step) =>
    step.operation === 'append' ? { ...step, value: padded(step.value, size) } : step,
  );
}
