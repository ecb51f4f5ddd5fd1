/** Checks that transfers between accounts neither make nor destroy money, and that no read sees a part of one. */
import { counted, grouped } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { checkBanks } from '../bank/check.ts';
import { contendedTransfers, readsBesideTransfers, statesRead } from '../bank/contention.ts';
import { mayHideLoss } from '../bank/final_balances.ts';
import { type Bank, balancesRead, banksOf, booksOf } from '../bank/recorded.ts';
import { type Dated, type HistoryChecker, type HistoryInput, type NoResult, summarize } from '../checker.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { eachOperation } from '../history/history.ts';
import { BANK_MISTAKES, type BankMistake, type BankResult } from '../types/bank.ts';

/** A pass needs this many of each thing that could have shown a mistake. */
const EVIDENCE_MIN = 20;

export const bank: HistoryChecker<BankResult> = {
  name: 'bank',
  models: ['bank'],
  title: 'Balances',
  // A wrong read of a client counts also if the final reads have failed.
  input: 'history',
  check({ history, claims: { isolation }, mark }) {
    const begin = performance.now();
    const result = checkBanks(banksOf(eachOperation(history)), mark);
    const isWeak = /read-(un)?committed$/.test(isolation ?? '');
    const seconds = (performance.now() - begin) / 1000;
    return { ...result, operations: history.length, ...(isWeak && { weakIsolation: isolation }), seconds };
  },
  whyVacuous,
  tally: (result) => ({
    noun: 'wrong reads and balances',
    found: countCases(result),
    checked: result.operations,
    undecided: result.reason,
  }),
  summary(result) {
    const { committed, refused, unknown, reason } = result;
    const isClean = countCases(result) === 0;
    const outcomes = `${grouped(committed)} committed, ${grouped(refused)} refused, ${grouped(unknown)} unknown`;
    const judged = isClean ? cleanText(result) : violationText(result);
    const line = `${counted(committed + refused + unknown, 'transfer')} (${outcomes}): ${judged}`;
    return summarize(reason === null ? isClean : 'unknown', result, { line });
  },
  finding(result) {
    const count = countCases(result);
    return count === 0 ? null : { text: violationText(result), count, dated: datesOf(result) };
  },
  examples: (result) => ({
    title: 'Wrong balances',
    // The first case of each mistake comes before the second of any.
    items: [
      ...BANK_MISTAKES.flatMap((mistake) => result[mistake].examples.slice(0, 1)),
      ...BANK_MISTAKES.flatMap((mistake) => result[mistake].examples.slice(1, 5)),
    ],
    total: countCases(result),
  }),
};

function countCases(result: BankResult): number {
  return BANK_MISTAKES.reduce((sum, mistake) => sum + result[mistake].count, 0);
}

function mistakesIn(result: BankResult): BankMistake[] {
  return BANK_MISTAKES.filter((mistake) => result[mistake].count > 0);
}

function cleanText({ reads }: BankResult): string {
  return `all ${counted(reads, 'read')} have the right total, and the final balances match the transfers`;
}

function violationText(result: BankResult): string {
  const [first, ...others] = mistakesIn(result).map((mistake) => mistakeText(mistake, result));
  if (result.wrongFinalBalance.count === countCases(result))
    return `${first}; every total is right, so whole transfers are lost, repeated, or applied despite being refused`;
  const { weakIsolation } = result;
  const hint = weakIsolation && `a bank needs snapshot isolation or locks, and the claim is only ${weakIsolation}`;
  return [first, listText(others), hint].filter(Boolean).join('; ');
}

/** Returns a clause such as `12 of 900 reads show a wrong total (off by -5 to +31)`. */
function mistakeText(mistake: BankMistake, result: BankResult): string {
  const { count } = result[mistake];
  const readsShow = `${grouped(count)} of ${counted(result.reads, 'read')} ${count === 1 ? 'shows' : 'show'}`;
  const offs = [...new Set(result.offBy)].map((off) => `${off > 0 ? '+' : ''}${grouped(off)}`);
  return {
    missingBalance: `${readsShow} an account without a balance`,
    wrongTotal: `${readsShow} a wrong total (off by ${offs.join(' to ')})`,
    negativeBalance: `${readsShow} a negative balance`,
    wrongFinalBalance: `${counted(count, 'final balance does', 'final balances do')} not match the transfers`,
  }[mistake];
}

function datesOf(result: BankResult): Dated | undefined {
  const mistake = mistakesIn(result)[0]!;
  const { occurrences, count } = result[mistake];
  return occurrences && { occurrences, verb: 'seen', lead: { text: mistakeText(mistake, result), count } };
}

function whyVacuous({ history, finalProblem }: HistoryInput): NoResult | undefined {
  const banks = banksOf(eachOperation(history));
  const lack = (count: (bank: Bank) => number, one: string, many: string, lacks?: NoResult['lacks']) => {
    const found = banks.reduce((sum, each) => sum + count(each), 0);
    if (found >= EVIDENCE_MIN) return undefined;
    return { problem: `${counted(found, one, many)}, and a pass needs ${EVIDENCE_MIN}`, lacks };
  };
  const isUnread = ({ creates, reads }: Bank) =>
    creates.length > 0 && !reads.some(({ process }) => process === FINAL_READER);
  const unread = { problem: 'the balances were not read after the load, so a lost transfer would not show' };
  const committed = ({ transfers }: Bank) => transfers.filter(({ operation }) => operation.outcome === 'ok').length;
  const beside = 'overlapped with a committed transfer';
  const met = 'overlapped with another on the same account';
  return (
    lack(committed, 'transfer committed', 'transfers committed', 'writes') ??
    lack(({ reads }) => reads.length, 'read showed the accounts', 'reads showed the accounts', 'reads') ??
    lack(readsBesideTransfers, `read ${beside}`, `reads ${beside}`, 'contention') ??
    lack(contendedTransfers, `transfer ${met}`, `transfers ${met}`, 'contention') ??
    lack(statesRead, 'state of the accounts was read', 'different states of the accounts were read', 'current reads') ??
    (banks.some(isUnread) ? (finalProblem ?? unread) : undefined) ??
    banks.map(whyLossIsHidden).find(Boolean)
  );
}

function whyLossIsHidden(bank: Bank): NoResult | undefined {
  const books = booksOf(bank);
  const final = bank.reads.find(({ process }) => process === FINAL_READER);
  if (final === undefined || !mayHideLoss(balancesRead(final, bank.opening), books)) return undefined;
  const unknown = `${counted(books.unknown.length, 'transfer has', 'transfers have')} an unknown outcome`;
  return { problem: `every total is right, but ${unknown}, so a lost one may not show`, lacks: 'answered transfers' };
}
