/** Converts the history of a run to Jepsen's form, such that `history check` gives the answer of the run's checkers. */
import type { Model } from '../../api/checkers.ts';
import { toJepsen } from '../../checkers/index.ts';
import { CHECKERS, recordedResult } from '../inputs/checkers/list.ts';
import { readRunHistory } from '../inputs/history/files.ts';
import type { CheckerName } from '../model/checkers.ts';
import { GamedayError } from '../model/error.ts';
import type { RunRecord } from '../model/record.ts';

type Checked = NonNullable<RunRecord['checkers']>;

/** For each model, the checker without whose result a run says nothing about its history. */
const DECISIVE: Partial<Record<Model, CheckerName>> = {
  register: 'linearizability',
  set: 'durability',
  'list-append': 'transactions',
  queue: 'message_delivery',
  bank: 'bank',
};

export interface ExportedHistory {
  readonly operations: number;
  readonly lines: Iterable<string>;
  /** Why the run has no result. The answer for the export is then `unknown`. */
  readonly doubt: string | undefined;
}

/** Rejects with the code USAGE if the run has no history, or Jepsen has no form for its model. */
export async function exportHistory(
  run: { readonly id: string; readonly path: string },
  { checkers }: RunRecord,
  format: 'edn' | 'json',
  signal: AbortSignal,
): Promise<ExportedHistory> {
  const refusal = (why: string) => new GamedayError('USAGE', `the history of ${run.id} cannot be exported: ${why}`);
  if (checkers === undefined) throw refusal('its system has no checkers, or the run ended before them');
  // The oldest records name no model.
  const { model, claims = {} } = checkers;
  const history = await readRunHistory(run.path, signal);
  const decisive = DECISIVE[model];
  const doubt = decisive && (whyWithoutResult(checkers, decisive) ?? whyChanged(checkers, history.length));
  const exported = toJepsen(history, { model, claims, format, name: run.id, doubt });
  if ('problem' in exported) throw refusal(exported.problem);
  if (history.length === 0) throw refusal('the run recorded no operation, or its history was deleted');
  return { ...exported, doubt };
}

function whyWithoutResult(record: Checked, decisive: CheckerName): string | undefined {
  const hasAnswer = CHECKERS.some((checker) => {
    const result = recordedResult(record, checker);
    if (result == null || checker.input === 'nodes') return false;
    return checker.name === decisive || checker.tally(result).found > 0;
  });
  return hasAnswer ? undefined : (record.problems?.[decisive] ?? 'its history was not checked');
}

function whyChanged({ history: { operations } }: Checked, stored: number): string | undefined {
  return stored < operations ? `only ${stored} of its ${operations} operations are still stored` : undefined;
}
