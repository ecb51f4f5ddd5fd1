/**
 * Compares the balances after the load with the transfers. A whole transfer that is lost, or made twice, keeps the
 * total, so only the single balances show it.
 */
import { counted } from '../../basics/counted.ts';
import { type Balances, balancesText, type Transfer, totalOf } from './balances.ts';

/** The search for the unknown transfers that committed is exponential. Beyond these limits it finds nothing wrong. */
const UNKNOWN_MAX = 200;
const STEPS_MAX = 2_000_000;
/** So many committed transfers are undone in turn, to see whether their loss would show. */
const TRIALS = 20;
/** A loss now and then looks like an unknown transfer, however few there are. */
const HIDDEN_MAX = 2;

export interface Books {
  readonly opening: Balances;
  readonly committed: readonly Transfer[];
  /** Each of these has committed once, or not at all. */
  readonly unknown: readonly Transfer[];
}

interface Account {
  /** The balance that the committed transfers leave. */
  booked: number;
  /** What the open unknown transfers can take away, and what they can add. */
  debits: number;
  credits: number;
  final: number;
}

/** Returns a sentence for each account that is wrong, or one if only all accounts together are. */
export function wrongFinalBalances(final: Balances, { opening, committed, unknown }: Books): string[] {
  const accounts = new Map<string, Account>();
  for (const [name, balance] of opening)
    accounts.set(name, { booked: balance!, debits: 0, credits: 0, final: final.get(name) ?? Number.NaN });
  const isKnown = ({ from, to }: Transfer) => accounts.has(from) && accounts.has(to);
  const toMove = ({ from, to, amount }: Transfer) => new Move(accounts.get(from)!, accounts.get(to)!, amount);
  for (const transfer of committed) if (isKnown(transfer)) toMove(transfer).book(1);
  // In this order the search settles one account after the other, and sees early that a choice is wrong.
  const first = ({ from, to }: Transfer) => (from < to ? `${from} ${to}` : `${to} ${from}`);
  const open = unknown
    .filter(isKnown)
    .sort((one, other) => first(one).localeCompare(first(other)))
    .map(toMove);
  for (const move of open) move.open(1);

  const wrong = [...accounts].filter(([, account]) => !isReachable(account));
  if (wrong.length > 0) return wrong.map(([name, account]) => accountText(name, account));
  // A missing account and a wrong total are findings of their own.
  const isWhole = [...accounts.values()].every(({ final }) => !Number.isNaN(final));
  if (!isWhole || totalOf(final) !== totalOf(opening) || open.length > UNKNOWN_MAX || mayFit(open)) return [];
  const choice = `no combination of ${counted(open.length, 'unknown transfer')} explains that`;
  return [`after the load, the accounts hold ${balancesText(final)}, and ${choice}`];
}

/** Whether the unknown transfers are so many that the balances would often seem right if a committed one were lost. */
export function mayHideLoss(final: Balances, books: Books): boolean {
  const { committed, unknown } = books;
  if (unknown.length === 0) return false;
  const step = Math.max(1, Math.floor(committed.length / TRIALS));
  let hidden = 0;
  for (const { from, to, amount } of committed.filter((_, place) => place % step === 0).slice(0, TRIALS)) {
    const undone = new Map(final).set(from, final.get(from)! + amount).set(to, final.get(to)! - amount);
    if (wrongFinalBalances(undone, books).length === 0 && ++hidden > HIDDEN_MAX) return true;
  }
  return false;
}

class Move {
  readonly from: Account;
  readonly to: Account;
  readonly #amount: number;

  constructor(from: Account, to: Account, amount: number) {
    this.from = from;
    this.to = to;
    this.#amount = amount;
  }

  /** Counts it as committed, or with -1 no longer. */
  book(sign: 1 | -1): void {
    this.from.booked -= sign * this.#amount;
    this.to.booked += sign * this.#amount;
  }

  /** Counts it as possible, or with -1 no longer. */
  open(sign: 1 | -1): void {
    this.from.debits += sign * this.#amount;
    this.to.credits += sign * this.#amount;
  }
}

/** An account without a final balance is reachable. */
function isReachable({ booked, debits, credits, final }: Account): boolean {
  return !(final < booked - debits || final > booked + credits);
}

/** Returns false only if every choice of the moves has been ruled out. */
function mayFit(moves: readonly Move[]): boolean {
  let steps = 0;
  const fitsFrom = (place: number): boolean => {
    const move = moves[place];
    if (move === undefined || ++steps > STEPS_MAX) return true;
    const restFits = () => isReachable(move.from) && isReachable(move.to) && fitsFrom(place + 1);
    move.open(-1);
    if (restFits()) return true;
    move.book(1);
    if (restFits()) return true;
    move.book(-1);
    move.open(1);
    return false;
  };
  return fitsFrom(0);
}

function accountText(name: string, { booked, debits, credits, final }: Account): string {
  const left = debits + credits === 0 ? `${booked}` : `${booked - debits} to ${booked + credits}`;
  return `after the load, account ${name} holds ${final}, but its transfers leave ${left}`;
}
