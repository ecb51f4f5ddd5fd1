/** The rules of a bank, for the histories of runs and for those of Jepsen. Amounts are whole numbers. */

/** What one read showed of each account. An account without a balance has null. */
export type Balances = ReadonlyMap<string, number | null>;

export interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/** A sentence shows at most this many accounts. */
const SHOWN_MAX = 8;

export function totalOf(balances: Balances): number {
  let total = 0;
  for (const balance of balances.values()) total += balance ?? 0;
  return total;
}

/** Returns the accounts whose balance meets the condition. */
export function accountsWith(balances: Balances, meets: (balance: number | null) => boolean): string[] {
  const found: string[] = [];
  for (const [account, balance] of balances) if (meets(balance)) found.push(account);
  return found;
}

export const isMissing = (balance: number | null) => balance === null;
export const isNegative = (balance: number | null) => balance !== null && balance < 0;

/** Returns a text such as `a 7, b -2, c none`. */
export function balancesText(balances: Balances, accounts = [...balances.keys()]): string {
  const shown = accounts.slice(0, SHOWN_MAX).map((account) => `${account} ${balances.get(account) ?? 'none'}`);
  return [...shown, ...(accounts.length > SHOWN_MAX ? ['…'] : [])].join(', ');
}
