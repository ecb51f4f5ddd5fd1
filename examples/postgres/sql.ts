/** The SQL of the example. One table holds entries, balances, and lists as texts with a space between their elements. */
import type { Connection, IsolationLevel, TransactionStep } from '../../api/system.ts';

export const TABLE =
  'SET synchronous_commit = local; CREATE TABLE IF NOT EXISTS data (key text PRIMARY KEY, value text)';
export const SELECT = 'SELECT value FROM data WHERE key = $1';
export const UPSERT = 'INSERT INTO data VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = $2';
const APPEND = "INSERT INTO data VALUES ($1, $2) ON CONFLICT (key) DO UPDATE SET value = data.value || ' ' || $2";

/** What PostgreSQL promises at each of its levels. */
export const LEVELS: Record<string, IsolationLevel> = {
  'read-committed': 'read-committed',
  'repeatable-read': 'snapshot-isolation',
  serializable: 'serializable',
};
/** `serialization_failure` and `deadlock_detected`. After any other error the transaction may have committed. */
const ABORTED = ['40001', '40P01'];

type Query = (text: string, ...values: string[]) => Promise<{ value: string }[]>;

async function inTransaction<T>(rows: Query, isolation: string, work: () => Promise<T>): Promise<T | 'aborted'> {
  // PostgreSQL looks for a deadlock only after a second, by default.
  await rows(`BEGIN ISOLATION LEVEL ${isolation.replace('-', ' ')}; SET LOCAL deadlock_timeout = '20ms'`);
  try {
    const result = await work();
    await rows('COMMIT');
    return result;
  } catch (error) {
    await rows('ROLLBACK');
    if (ABORTED.includes((error as { code: string }).code)) return 'aborted';
    throw error;
  }
}

export function transact(rows: Query, isolation: string, steps: readonly TransactionStep[]) {
  return inTransaction(rows, isolation, async () => {
    const lists = [];
    for (const step of steps) {
      const [row] = await (step.operation === 'read' ? rows(SELECT, step.key) : rows(APPEND, step.key, step.value));
      lists.push(row?.value.split(' ') ?? []);
    }
    return lists;
  });
}

/** The methods of the workload `bank`. They take no locks, so only the isolation level keeps the balances right. */
export function bank(rows: Query, isolation: string): Connection {
  // A standby refuses SERIALIZABLE, and a snapshot is all that a read needs.
  const ofReads = isolation.replace('serializable', 'repeatable-read');
  async function balances(accounts: readonly string[]) {
    const found = [];
    for (const account of accounts) found.push((await rows(SELECT, account))[0]?.value);
    return found;
  }
  return {
    openAccount: (account, balance) => rows(UPSERT, account, `${balance}`),
    readBalances: (accounts) => inTransaction(rows, ofReads, () => balances(accounts)),
    transfer: (from, to, amount) =>
      inTransaction(rows, isolation, async () => {
        const [debited, credited] = await balances([from, to]);
        if (debited === undefined || credited === undefined || Number(debited) < amount) return false;
        await rows(UPSERT, from, `${Number(debited) - amount}`);
        await rows(UPSERT, to, `${Number(credited) + amount}`);
        return true;
      }),
  };
}
