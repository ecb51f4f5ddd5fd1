/** Judges the reads of banks, and their balances after the load. */
import { FINAL_READER, processName } from '../history/final_reads.ts';
import { atNode } from '../history/nodes.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import { BANK_MISTAKES, type BankFindings, type BankMistake, type BankResult } from '../types/bank.ts';
import type { Mark, Operation } from '../types/findings.ts';
import { accountsWith, balancesText, isMissing, isNegative, totalOf } from './balances.ts';
import { wrongFinalBalances } from './final_balances.ts';
import { type Bank, balancesRead, booksOf } from './recorded.ts';

const DESCRIBED_MAX = 20;

interface Case {
  readonly mistake: BankMistake;
  readonly read: Operation;
  /** The total of the read, less the right one. */
  readonly offBy?: number;
  describe(): string;
}

export function checkBanks(banks: readonly Bank[], mark?: Mark): Omit<BankResult, 'operations' | 'seconds'> {
  const unopened = banks.find(({ creates, reads }) => creates.length === 0 && reads.length > 0);
  const cases = banks.flatMap((bank) => [...wrongReads(bank), ...wrongAccounts(bank)]);
  cases.sort((one, other) => one.read.start - other.read.start);
  for (const { read, describe } of cases.filter(isOfClient)) mark?.('wrong balances', read, describe);
  const outcomes = banks.flatMap(({ transfers }) => transfers.map(({ operation }) => operation.outcome));
  const count = (outcome: Operation['outcome']) => outcomes.filter((each) => each === outcome).length;
  const findings = BANK_MISTAKES.map((name) => [name, findingsOf(cases.filter(({ mistake }) => mistake === name))]);
  const offs = Float64Array.from(cases.flatMap(({ offBy }) => offBy ?? [])).sort();
  return {
    reason: unopened === undefined ? null : `the bank ${unopened.name} was read, but no create of it was acknowledged`,
    committed: count('ok'),
    refused: count('refused'),
    unknown: count('unknown'),
    reads: banks.reduce((sum, { reads }) => sum + reads.length, 0),
    ...(Object.fromEntries(findings) as Record<BankMistake, BankFindings>),
    ...(offs.length > 0 && { offBy: [offs[0]!, offs.at(-1)!] as const }),
  };
}

function wrongReads({ opening, reads }: Bank): Case[] {
  const right = totalOf(opening);
  return reads.flatMap((read): Case | [] => {
    const balances = balancesRead(read, opening);
    const says = (what: string, meets?: (balance: number | null) => boolean) => () => {
      // The balances are read again, so that a million cases do not hold them.
      const shown = balancesRead(read, opening);
      const text = balancesText(shown, meets && accountsWith(shown, meets));
      return `${processName(read.process)} read ${what}${atNode(read.node)}: ${text}`;
    };
    if (accountsWith(balances, isMissing).length > 0)
      return { mistake: 'missingBalance', read, describe: says('an account without a balance', isMissing) };
    const total = totalOf(balances);
    if (total !== right)
      return {
        mistake: 'wrongTotal',
        read,
        offBy: total - right,
        describe: says(`a total of ${total} instead of ${right}`),
      };
    if (accountsWith(balances, isNegative).length === 0) return [];
    return { mistake: 'negativeBalance', read, describe: says('a negative balance', isNegative) };
  });
}

function wrongAccounts(bank: Bank): Case[] {
  const books = booksOf(bank);
  return bank.reads
    .filter(({ process }) => process === FINAL_READER)
    .flatMap((read) =>
      wrongFinalBalances(balancesRead(read, bank.opening), books).map(
        (text): Case => ({ mistake: 'wrongFinalBalance', read, describe: () => text }),
      ),
    );
}

function isOfClient({ read }: Case): boolean {
  return read.process !== FINAL_READER;
}

function findingsOf(cases: readonly Case[]): BankFindings {
  const examples = cases.slice(0, DESCRIBED_MAX).map((each) => each.describe());
  const occurrences = occurrencesOf(cases.filter(isOfClient).map(({ read }) => read));
  return { count: cases.length, examples, ...(occurrences && { occurrences }) };
}
