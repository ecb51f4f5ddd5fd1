/**
 * Judges transactions that append to lists and read them, by the method of Kingsbury and Alvaro, "Elle: Inferring
 * Isolation Anomalies from Experimental Observations" (VLDB 2020), against the levels of Adya's thesis (1999).
 */
import type { IsolationLevel } from '../../api/claims.ts';
import { FINAL_READER } from '../history/final_reads.ts';
import { occurrencesOf } from '../history/occurrences.ts';
import type { Anomaly, AnomalyExample, AnomalyType, Transaction, TransactionsResult } from '../types/transactions.ts';
import { Cases } from './cases.ts';
import { classifyCycle, findCycles } from './cycles.ts';
import { buildGraph } from './dependencies.ts';
import { ANOMALIES, forbids, LEVELS } from './levels.ts';
import { successionsAt } from './sessions.ts';
import { NONE, Steps } from './steps.ts';
import { Versions } from './versions.ts';
import { Words } from './words.ts';

const NO_SESSIONS = 'no session has two committed transactions, so nothing shows whether it keeps their order';

/**
 * Checks the transactions against an isolation level. It takes time and memory in proportion to the steps and the
 * elements that were read. A transaction of unknown outcome counts as committed if one of its appends was read, and is
 * otherwise left out.
 * @param transactions in any order, with the aborted ones
 * @param onCase is called with a client's transaction for each forbidden case
 */
export function checkListAppend(
  transactions: readonly Transaction[],
  isolation: IsolationLevel,
  onCase?: (type: AnomalyType, transaction: Transaction, describe: () => AnomalyExample) => void,
): TransactionsResult {
  const began = performance.now();
  const steps = new Steps(transactions);
  const words = new Words(steps);
  const cases = new Cases();
  const versions = new Versions(steps, cases, words, !forbids(isolation, 'G1a'));
  const successions = successionsAt(isolation, transactions, versions.isCommitted);
  const graph = buildGraph({ steps, versions, cases, words }, successions);
  findCycles(graph, transactions, isolation, (cycle) => {
    const ofClient = cycle.find(({ source }) => transactions[source]!.process !== FINAL_READER)!;
    cases.add(classifyCycle(cycle), ofClient.source, () => words.cycle(cycle), cycle.length);
  });

  const anomalies = listAnomalies(cases, isolation);
  const forbidden = anomalies.filter(({ isForbidden }) => isForbidden);
  const witnesses: Transaction[] = [];
  for (const { type } of forbidden)
    for (const { witness, describe } of cases.byType.get(type)!.witnesses) {
      const transaction = transactions[witness]!;
      if (transaction.process === FINAL_READER) continue;
      witnesses.push(transaction);
      onCase?.(type, transaction, describe);
    }
  const lacksSessions = LEVELS[isolation].order === 'process' && successions.length === 0;
  const doubt =
    versions.ambiguous === NONE
      ? (whyEmpty(steps, versions) ?? (lacksSessions ? NO_SESSIONS : null))
      : words.ambiguous(versions.ambiguous);
  const reason = forbidden.length > 0 ? null : doubt;
  const outcomes = { ok: 0, refused: 0, unknown: 0 };
  for (const { process, outcome } of transactions) if (process !== FINAL_READER) outcomes[outcome]++;
  return {
    valid: reason === null ? forbidden.length === 0 : 'unknown',
    reason,
    isolation,
    transactions: outcomes.ok + outcomes.refused + outcomes.unknown,
    committed: outcomes.ok,
    aborted: outcomes.refused,
    unknown: outcomes.unknown,
    keys: steps.keyCount,
    anomalies,
    occurrences: occurrencesOf(witnesses.map(({ start, end, node = 0 }) => ({ start, end, node }))),
    seconds: (performance.now() - began) / 1000,
  };
}

function listAnomalies({ byType }: Cases, isolation: IsolationLevel): Anomaly[] {
  const anomalies = (Object.keys(ANOMALIES) as AnomalyType[]).flatMap((type) => {
    const cases = byType.get(type);
    if (cases === undefined) return [];
    return [{ type, isForbidden: forbids(isolation, type), count: cases.witnesses.length, example: cases.describe() }];
  });
  // `ANOMALIES` has the gravest first, and the sort keeps that order.
  return anomalies.sort((a, b) => Number(b.isForbidden) - Number(a.isForbidden));
}

/** Says why a history can show nothing; null if it can. */
function whyEmpty({ transactions }: Steps, { isCommitted }: Versions): string | null {
  const hasRead = transactions.some(
    ({ outcome, steps }) => outcome === 'ok' && steps.some(([kind]) => kind === 'read'),
  );
  if (!hasRead) return 'no committed transaction reads a list, so nothing shows what the others did';
  const hasAppend = transactions.some(
    ({ steps }, index) => isCommitted[index] === 1 && steps.some(([kind]) => kind === 'append'),
  );
  return hasAppend ? null : 'no committed transaction appends to a list, so no read could be wrong';
}
