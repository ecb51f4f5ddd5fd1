/**
 * Evidence that each fault had its effect while it lasted. The code that injects a fault verifies the effect and stores
 * it in the fault's record.
 */
import type { Finding } from '../../model/evidence.ts';
import { type FaultRecord, injectionName, type RunRecord } from '../../model/record.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { type EvidenceInput, missing, shown } from './inputs.ts';

export function faultFindings({ record }: EvidenceInput): Finding[] {
  const { faults: plans } = record.scenario;
  if (plans.length === 0) return [shown(record.observed ? 'no fault was injected' : 'the scenario has no faults')];
  return plans.flatMap((plan) => findingsOf(plan, record));
}

function findingsOf({ name, repeat }: FaultPlan, { faults }: RunRecord): Finding[] {
  const injections = faults.filter((fault) => fault.name === name);
  const objections = [
    ...injections.flatMap((fault) => objection(fault) ?? []),
    ...tooFew(name, repeat?.count ?? 1, injections),
  ];
  if (objections.length > 0) return objections.map(missing);
  // Older versions did not note the effect.
  const effect = injections.at(-1)!.effect ?? 'injected and healed';
  return [shown(`${name}: ${injections.length > 1 ? `${injections.length} times; the last time ` : ''}${effect}`)];
}

function objection(fault: FaultRecord): string | undefined {
  const { kind, target, injectedAt, healedAt, error, noEffect } = fault;
  const subject = `fault "${injectionName(fault)}"`;
  if (error !== undefined) return `${subject} (${kind} ${target}): ${error}`;
  if (noEffect !== undefined) return `${subject} (${kind} ${target}): ${noEffect}`;
  return injectedAt !== undefined && healedAt === undefined ? `${subject} was never healed` : undefined;
}

function tooFew(name: string, planned: number, injections: readonly FaultRecord[]): string[] {
  const injected = injections.filter(({ injectedAt }) => injectedAt !== undefined).length;
  if (injected >= planned) return [];
  if (planned === 1) return injections[0]?.error === undefined ? [`fault "${name}" was never injected`] : [];
  const late = injections.filter(({ lateMs }) => lateMs !== undefined).length;
  const why = late === 0 ? '' : `; ${late} were late, because the system had not yet recovered from the previous one`;
  return [`fault "${name}" was injected only ${injected} of ${planned} times${why}`];
}
