/** Checks that transactions were isolated as claimed, and that no acknowledged append is lost. */
import { counted, grouped } from '../../basics/counted.ts';
import { listText } from '../../basics/list_text.ts';
import { type HistoryChecker, type HistoryInput, type NoResult, summarize } from '../checker.ts';
import { withoutReads, withoutWrites } from '../history/answered.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { operationAt } from '../history/history.ts';
import { checkListAppend } from '../transactions/check.ts';
import { countContended } from '../transactions/contention.ts';
import { ANOMALIES } from '../transactions/levels.ts';
import { toTransactions } from '../transactions/recorded.ts';
import type { Anomaly, TransactionsResult } from '../types/transactions.ts';

/** If fewer transactions overlap with another on a list, finding no anomaly says nothing about isolation. */
const CONTENDED_MIN = 20;

export const transactions: HistoryChecker<TransactionsResult> = {
  name: 'transactions',
  models: ['list-append'],
  title: 'Isolation',
  // An anomaly among the clients' transactions counts also if the final reads have failed.
  input: 'history',
  check({ history, claims: { isolation }, mark }) {
    if (isolation === undefined) throw new Error('no isolation level is claimed: add `claims.isolation`');
    // The id of a recorded transaction is its row, counted from 1.
    return checkListAppend(toTransactions(history, isolation), isolation, (type, { id }, describe) =>
      mark?.(`anomaly ${type}`, operationAt(history, id! - 1), () => describe().sentences.join(' ')),
    );
  },
  whyVacuous: (input) =>
    withoutWrites(input) ?? withoutReads(input.history) ?? withoutFinalReads(input) ?? withoutContention(input),
  tally: (result) => ({
    noun: 'forbidden anomalies',
    found: countCases(forbiddenAnomalies(result)),
    isLowerBound: true,
    checked: result.transactions,
    undecided: result.reason,
  }),
  summary(result) {
    const { valid, isolation, committed, aborted, unknown, anomalies } = result;
    const outcomes = `${grouped(committed)} committed, ${grouped(aborted)} aborted, ${grouped(unknown)} unknown`;
    const allowed = anomalies.filter(({ isForbidden }) => !isForbidden);
    const judged = valid === false ? violationText(result) : `no anomaly that ${isolation} forbids`;
    const mention = allowed.length > 0 ? `; allowed at this level: ${casesText(allowed)}` : '';
    const line = `${counted(result.transactions, 'transaction')} (${outcomes}): ${judged}${mention}`;
    return summarize(valid, result, { line });
  },
  finding(result) {
    const { occurrences } = result;
    const count = countCases(forbiddenAnomalies(result));
    if (count === 0) return null;
    const isLoss = forbiddenAnomalies(result).every(({ type }) => type === 'lost-append');
    const verb = isLoss ? 'acknowledged' : 'in transactions';
    return { text: violationText(result), count, dated: occurrences && { occurrences, verb } };
  },
  examples(result) {
    const items = forbiddenAnomalies(result).map(({ type, example }) => ({
      title: `${type} (${ANOMALIES[type].meaning})`,
      ...example,
    }));
    return {
      title: `Anomalies that ${result.isolation} forbids`,
      items,
      total: countCases(forbiddenAnomalies(result)),
      more: (count) => `at least ${grouped(count)} more`,
    };
  },
};

function forbiddenAnomalies({ anomalies }: TransactionsResult): Anomaly[] {
  return anomalies.filter(({ isForbidden }) => isForbidden);
}

function countCases(anomalies: readonly Anomaly[]): number {
  return anomalies.reduce((sum, { count }) => sum + count, 0);
}

/** Returns a clause such as `serializable is violated by 9 cases of G2-item`. */
function violationText(result: TransactionsResult): string {
  return `${result.isolation} is violated by ${casesText(forbiddenAnomalies(result))}`;
}

/** Returns a phrase such as `9 cases of G2-item and 1 of G-single`. */
function casesText(anomalies: readonly Anomaly[]): string {
  return listText(
    anomalies.map(({ type, count }, index) => `${index === 0 ? counted(count, 'case') : grouped(count)} of ${type}`),
  );
}

function withoutFinalReads({ history, finalProblem }: HistoryInput): NoResult | undefined {
  if (history.processes.includes(FINAL_READER)) return undefined;
  return finalProblem ?? { problem: 'the lists were not read after the load, so a lost append would not show' };
}

function withoutContention({ history, isReader }: HistoryInput): NoResult | undefined {
  const contended = countContended(toTransactions(history).filter(({ process }) => !isReader?.(process)));
  if (contended >= CONTENDED_MIN) return undefined;
  return {
    problem: `${counted(contended, 'transaction')} overlapped with another on the same list, and a pass needs ${CONTENDED_MIN}`,
    lacks: 'contention',
  };
}
