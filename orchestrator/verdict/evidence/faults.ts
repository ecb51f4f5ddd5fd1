/**
 * Evidence that each fault had its effect while it lasted. The code that injects a fault verifies the effect and stores
 * it in the fault's record.
 */

import { listText } from '../../../basics/list_text.ts';
import { PLACEHOLDERS } from '../../model/evidence.ts';
import { processesOf } from '../../model/hosting.ts';
import { unfinishedChanges } from '../../model/membership.ts';
import { type FaultRecord, injectionName } from '../../model/record.ts';
import { hasFailedToHeal, tookEffect } from '../../model/safety.ts';
import type { FaultPlan } from '../../model/scenario.ts';
import { durationLiteral } from '../../model/units.ts';
import { askedFindings } from './asked.ts';
import { recoveryFindings } from './clients.ts';
import { type EvidenceInput, missing, type RawFinding, shown } from './inputs.ts';
import { membershipFindings } from './membership.ts';
import { rollFindings } from './rolls.ts';
import { shardFindings } from './shards.ts';

/** More lost nodes than this are counted instead of named. */
const NAMED_MAX = 5;

export function faultFindings(input: EvidenceInput): RawFinding[] {
  const { record } = input;
  const { faults: plans } = record.scenario;
  if (plans.length === 0) return [shown(record.observed ? PLACEHOLDERS.noInjection : PLACEHOLDERS.noFaults)];
  const ofPlans = plans.flatMap((plan) =>
    [...planFindings(plan, input), ...askedFindings(plan, record)].map((each) => ({ ...each, subject: plan.name })),
  );
  return [...ofPlans, ...shardFindings(record), ...membershipFindings(record)];
}

function planFindings(plan: FaultPlan, input: EvidenceInput): RawFinding[] {
  const injections = input.record.faults.filter(({ name }) => name === plan.name);
  if (plan.roll === undefined) return plan.isRapid ? rapidFindings(plan, injections) : effectFindings(plan, input);
  const unserved = injections.filter(({ notBack }) => notBack).flatMap((step) => recoveryFindings(step, input));
  return [...unserved, ...rollFindings(plan, input.record)];
}

export function unhealedFindings(injections: readonly FaultRecord[]): RawFinding[] {
  return injections.filter(hasFailedToHeal).map((fault) => missing(objection(fault)!));
}

/** Single injections may miss, but one must take effect, and none may leave the cluster between two configurations. */
function rapidFindings({ name, kind, target }: FaultPlan, injections: readonly FaultRecord[]): RawFinding[] {
  const halfDone = unfinishedChanges(injections).filter(({ injection = 1 }) => injection > 1);
  const unfinished = [...unhealedFindings(injections), ...halfDone.map((fault) => missing(objection(fault)!))];
  if (unfinished.length > 0) return unfinished;
  const effective = injections.filter(tookEffect);
  const missed = injections.filter((fault) => !tookEffect(fault));
  const why = missed.map(({ noEffect, error }) => noEffect ?? error).find(Boolean) ?? 'it could not start in time';
  const last = effective.at(-1);
  if (last === undefined) return [missing(`fault "${name}" (${kind} ${target}) never took effect: ${why}`)];
  if (injections.length === 1) return [shown(`${name}: ${last.effect}`)];
  const rest = missed.length === 0 ? '' : ` (otherwise, for example: ${why})`;
  return [shown(`${name}: ${effective.length} of ${injections.length} times${rest}; the last time ${last.effect}`)];
}

function effectFindings({ name, repeat, containers }: FaultPlan, input: EvidenceInput): RawFinding[] {
  const { faults, scenario, cutShort } = input.record;
  const nodes = processesOf(scenario);
  const injections = faults.filter((fault) => fault.name === name);
  // Advice on the fault's effect or on the load after it would mislead.
  const isCutShort = ({ healedAt = 0, error }: FaultRecord) =>
    cutShort && healedAt > cutShort.at && error === undefined;
  const whole = injections.filter((fault) => !isCutShort(fault));
  const objections = [
    ...injections.filter(isCutShort).map((fault) => `fault "${injectionName(fault)}" was healed early`),
    ...whole.flatMap((fault) => objection(fault) ?? []),
    ...tooFew(name, repeat?.count ?? 1, injections),
  ];
  const unserved = whole.flatMap((fault) => recoveryFindings(fault, input));
  if (objections.length + unserved.length > 0) return [...unserved, ...objections.map(missing)];
  // Older versions did not note the effect.
  const effect = injections.at(-1)!.effect ?? 'injected and healed';
  const times = injections.length > 1 ? `${injections.length} times; the last time ` : '';
  return [
    shown(
      `${name}: ${times}${effect}${servedText(injections.at(-1)!)}${permanenceText(injections[0]!, nodes, containers !== undefined)}`,
    ),
  ];
}

function servedText({ healedAt, clientsServedAt }: FaultRecord): string {
  if (healedAt === undefined || clientsServedAt === undefined) return '';
  const afterMs = clientsServedAt - healedAt;
  return afterMs <= 0
    ? '; clients were served after the heal'
    : `; clients were served again ${durationLiteral(afterMs)} after the heal`;
}

/** Says what a fault that is never healed leaves out of the verdict. */
function permanenceText(
  { isPermanent, target, lost = [], servers }: FaultRecord,
  nodes: number,
  isService: boolean,
): string {
  if (!isPermanent) return '';
  const names = lost.map((position) =>
    position < nodes
      ? `node ${position}`
      : (servers?.find((server) => server.position === position)?.name ?? `backing server ${position - nodes}`),
  );
  const listed = names.length > NAMED_MAX ? `${names.length} nodes` : listText(names);
  const subject = isService && listed !== '' ? target : listed;
  return `, and it was never healed${subject && `: recovery and checkers were judged without ${subject}`}`;
}

function objection(fault: FaultRecord): string | undefined {
  const { kind, target, injectedAt, healedAt, error, effect, noEffect } = fault;
  const subject = `fault "${injectionName(fault)}"`;
  if (error !== undefined) return `${subject} (${kind} ${target}): ${error}`;
  if (noEffect !== undefined) return `${subject} (${kind} ${target}): ${noEffect}`;
  if (injectedAt === undefined) return undefined;
  if (!fault.isPermanent) return healedAt === undefined ? `${subject} was never healed` : undefined;
  if (fault.undoneAt === undefined) return `${subject} was not undone when the run ended`;
  return effect === undefined ? `${subject} (${kind} ${target}): its effect was not verified` : undefined;
}

function tooFew(name: string, planned: number, injections: readonly FaultRecord[]): string[] {
  const injected = injections.filter(({ injectedAt }) => injectedAt !== undefined).length;
  if (injected >= planned) return [];
  if (planned === 1) return injections[0]?.error === undefined ? [`fault "${name}" was never injected`] : [];
  const late = injections.filter(({ lateMs }) => lateMs !== undefined).length;
  const why = late === 0 ? '' : `; ${late} were late, because the system had not yet recovered from the previous one`;
  return [`fault "${name}" was injected only ${injected} of ${planned} times${why}`];
}
