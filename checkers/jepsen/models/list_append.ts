/** Elle's `list-append`: transactions of `[:append key element]` and `[:r key list]`. */
import type { IsolationLevel } from '../../../api/claims.ts';
import { grouped } from '../../../basics/counted.ts';
import { FINAL_READER } from '../../history/final_reads.ts';
import { checkListAppend } from '../../transactions/check.ts';
import { ANOMALIES, forbids, LEVELS } from '../../transactions/levels.ts';
import type { Anomaly, ListItem, ListStep, Transaction, Turn } from '../../types/transactions.ts';
import { type Answer, type ModelFinding, type ModelInput, valueError } from '../model.ts';
import type { Call } from '../reading/calls.ts';
import { isVector, nameOf, textOf, type Value } from '../reading/value.ts';
import { DEFAULTS } from '../settings.ts';

const OUTCOMES = { ok: 'ok', fail: 'refused', info: 'unknown' } as const;

export function checkTransactions(input: ModelInput): Answer {
  const { calls, unit, settings } = input;
  const isolation = settings.isolation ?? DEFAULTS.isolation;
  const sessionOf = sessionsIn(input, isolation);
  const transactions = calls.map((call, turn) => toTransaction(call, sessionOf(call, turn)));
  const { anomalies, reason } = checkListAppend(transactions, isolation);
  const forbidden = anomalies.filter(({ isForbidden }) => isForbidden);
  const allowed = anomalies.filter(({ isForbidden }) => !isForbidden).map(({ type }) => type);
  // The level was not given, and a weaker one may be all that the system promises.
  const isDebatable =
    settings.isolation === undefined && forbidden.some(({ type }) => !forbids('read-committed', type));
  return {
    claim: isolation,
    findings: forbidden.map(toFinding),
    doubt: reason ?? undefined,
    notes: [
      ...(forbidden.length > 0 ? [`a transaction is named after the ${unit} in which it ends`] : []),
      ...(isDebatable ? [`${isolation} is the default: pass --isolation if the system promises less`] : []),
      ...(allowed.length > 0 ? [`${isolation} allows the other anomalies that were found: ${allowed.join(', ')}`] : []),
    ],
  };
}

/** A process is a session. In an exported run a connection is one, or else a client, as when the run was judged. */
function sessionsIn(
  { calls, settings }: ModelInput,
  level: IsolationLevel,
): (call: Call, turn: number) => Turn | undefined {
  if (settings.run !== undefined && (LEVELS[level].order !== 'process' || calls.some(({ runSession }) => runSession)))
    return ({ runSession }) => runSession ?? undefined;
  return ({ process, client }, turn) => (process === null || client === FINAL_READER ? undefined : [client, turn]);
}

function toTransaction(call: Call, session: Turn | undefined): Transaction {
  const steps = call.result ?? call.argument;
  if (!isVector(steps)) throw valueError(call, steps, 'a vector of steps');
  return {
    id: call.endLine,
    process: call.client,
    session,
    outcome: OUTCOMES[call.outcome],
    start: call.start,
    end: call.outcome === 'info' ? null : call.end,
    steps: steps.map((step) => toStep(call, step) ?? refuse(call, steps)),
  };
}

function refuse(call: Call, steps: Value): never {
  throw valueError(call, steps, 'steps such as [:append key element] and [:r key list]');
}

function toStep(call: Call, step: Value): ListStep | undefined {
  if (!isVector(step) || step.length !== 3) return undefined;
  const [name, ownKey, value] = step as readonly [Value, Value, Value];
  const key = call.key === '' ? toItem(ownKey) : `${call.key}/${textOf(ownKey)}`;
  const kind = name === ':r' ? 'r' : name === ':append' ? 'append' : nameOf(name);
  if (kind === 'append') return ['append', key, toItem(value)];
  if (kind !== 'r' && kind !== 'read') return undefined;
  if (value === null) return ['read', key, null];
  if (!isVector(value)) return undefined;
  return ['read', key, value.every((item): item is number => typeof item === 'number') ? value : value.map(toItem)];
}

function toItem(value: Value): ListItem {
  if (typeof value === 'number') return value;
  return typeof value === 'string' && value.startsWith('"') ? value.slice(1, -1) : textOf(value);
}

function toFinding({ type, count, example: { sentences } }: Anomaly): ModelFinding {
  const named = sentences.flatMap((sentence) => [...sentence.matchAll(/\bT(\d+)\b/g)].map(([, line]) => Number(line)));
  return {
    type,
    text: `${type}${count === 1 ? '' : `, ${grouped(count)} times`}: ${ANOMALIES[type].meaning}`,
    details: sentences,
    lines: [...new Set(named)].sort((a, b) => a - b),
  };
}
