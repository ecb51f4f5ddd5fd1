/** Checks what the methods of the workload `bank` return. */
import { wrong } from './mistakes.ts';

/** Requires a clear answer. A driver's own result, or none, does not say whether the money has moved. */
export function checkedTransfer(answer: unknown): boolean {
  if (typeof answer === 'boolean' || answer === 'aborted') return answer === true;
  throw wrong('`transfer`', answer, 'true if it has committed, or false if it certainly has not');
}

/** Returns the balance of each account, or null if it has none. Other accounts in the answer are left out. */
export function checkedBalances(
  answer: unknown,
  accounts: readonly string[],
): Record<string, number | null> | 'aborted' {
  if (answer === 'aborted') return answer;
  const balances = inOrder(answer, accounts);
  return Object.fromEntries(accounts.map((account, at) => [account, checkedBalance(balances[at])]));
}

function inOrder(answer: unknown, accounts: readonly string[]): readonly unknown[] {
  if (answer instanceof Map) return accounts.map((account) => answer.get(account));
  if (Array.isArray(answer) && answer.length === accounts.length) return answer;
  // The result of a query is an object, too, and would look like a bank that has lost every account.
  if (typeof answer === 'object' && answer !== null && !Array.isArray(answer)) {
    const balances = answer as Readonly<Record<string, unknown>>;
    if (Object.values(balances).every((each) => each === null || typeof each !== 'object'))
      return accounts.map((account) => balances[account]);
  }
  const expected = `balances by account, or an array with one for each of the ${accounts.length} accounts`;
  throw wrong('`readBalances`', answer, expected);
}

/** Drivers give a large or a decimal column as a text or a bigint. */
function checkedBalance(balance: unknown): number | null {
  if (balance === null || balance === undefined) return null;
  const isNumeric = typeof balance === 'string' ? /^-?\d+(\.0*)?$/.test(balance) : typeof balance === 'bigint';
  const number = isNumeric ? Number(balance) : balance;
  if (Number.isSafeInteger(number)) return number as number;
  throw wrong('`readBalances`', balance, 'a whole number as each balance, or null if the account does not exist');
}
