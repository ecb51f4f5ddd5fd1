/** The rules of a bank, for the histories of runs and for those of Jepsen. Amounts are whole numbers. */

/** What one read showed of each account. An account without a balance has null. */
export type Balances = ReadonlyMap<string, number | null>;

export interface Transfer {
  readonly from: string;
  readonly to: string;
  readonly amount: number;
}

/** The balances that an account can have once the transfers are over. */
export interface Range {
  least: number;
  most: number;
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

/** Returns what each account can hold in the end, if any of the `unknown` transfers may have committed. */
export function finalRanges(
  opening: Balances,
  committed: Iterable<Transfer>,
  unknown: Iterable<Transfer>,
): Map<string, Range> {
  const ranges = new Map([...opening].map(([account, balance]) => [account, { least: balance!, most: balance! }]));
  const add = (account: string, amount: number, isCertain: boolean) => {
    const range = ranges.get(account);
    if (range === undefined) return;
    if (isCertain || amount < 0) range.least += amount;
    if (isCertain || amount > 0) range.most += amount;
  };
  const book = (transfers: Iterable<Transfer>, isCertain: boolean) => {
    for (const { from, to, amount } of transfers) {
      add(from, -amount, isCertain);
      add(to, amount, isCertain);
    }
  };
  book(committed, true);
  book(unknown, false);
  return ranges;
}

/** Returns a sentence for each account whose final balance is out of its range. */
export function wrongFinalBalances(final: Balances, ranges: ReadonlyMap<string, Range>): string[] {
  return [...ranges].flatMap(([account, { least, most }]) => {
    const balance = final.get(account) ?? null;
    if (balance === null || (balance >= least && balance <= most)) return [];
    const made = least === most ? `${least}` : `${least} to ${most}`;
    return `after the load, account ${account} holds ${balance}, but its transfers leave ${made}`;
  });
}

/** Returns a text such as `a 7, b -2, c none`. */
export function balancesText(balances: Balances, accounts = [...balances.keys()]): string {
  const shown = accounts.slice(0, SHOWN_MAX).map((account) => `${account} ${balances.get(account) ?? 'none'}`);
  return [...shown, ...(accounts.length > SHOWN_MAX ? ['…'] : [])].join(', ');
}
