/**
 * Reads the history of the model `bank`. The key of an operation names a bank, and its value is JSON: balances by
 * account for `create` and `read`, and `{ from, to, amount }` for `transfer`.
 */
import { FINAL_READER } from '../history/final_reads.ts';
import { isNode } from '../history/nodes.ts';
import type { Operation } from '../types/findings.ts';
import type { Balances, Transfer } from './balances.ts';
import type { Books } from './final_balances.ts';

export interface RecordedTransfer extends Transfer {
  readonly operation: Operation;
}

/** Accounts that exchange money only with each other. Each k6 process of a load opens a bank of its own. */
export interface Bank {
  readonly name: string;
  /** The acknowledged creates. Nobody uses an account that was opened without an answer. */
  readonly creates: readonly Operation[];
  readonly opening: Balances;
  readonly transfers: readonly RecordedTransfer[];
  /** The answered reads, without those of a node that had not heard of all accounts yet. */
  readonly reads: readonly Operation[];
}

/** @throws RangeError if a value does not fit the model */
export function banksOf(operations: Iterable<Operation>): Bank[] {
  return [...Map.groupBy(operations, ({ key }) => key!)].map(([name, ofBank]) => {
    const answered = (kind: string) =>
      ofBank.filter(({ operation, outcome }) => operation === kind && outcome === 'ok');
    const creates = answered('create');
    const opening = new Map(creates.flatMap((create) => [...balancesIn(create)]));
    const transfers = ofBank.filter(({ operation }) => operation === 'transfer').map(toTransfer);
    return { name, creates, opening, transfers, reads: withoutEarly(answered('read'), opening) };
  });
}

/** Returns the balances that a read shows of a bank's accounts. */
export function balancesRead(read: Operation, opening: Balances): Balances {
  const shown = balancesIn(read);
  return new Map([...opening.keys()].map((account) => [account, shown.get(account) ?? null]));
}

export function booksOf({ opening, transfers }: Bank): Books {
  const having = (outcome: Operation['outcome']) => transfers.filter(({ operation }) => operation.outcome === outcome);
  return { opening, committed: having('ok'), unknown: having('unknown') };
}

/**
 * A replica that lags may show the bank as it was while its accounts were opened. That is a true snapshot, unless the
 * same node has shown every account before. Where a driver routes, any read may come from such a replica.
 */
function withoutEarly(reads: readonly Operation[], opening: Balances): Operation[] {
  const completeSince = new Map<number, number>();
  const unopened = new Set<Operation>();
  for (const read of reads) {
    const balances = [...balancesRead(read, opening)];
    if (balances.every(([, balance]) => balance !== null))
      completeSince.set(read.node, Math.min(read.end!, completeSince.get(read.node) ?? read.end!));
    else if (balances.every(([account, balance]) => balance === null || balance === opening.get(account)))
      unopened.add(read);
  }
  const isEarly = ({ process, start, node }: Operation) =>
    process !== FINAL_READER && (!isNode(node) || start <= (completeSince.get(node) ?? start));
  return reads.filter((read) => !(unopened.has(read) && isEarly(read)));
}

function balancesIn(operation: Operation): Balances {
  const entries = Object.entries(fieldsOf(operation));
  const mayLack = operation.operation === 'read';
  if (entries.every(([, balance]) => Number.isSafeInteger(balance) || (mayLack && balance === null)))
    return new Map(entries as [string, number | null][]);
  throw wrongValue(operation);
}

function toTransfer(operation: Operation): RecordedTransfer {
  const { from, to, amount } = fieldsOf(operation);
  if (typeof from !== 'string' || typeof to !== 'string' || !Number.isSafeInteger(amount)) throw wrongValue(operation);
  return { from, to, amount: amount as number, operation };
}

function fieldsOf(operation: Operation): Readonly<Record<string, unknown>> {
  let fields: unknown;
  try {
    fields = JSON.parse(operation.value!);
  } catch {
    throw wrongValue(operation);
  }
  if (typeof fields !== 'object' || fields === null) throw wrongValue(operation);
  return fields as Record<string, unknown>;
}

function wrongValue({ operation, value }: Operation): RangeError {
  const example = operation === 'transfer' ? '{"from":"a","to":"b","amount":5}' : '{"a":100}';
  return new RangeError(`value ${value} of a ${operation}: the model bank requires JSON such as ${example}`);
}
