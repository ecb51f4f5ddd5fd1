/** Compares verdicts with those that an entry is meant to have. */
import assert from 'node:assert/strict';
import type { GateRecord } from '../../../orchestrator/gate/index.ts';
import { reasonsOf } from '../../../orchestrator/model/reasons.ts';
import type { RunRecord } from '../../../orchestrator/model/record.ts';
import type { Entry } from './corpus.ts';

interface Outcome {
  readonly result: string;
  readonly reasons: readonly string[];
}

/** Throws unless the runs or the gate have the intended results, for the intended reasons and no others. */
export function assertIntended({ name, intents }: Entry, records: readonly (RunRecord | GateRecord)[]): void {
  const outcomes = records.flatMap(outcomesOf);
  // A reason that fits stands as its pattern, so that the message shows only what differs.
  const found = outcomes.map(({ result, reasons }, run) => ({
    result,
    reasons: reasons
      .filter((text) => !intents[run]?.excusable?.test(text))
      .map((text, place) => {
        const pattern = intents[run]?.reasons[place];
        return pattern?.test(text) ? pattern : text;
      }),
  }));
  const intended = intents.map(({ result, reasons }) => ({ result, reasons }));
  assert.deepEqual({ [name]: found }, { [name]: intended });
}

function outcomesOf(record: RunRecord | GateRecord): Outcome[] {
  if ('systems' in record)
    return record.systems.map(({ result, reason }) => ({ result, reasons: result === 'pass' ? [] : [reason] }));
  const { verdict, error } = record;
  if (verdict === undefined) return [{ result: 'none', reasons: [error?.message ?? 'interrupted'] }];
  const deciding = reasonsOf(verdict).filter(({ result }) => result === verdict.result);
  return [{ result: verdict.result, reasons: deciding.map(({ text }) => text) }];
}
