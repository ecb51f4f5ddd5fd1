/**
 * The evidence of a run with `judge: safety`. Its faults repeat quickly, so single injections may miss. But each fault
 * must take effect at least once, the nodes must come back, and the checkers need enough operations to judge.
 */

import { counted } from '../../../basics/counted.ts';
import { listText } from '../../../basics/list_text.ts';
import { CHECKERS, recordedResult } from '../../inputs/checkers/list.ts';
import { injectionName, type RunRecord } from '../../model/record.ts';
import { hasFailedToHeal, lastingDamage, tookEffect } from '../../model/safety.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { operationsOf } from '../../programs/k6/totals.ts';
import { type EvidenceInput, missing, type RawFinding, shown } from './inputs.ts';

/** With fewer acknowledged operations, finding nothing wrong says nothing. */
const OPERATIONS_MIN = 20;

/** Says how often the fault took effect, and why the first injection without one had none. */
export function safetyFaultFindings({ name, kind, target }: FaultPlan, { faults }: RunRecord): RawFinding[] {
  const injections = faults.filter((fault) => fault.name === name);
  const unhealed = injections.filter(hasFailedToHeal);
  if (unhealed.length > 0)
    return unhealed.map((fault) => missing(`fault "${injectionName(fault)}" (${kind} ${target}): ${fault.error}`));
  const effective = injections.filter(tookEffect);
  const missed = injections.filter((fault) => !tookEffect(fault));
  const why = missed.map(({ noEffect, error }) => noEffect ?? error).find(Boolean) ?? 'it could not start in time';
  const last = effective.at(-1);
  if (last === undefined) return [missing(`fault "${name}" (${kind} ${target}) never took effect: ${why}`)];
  if (injections.length === 1) return [shown(`${name}: ${last.effect}`)];
  const rest = missed.length === 0 ? '' : ` (otherwise, for example: ${why})`;
  return [shown(`${name}: ${effective.length} of ${injections.length} times${rest}; the last time ${last.effect}`)];
}

/** Says that only safety was judged, and by what. Empty for any other scenario. */
export function safetyFindings({ record, load }: EvidenceInput): RawFinding[] {
  const { scenario, checkers } = record;
  if (scenario.judge !== 'safety') return [];
  // `exitFindings` has the breakdowns.
  const damage = lastingDamage(record)
    .filter((text) => !record.breakdowns?.some((breakdown) => breakdown.text === text))
    .map(missing);
  const names = CHECKERS.filter((checker) => recordedResult(checkers, checker) != null).map(({ name }) => name);
  if (names.length === 0) return [...damage, missing('only safety is judged, and no checker has a result')];
  if (load === null) return damage;
  const { all, failed } = operationsOf(load.summary);
  const acknowledged = counted(all - failed, 'acknowledged operation');
  if (all - failed < OPERATIONS_MIN) {
    const next = 'leave more time between the faults, or make the load longer';
    return [...damage, missing(`the checkers had only ${acknowledged}, and a pass needs ${OPERATIONS_MIN}: ${next}`)];
  }
  const leftOut = "availability, latency, recovery and k6's thresholds were not judged";
  return [...damage, shown(`only safety: ${acknowledged}, checked for ${listText(names)}; ${leftOut}`)];
}
